import type { Job, JobProgress } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { output } from '../judges/output.ts';
import { reduceAttempts } from '../judges/reduce-attempts.ts';
import { makeApp, type AppName } from '../src/apps.ts';
import {
  wherePairsWent,
  whyCountedLess,
  whyCountedTwice,
  whyMappedAgain,
  whyMisplaced,
  whyTruncated,
  whyValuesLost,
} from '../explain/causes.ts';
import { JobFacts } from '../src/job-facts.ts';
import type { Seen } from '../src/seen.ts';
import { runSequentially } from '../src/sequential.ts';
import { whyUnfinished } from '../explain/unfinished.ts';
import { Watch } from '../src/watch.ts';

const INPUTS = [
  { path: 'in/0', text: '0 cat cat\n' },
  { path: 'in/1', text: '1 cat dog\n' },
];

/** Feeds a watch and the output judge by hand. Every observation takes one virtual millisecond. */
class Run {
  readonly watch = new Watch();
  readonly expected: string;
  readonly #judge = output(this.watch);
  #atMs = 0;

  constructor(name: AppName = 'word-count', more: Partial<Job> = {}) {
    const app = makeApp(name, { draw: () => 0, failures: 0 });
    const job = { id: 'job', inputs: [], output: 'out', reduceTasks: 1, ...more };
    const { outputs: expected } = runSequentially(app, job, INPUTS);
    this.expected = expected.join('');
    this.watch.facts = new JobFacts(app, job, INPUTS);
    const known = { text: '', mapTasks: 2, records: {}, counters: {}, isTagged: false };
    this.see({ kind: 'job-posted', ...job, ...known, expected });
  }

  see(seen: Seen, node = 'c', boot = 1): string | undefined {
    const moment = { node, boot, atMs: ++this.#atMs, sequence: this.#atMs };
    const violation = this.#judge.observe(seen, moment);
    this.watch.observe(seen, moment);
    return violation?.message;
  }

  map(node: string, returns = true): this {
    this.see({ kind: 'mapping', path: 'in/0', line: '0 cat cat' }, node);
    if (returns) this.see({ kind: 'mapped', path: 'in/0', line: '0 cat cat' }, node);
    return this;
  }

  report(more: Parameters<typeof progressOf>[0], boot = 1): this {
    this.see({ kind: 'progressed', progress: progressOf(more) }, 'c', boot);
    return this;
  }

  /** Commits the only output, and ends the job. */
  commit(content: string): string | undefined {
    const path = 'out/part-00000';
    return (
      this.see({ kind: 'file-changed', text: '', how: 'rename', path, by: 'n1', content }) ??
      this.see({ kind: 'progressed', progress: { ...progressOf({}), state: 'succeeded' } })
    );
  }
}

type Counts = Partial<JobProgress['map']>;

function progressOf({
  map = {},
  reduce = {},
  workers = 2,
}: {
  map?: Counts;
  reduce?: Counts;
  workers?: number;
}): JobProgress {
  const phase = { total: 2, done: 2, running: 0, backups: 0, attempts: 2 };
  const rest = { inputBytes: { total: 1, done: 1 }, counters: {}, skipped: 0 };
  return { state: 'running', map: { ...phase, ...map }, reduce: { ...phase, ...reduce }, workers, ...rest };
}

describe('a wrong output', () => {
  it('names a missing key by its real name, and the files that it comes from', () => {
    expect(new Run().commit('dog 1\n')).toMatch(/key "cat" is missing .* 2 from in\/0, 1 from in\/1\./);
    const run = new Run('corners');
    expect(run.commit(run.expected.replace(/^.*\n/, ''))).toMatch(/key "" is missing .* is a valid key/);
  });

  it('tells a line that was written twice from a key that was reduced in pieces', () => {
    expect(new Run().commit('cat 3\ncat 3\ndog 1\n')).toContain('more than once');
    expect(new Run().commit('cat 2\ndog 1\ncat 1\n')).toContain('in one call');
  });

  it('mentions the combiner only if the job has one', () => {
    expect(new Run('combined-word-count').commit('cat 2\ndog 1\n')).toContain('has a combiner');
    expect(new Run().commit('cat 2\ndog 1\n')).not.toContain('combiner');
  });

  it('counts the keys that an output lacks', () => {
    expect(new Run().commit('cat 2\n')).toContain('It lacks 1 of its 2 keys, such as "dog".');
  });

  it('suspects the partition function only while another output could hold the missing pairs', () => {
    const { watch } = new Run('word-count', { reduceTasks: 2 }).report({});
    const why = (): string => wherePairsWent(watch, 'out/part-00000').join(' ');
    expect(why()).toBe('');
    watch.reduceInput.expect(new Map([['cat', 3]]));
    watch.reduceInput.observe({ kind: 'reduce-input', key: 'cat', count: 2 }, { node: 'n1' });
    expect(why()).toMatch(/reach reduce.*other partitions/);
    watch.committed.add('out/part-00001');
    expect(why()).toMatch(/reach reduce\.$/);
  });

  it('recognizes a counter that has wrapped around', () => {
    expect(String(whyTruncated(705_032_704, 5_000_000_000))).toContain('32-bit');
    expect(whyTruncated(3, 5_000_000_000)).toBeUndefined();
  });

  it("doesn't nest quotes", () => {
    expect(new Run().commit('cat "2"\ndog 1\n')).toContain('has `cat "2"` in line 1');
  });

  it('names the partition function that applies', () => {
    expect(String(whyMisplaced(new Run('ordered').watch, 'cat'))).toContain('has a partition function');
    expect(String(whyMisplaced(new Run().watch, 'café'))).toContain('UTF-8');
    expect(String(whyMisplaced(new Run().watch, 'cat'))).not.toContain('UTF-8');
  });

  it('blames missing values on unfinished map tasks only if there are some', () => {
    const why = (run: Run): string => whyValuesLost(run.watch, 'cat').join(' ');
    expect(why(new Run().report({ map: { done: 1 } }))).toContain('only 1 of 2 map tasks');
    const run = new Run().map('n1').report({});
    run.watch.wiped = 'n1';
    expect(why(run)).toContain('n1 had lost its disk');
    expect(why(run.map('n2'))).not.toContain('lost its disk');
    expect(why(new Run().report({}))).toContain('2 from in/0');
  });

  it('traces extra counts to a second attempt, and missing ones to empty lines', () => {
    expect(String(whyCountedTwice(new Run().map('n1').map('n2').watch))).toContain('n2 ran it again');
    expect(String(whyCountedTwice(new Run().map('n1', false).map('n2').watch))).toContain('Discard');
    expect(String(whyCountedLess(new Watch(), { a: ['x'], b: [''] }))).toContain('empty lines of b');
    expect(whyCountedLess(new Watch(), { a: ['x'] })).toBe('');
  });
});

it.for<{ after: Parameters<Run['report']>; crashed: string[]; why: string }>([
  { after: [{ workers: 1 }], crashed: [], why: 'live workers dropped from 2 to 1' },
  { after: [{ map: { done: 1 } }], crashed: [], why: 'still on disk' },
  { after: [{ map: { done: 0 } }], crashed: ['n3'], why: "from 2 to 0. n1 didn't crash" },
  { after: [{ map: { done: 1 } }], crashed: ['n1'], why: 'may have been necessary' },
  { after: [{}], crashed: [], why: 'Check the gaps' },
  { after: [{ workers: 0 }, 2], crashed: [], why: 'may run again only if' },
])('a map task that ran again is explained: $why', ({ after, crashed, why }) => {
  const { watch } = new Run()
    .map('n1')
    .report({})
    .report(...after)
    .map('n2');
  expect(whyMappedAgain(watch, crashed, 1_000).join(' ')).toContain(why);
});

describe("a job that doesn't end", () => {
  const why = ({ watch }: Run, counts: Parameters<typeof progressOf>[0], nowMs = 9_000): string =>
    String(whyUnfinished({ watch, progress: progressOf(counts), up: ['n1'], nowMs, slowestMs: 0 }));
  const running = { done: 1, running: 1 };

  it.for([
    [true, 'skip a record'],
    [false, 'the job must fail'],
  ] as const)('names a record that keeps throwing (skipBadRecords: %s)', ([skipBadRecords, rule]) => {
    const run = new Run('word-count', { skipBadRecords });
    for (let i = 0; i < 6; i++) run.map('n1', false);
    expect(why(run, { map: running })).toMatch(new RegExp(`last 6 calls of map for "0 cat cat".*${rule}`));
  });

  it("says whether map tasks ran again for reduce tasks that don't get their input", () => {
    const reduce = { ...running, attempts: 9 };
    expect(why(new Run().map('n1'), { reduce })).toContain('no map task has run twice');
    expect(why(new Run().map('n1').map('n2'), { reduce })).toContain('have run again');
  });

  it('tells tasks that nobody runs from tasks that nobody gets or that start over', () => {
    expect(why(new Run().map('n1'), { map: running })).toContain('although the coordinator counts');
    expect(why(new Run().map('n1'), { map: { done: 1 } })).toContain('No task is running');
    expect(why(new Run().map('n1'), { map: { ...running, attempts: 9 } })).toContain('keep starting over');
  });

  it('blames the timeout only if workers keep counting as failed without restarting', () => {
    const [run, map] = [new Run().map('n1'), { ...running, attempts: 9 }];
    expect(why(run, { map })).not.toContain('workerTimeoutMs');
    for (const workers of [2, 1, 2, 1, 2, 1]) run.report({ workers });
    expect(why(run, { map })).toMatch(/dropped 3 times.*workerTimeoutMs/);
    run.watch.restarted('n1');
    expect(why(run, { map })).not.toContain('workerTimeoutMs');
  });

  it('reports reduce attempts only if hundreds start without any call of map or reduce', () => {
    const judge = reduceAttempts();
    const moment = { node: 'c', boot: 1, atMs: 4, sequence: 1 };
    const after = (attempts: number): string | undefined =>
      judge.observe({ kind: 'progressed', progress: progressOf({ reduce: { attempts } }) }, moment)?.message;
    expect(after(150)).toBeUndefined();
    judge.observe({ kind: 'reducing', key: 'cat' }, moment);
    expect(after(300)).toBeUndefined();
    expect(after(400)).toContain('250 reduce attempts since 4.0 ms');
  });

  it('says nothing while the workers are busy', () => {
    expect(why(new Run().map('n1'), { map: running }, 10)).toBe('');
  });
});
