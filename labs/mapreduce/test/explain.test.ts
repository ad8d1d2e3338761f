import { describe, expect, it } from 'vitest';
import type { AppName } from '../src/apps.ts';
import { RecordedJob } from './recorded-job.ts';

const job = (...args: ConstructorParameters<typeof RecordedJob>): RecordedJob => new RecordedJob(...args);
/** Both map tasks have run, and their files have been read. */
const shuffled = (): RecordedJob => job().maps().serve('m0', 'aa bb').serve('m1', 'bb cc');
const reduced = (run: RecordedJob, bb: number): RecordedJob =>
  run.fetching('m0', 'm1').reduceCalls(['aa', 1], ['bb', bb], ['cc', 1]).commit();

function onOutput(run: RecordedJob, fault?: string): string {
  return run.report('output', { lead: { kind: 'output', path: 'out/part-00000', line: 'bb 2', fault } });
}

describe('the report on a wrong input to map', () => {
  const LINE = 'the quick brown fox jumps over the lazy dog, and then it sleeps all day';

  it.each([
    [LINE, LINE.slice(0, 30), /only a part of line 1[^]*cut at byte 30[^]*belongs to the split/],
    [`\ufeff${LINE}`, LINE, /a copy of line 1[^]*ignoreBOM/],
    [`${LINE}é`, `${LINE}\ufffd`, /decode only whole lines/],
    [`${LINE}\r`, LINE, /a copy of line 1 .* lacks/],
  ])('compares %j with its copy %j', (line, given, report) => {
    const run = job('word-count', { splitBytes: 30 }, [line]).map('n1', [given]);
    expect(run.report('whole records')).toMatch(report);
  });

  it('names no line if the piece fits several', () => {
    expect(job('word-count', {}, ['aa bb', 'cc bb']).map('n1', ['bb']).report('whole records')).toBe('');
  });
});

describe('the report on a wrong output', () => {
  it.each<[cause: string, run: RecordedJob, report: RegExp]>([
    [
      'a skipped line',
      reduced(job().map('n1', ['aa bb']), 1),
      /^No worker called map for line 2[^]*where its split starts/,
    ],
    [
      'an unfinished line',
      reduced(job().map('n1', ['aa bb']).map('n1', ['bb cc'], false), 1),
      /^The job went ahead before map 1 had mapped line 2/,
    ],
    [
      'a file with two writers',
      reduced(job().maps().map('n1', ['bb cc']).append('n1', 'm1', ' bb').serve('m1', 'bb'), 3),
      /^Two attempts wrote to the same file "m1": first map 1, attempt 1, and then map 1, attempt 2/,
    ],
    ['too few values', reduced(shuffled(), 1), /reduce got \[1\] for "bb", instead of \[1,1\]/],
    [
      'a missing key',
      shuffled().fetching('m0', 'm1').reduceCalls(['aa', 1], ['cc', 1]).commit(),
      /^Map emitted the key "bb", but reduce 0/,
    ],
    ['a split key', shuffled().reduce(['bb', 1], ['bb', 1]), /reduce was called twice for "bb"/],
    ['unsorted keys', shuffled().reduce(['bb', 2], ['aa', 1]), /for "bb" before "aa", which is the wrong/],
    ['the step after reduce', reduced(shuffled(), 2), /the right values[^]*shared.append/],
  ])('goes back to %s', (_, run, report) => {
    expect(onOutput(run)).toMatch(report);
  });

  it.each([
    ['in/0', /^No worker called map for line 1[^]*file's last line/],
    ['in/1', /^No worker called map for line 1[^]*No worker read any part of in.0/],
  ])('tells a lost line from an input that was never read, if a worker read %s', (path, report) => {
    const run = job('word-count', {}, ['bb']).use('n1', 'shared.read', { path, offset: 0 });
    expect(onOutput(run.reduce())).toMatch(report);
  });

  it('follows a partial output to the attempt that wrote it, although a later one has begun', () => {
    const run = shuffled().fetching('m0', 'm1').reduceCalls(['aa', 1]).call('n2', 'c', { kind: 'reduce' });
    expect(onOutput(run.see('n2', { kind: 'reducing', key: 'aa' }).commit())).toMatch(
      /^Map emitted the key "bb", but reduce 0, attempt 1 never/,
    );
  });

  it('blames a mixed output on a temporary file that two reduce attempts shared', () => {
    const run = reduced(shuffled().reducing(['aa', 1]), 2);
    expect(onOutput(run, 'mixed')).toMatch(/^Two attempts wrote to the same file "out\/tmp"/);
  });

  it("doesn't ask for a flush if one file fills its block by chance", () => {
    const run = job().maps().append('n1', 'm1', ' '.repeat(251)).serve('m0', 'aa bb').serve('m1', 'bb cc');
    expect(onOutput(reduced(run, 1))).not.toContain('flush');
  });

  it("doesn't blame a file that was appended to again after its last reading", () => {
    const run = shuffled().map('n1', ['bb cc']).append('n1', 'm1', ' cc');
    expect(onOutput(run.reduce(['aa', 1], ['bb', 1], ['cc', 1]))).not.toContain('Two attempts');
  });

  it("shows the file of a repeated map task if the output mixes that task's attempts", () => {
    const run = shuffled().map('n1', ['bb cc']).append('n1', 'm2', 'bb cc');
    expect(onOutput(reduced(run, 2), 'mixed')).toMatch(/^n1 began map 1, attempt 1[^]*"m1"/);
  });

  it.each<[AppName, string[], RegExp]>([
    ['ordered', ['aa', 'bb'], /belongs to another reduce task[^]*partition function replaces/],
    ['word-count', ['é', 'ü'], /belongs to another reduce task[^]*UTF-8 bytes/],
  ])('states how %s partitions the misplaced keys %j', (app, keys, report) => {
    const run = job(app, { reduceTasks: 97 }, [keys.join(' ')]).map('n1', [keys.join(' ')]);
    run.reduce(...keys.map((key) => [key, 1] as const));
    expect(onOutput(run, 'misplaced')).toMatch(report);
  });
});

describe('the report on a wrong counter', () => {
  const onCounter = (run: RecordedJob, count: number, expected: number): string =>
    run.report('counters', { lead: { kind: 'counter', name: 'words', count, expected } });

  it('names an empty line that was never mapped', () => {
    expect(onCounter(job('word-count', {}, ['aa', '']).map('n1', ['aa']), 1, 2)).toContain('is empty');
  });

  it.each([false, true])(
    'opens with a task that was taken from its worker, unless backupTasks is on (%s)',
    (backupTasks) => {
      const run = job('word-count', { backupTasks }).map('n1', ['aa bb'], false).map('n2', ['aa bb']);
      run.see('n1', { kind: 'mapped', path: 'in/0', line: 'aa bb' });
      expect(onCounter(run, 4, 2).startsWith('The coordinator handed out map 0 again')).toBe(!backupTasks);
    },
  );

  it("shows the task that ran twice, and the counter's last rise", () => {
    const run = job().maps().progress(2, { words: 4 }).map('n2', ['bb cc']).progress(2, { words: 6 });
    expect(onCounter(run, 6, 4)).toMatch(/n2 began map 1, attempt 2[^]*words went from 4 to 6/);
  });
});

describe("the report on a job that doesn't end", () => {
  const half = (): RecordedJob => job().map('n1', ['aa bb']).progress(1);
  const times = (count: number, run: RecordedJob, step: (run: RecordedJob) => RecordedJob): RecordedJob =>
    count === 0 ? run : times(count - 1, step(run), step);
  const throwing = (run: RecordedJob): RecordedJob =>
    times(6, run.progress(0), (one) => one.map('n1', ['bb cc'], false));
  const fetching = (run: RecordedJob): RecordedJob =>
    times(4, run.progress(2).wait(90_000), (one) => one.call('n2', 'n1', undefined, true));

  it("doesn't call the job stuck if the test only waited for a worker to get a task", () => {
    const lead = { kind: 'stall', sinceMs: 0 };
    const run = half().wait(5_000);
    expect(run.report('job completion', { lead })).toContain('The job is stuck');
    expect(run.report('job completion', { lead: { ...lead, isForTask: true } })).not.toContain('stuck');
  });

  it.each<[cause: string, run: RecordedJob, report: RegExp]>([
    ['a task that never began', half(), /^The job is stuck at map 1, for which no worker/],
    [
      'a lost assignment',
      half().call('n2', 'c', { path: 'in/0', start: 6 }, true),
      /^The job is stuck at map 1, whose last assignment didn't reach n2/,
    ],
    [
      'a crash',
      half().map('n2', ['bb cc'], false).crash('n2'),
      /^The job is stuck after n2 began map 1, attempt 1[^]*had no result[^]*n2 crashed/,
    ],
    [
      'a refused rename',
      job()
        .maps()
        .progress(2)
        .call('n2', 'c', {})
        .use('n2', 'shared.rename', { to: 'out/part-00000' }, { error: 'not-found' }),
      /n2 ended with shared.rename, which failed with not-found/,
    ],
    ['an uncounted map task', job().maps().progress(1), /only 1 of 2 map tasks count as done/],
    ['an uncounted output', reduced(job().maps().progress(2), 2), /^All outputs exist/],
    ['a bad record', throwing(job()), /^The job keeps retrying "bb cc", although 6 calls[^]*must fail/],
    ['a record to skip', throwing(job('word-count', { skipBadRecords: true })), /sets skipBadRecords/],
    ['an unreachable worker', fetching(job().maps()), /^n2 keeps calling n1/],
    [
      'a lost disk',
      fetching(job().maps().see('c', { kind: 'disk-lost', node: 'n1' })),
      /^n1 lost the output of map 0, attempt 1 with its disk/,
    ],
  ])('goes back to %s', (_, run, report) => {
    expect(run.wait(5_000).report('job completion')).toMatch(report);
  });

  it("blames no task while the coordinator's handler keeps throwing", () => {
    const run = times(3, half().wait(5_000), (one) => one.call('n2', 'c', undefined, false, 'broken'));
    expect(run.report('job completion')).not.toContain('stuck at');
  });
});

describe('the report on a task that keeps running', () => {
  const began = (): RecordedJob => job('word-count', { workerTimeoutMs: 1_000 }).map('n1', ['aa bb']);
  const again = (run: RecordedJob): string => run.map('n2', ['aa bb']).report('job completion');

  it('names a worker that was silent for the timeout', () => {
    expect(again(began().progress(0).wait(2_000))).toMatch(/^n1 sent the coordinator nothing/);
  });

  it("shows the coordinator's count otherwise", () => {
    expect(again(began().progress(1).progress(0))).toMatch(/ran 2 times[^]*map.done went from 1 to 0/);
  });

  it("doesn't blame a rerun after a crash", () => {
    expect(again(began().progress(0).crash('n1').wait(2_000))).toBe('');
  });
});

it("the report on an early exit shows the worker's last reply", () => {
  expect(job().call('n1', 'c', { kind: 'wait' }).report('completion', { node: 'n1' })).toContain('"wait"');
});
