import type { Fact, Finding } from '@lockstep/test-harness/explain';
import type { Violation } from '@lockstep/test-harness/suite';
import { describe, expect, it } from 'vitest';
import { explainJob } from '../src/labs/mapreduce/explain.ts';
import type { ProcessAction, Details, JobObservation } from '../src/labs/mapreduce/steps.ts';
import { broken, say } from '../src/labs/mapreduce/words.ts';

type Step = Partial<Omit<ProcessAction, 'kind'>> &
  Details & { readonly step: ProcessAction['kind']; readonly pid?: number };

/** The deeds of one worker, which may be several processes. `written` is what it writes to a file. */
type Story = readonly (Step | { readonly written: string; readonly file: string })[];

const map = (input: string, contents = 'k'): Step => ({ step: 'Map', subject: input, values: [contents] });
const reduce = (...values: string[]): Step => ({ step: 'Reduce', subject: 'k', values });
const write = (path: string): Story => [
  { step: 'write', path },
  { written: 'k', file: path },
];
const read = (path: string): Step => ({ step: 'open', path, isRead: true });
const truncate: Step = { step: 'truncate', path: 'mr-a', isSuspect: true };
const MAPS: Story = [map('a'), ...write('mr-a'), map('b'), ...write('mr-b')];

/** Explains a job whose inputs a and b both have the key k, and whose output lacks it. */
function findingsOn(story: Story, failure: Partial<Violation> = {}): Finding[] {
  const all: JobObservation[] = [{ kind: 'job', inputs: { a: 'k', b: 'k' } }];
  let task = -1;
  for (const one of story) {
    if ('written' in one) all.push({ kind: 'written', file: one.file, data: one.written, task });
    if (!('step' in one)) continue;
    if (one.step === 'Map' || one.step === 'Reduce') task = all.filter(({ kind }) => kind === 'deed').length;
    const text = say('deed', { node: one.step, what: one.path ?? '' });
    all.push({ kind: 'deed', pid: 1, task, text, ...one });
  }
  const facts = all.map((seen, i): Fact<JobObservation> => ({
    kind: 'seen',
    node: 'w1',
    atMs: i,
    event: i,
    seen,
  }));
  const group = ['a', 'b'].map((input) => ({ input, value: input }));
  const lead = { kind: 'key', key: 'k', paths: [], group };
  const violation = { kind: 'safety', property: 'output', message: '', lead, ...failure } as const;
  const rest = { endMs: all.length, timers: [], disks: new Map(), servers: [], settings: {} };
  return explainJob({ facts, violation, ...rest });
}

/** Returns the summaries and rows. */
function reportOn(story: Story): string {
  return findingsOn(story)
    .flatMap(({ summary, evidence = [] }) => [summary, ...evidence])
    .flatMap((row) => (row ? String('sentence' in row ? row.sentence : row) : []))
    .join('\n');
}

describe('the report on a wrong key of a MapReduce in Go', () => {
  it.each<[cause: string, story: Story, report: RegExp]>([
    ['a failed process', [...MAPS, { step: 'exit', isSuspect: true }], /^Before the job is over, w1 exit/],
    ['an abandoned task', [map('a'), { step: 'crash' }], /^The test stopped w1 during Map\("a"\)/],
    ['a wrong name', [map('./a')], /called Map with the name "\.\/a"/],
    ['wrong contents', [map('a', '')], /with something other than that file's 1 bytes/],
    ['a missing input', [map('a')], /^No worker ever called Map for the input b/],
    ['a missing phase', MAPS, /no worker ever called Reduce\./],
    ['a missing key', [...MAPS, { step: 'Reduce', subject: 'j' }], /no worker ever called Reduce for it/],
    ['a missing value', [...MAPS, reduce('a')], /write mr-b[^]*without the one from b/],
    ['a repeated value', [...MAPS, reduce('a', 'b', 'b')], /with duplicates from b/],
    [
      'both files of a repeated map',
      [...MAPS, map('b'), ...write('mr-b2'), read('mr-b'), read('mr-b2'), reduce('a', 'b', 'b')],
      /^Two attempts at mapping b wrote mr-b and mr-b2/,
    ],
    [
      "a killed worker's file",
      [map('a'), ...write('tmp'), { step: 'crash' }, ...MAPS, read('tmp'), reduce('a')],
      /^w1 read tmp, which a killed worker had left behind/,
    ],
    ['a foreign value', [...MAPS, reduce('a', 'b', 'c')], /which aren't the 2 that Map returned/],
    ['an unwritten pair', [map('a'), ...write('mr-a'), map('b'), reduce('a')], /wrote it to no file/],
    ['an unwritten result', [...MAPS, reduce('a', 'b')], /no worker wrote the result/],
    ['a damaged result', [...MAPS, reduce('a', 'b'), ...write('mr-out')], /mr-out[^]*wrong for that key/],
    ['a truncation', [...MAPS, truncate, reduce('b')], /^A file loses data that is still needed/],
    [
      'a truncation before a crash',
      [...MAPS, map('a'), truncate, { step: 'crash', subject: 'call' }, reduce('b')],
      /^w1 truncate mr-a, and is killed/,
    ],
  ])('goes back to %s', (_, story, report) => {
    expect(reportOn(story)).toMatch(report);
  });

  it("doesn't blame a failed process for what a truncation did", () => {
    const report = reportOn([...MAPS, { step: 'exit', isSuspect: true }, truncate, reduce('b')]);
    expect([report.includes('A file loses data'), report.includes('Before the job is over')]).toEqual([
      true,
      false,
    ]);
  });

  it("doesn't blame a process that failed after Reduce got the wrong values", () => {
    expect(reportOn([...MAPS, reduce('a'), { step: 'exit', isSuspect: true }])).not.toContain('exit');
  });

  it("doesn't blame a killed worker's file if the next attempt wrote it again", () => {
    const killed: Story = [map('a'), ...write('mr-a'), { step: 'crash' }];
    expect(reportOn([...killed, ...MAPS, read('mr-a'), reduce('a')])).not.toContain('left behind');
  });

  it("doesn't blame a truncation if the file was written again", () => {
    expect(reportOn([...MAPS, truncate, ...write('mr-a'), reduce('b')])).not.toContain('loses data');
  });
});

describe('the report on a stuck MapReduce in Go', () => {
  /** A string is the reply to a request for a task. */
  function summaryOn(story: readonly (Step | string)[], lead = { kind: 'none' }): string {
    const facts = story.map((one, i) => {
      const stamp = { node: 'w1', atMs: i, event: i };
      if (typeof one === 'string')
        return { ...stamp, kind: 'sent', to: 'coordinator', scope: '', method: 'Ask', reply: { value: one } };
      return { ...stamp, kind: 'seen', seen: { kind: 'deed', text: say('continues', {}), ...one } };
    }) as Fact<JobObservation>[];
    const violation = { kind: 'liveness', property: 'job completion', message: '', lead } as const;
    const rest = { endMs: 100, timers: [], disks: new Map(), servers: [], settings: {} };
    return explainJob({ facts, violation, ...rest })
      .flatMap(({ summary }) => (summary ? String(summary) : []))
      .join();
  }
  const crashed: (Step | string)[] = ['a', map('a'), { step: 'write', path: 'mr-a' }, { step: 'crash' }];

  it.each<[what: string, story: (Step | string)[], summary: RegExp]>([
    ['a task that a worker kept', ['a', map('a'), 'b', map('b')], /only w1 ever got the task "b"/],
    ['a task that a crash ended', [...crashed, 'b', map('b'), 'wait'], /only w1 ever got the task "a"/],
    ['a task that workers skip', [...crashed, 'a', 'wait', 'a', 'wait'], /3 assignments of the task "a"/],
    ['no task that was redone', [...crashed, 'a, attempt 2', map('a'), 'wait', 'wait'], /^$/],
  ])('names %s', (_, story, summary) => {
    expect(summaryOn(story)).toMatch(summary);
  });

  it('opens with the stuck map, and not with the reduces that wait for it', () => {
    const lead = { kind: 'key', key: 'k', paths: [], group: [{ input: 'a', value: 'a' }] };
    expect(summaryOn(['a', { step: 'Map', subject: 'a' }], lead)).toMatch(/^The job is stuck/);
  });
});

it("shows the idle worker's last call if a MapReduce in Go has no parallelism", () => {
  const seen = { kind: 'deed', text: say('continues', {}), ...reduce('a') };
  const facts = [
    { kind: 'sent', node: 'w2', atMs: 1, event: 1, to: 'coordinator', scope: '', method: 'Ask' },
    { kind: 'seen', node: 'w1', atMs: 2, event: 2, seen },
  ] as Fact<JobObservation>[];
  const lead = { kind: 'phase', name: 'Reduce' };
  const violation = { kind: 'budget', property: 'no parallelism', message: '', lead } as const;
  const [found] = explainJob({
    facts,
    violation,
    endMs: 3,
    timers: [],
    disks: new Map(),
    servers: [],
    settings: {},
  });
  expect(String(found?.summary)).toMatch(/^w1 made every call of Reduce/);
  expect(found?.evidence).toContainEqual({
    at: facts[0],
    sentence: say('call held', { node: 'w2', method: 'Ask' }),
  });
});

it('a late job is a stall, whose report keeps its waits, unless one of its steps was wrong', () => {
  const late = broken('job completion/late', { when: '', what: '' }, { kind: 'liveness' });
  const opening = (story: Story) => findingsOn(story, late).find(({ summary }) => summary !== undefined);
  expect(opening(MAPS)?.stall).toMatchObject({ kind: 'stall' });
  expect(opening([...MAPS, { step: 'exit', isSuspect: true }])).not.toHaveProperty('stall');
});
