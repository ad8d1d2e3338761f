import { describe, expect, test } from 'vitest';
import { whyPath } from '../../src/explain/index.ts';
import { upgradeEvent } from '../../src/migrations/event.ts';
import { WorkItems, type StateChange, type TraceEvent } from '../../src/trace/index.ts';
import { TraceWriter } from './sample-trace.ts';

/** n2 votes for n1, forgets the vote in a crash, and votes for n3. An unrelated timer fires on n4. */
const EVENTS: readonly TraceEvent[] = [
  { sequence: 1, atUs: 1_000, kind: 'timer', node: 'n1', text: 'a timer fires' },
  { sequence: 2, atUs: 1_000, kind: 'send', node: 'n1', parent: 1, message: 'n1>n2#1', text: 'vote → n2' },
  { sequence: 3, atUs: 1_100, kind: 'deliver', node: 'n2', parent: 2, message: 'n1>n2#1', text: 'vote ← n1' },
  {
    sequence: 4,
    atUs: 1_100,
    kind: 'send',
    node: 'n2',
    parent: 3,
    message: 'n2>n1#1',
    text: 'vote reply → n1',
  },
  {
    sequence: 5,
    atUs: 1_200,
    kind: 'deliver',
    node: 'n1',
    parent: 4,
    message: 'n2>n1#1',
    text: 'vote reply ← n2',
  },
  { sequence: 6, atUs: 1_200, kind: 'observe', node: 'n1', parent: 5, text: 'leads term 1' },
  { sequence: 7, atUs: 1_300, kind: 'crash', node: 'n2', text: 'crash' },
  { sequence: 8, atUs: 1_400, kind: 'boot', node: 'n2', text: 'boot 2' },
  { sequence: 9, atUs: 1_450, kind: 'timer', node: 'n4', text: 'a timer fires' },
  { sequence: 10, atUs: 2_000, kind: 'timer', node: 'n3', text: 'a timer fires' },
  { sequence: 11, atUs: 2_000, kind: 'send', node: 'n3', parent: 10, message: 'n3>n2#1', text: 'vote → n2' },
  {
    sequence: 12,
    atUs: 2_100,
    kind: 'deliver',
    node: 'n2',
    parent: 11,
    message: 'n3>n2#1',
    text: 'vote ← n3',
  },
  {
    sequence: 13,
    atUs: 2_100,
    kind: 'send',
    node: 'n2',
    parent: 12,
    message: 'n2>n3#1',
    text: 'vote reply → n3',
  },
  {
    sequence: 14,
    atUs: 2_200,
    kind: 'deliver',
    node: 'n3',
    parent: 13,
    message: 'n2>n3#1',
    text: 'vote reply ← n2',
  },
  { sequence: 15, atUs: 2_200, kind: 'observe', node: 'n3', parent: 14, text: 'leads term 1' },
  {
    sequence: 16,
    atUs: 2_200,
    kind: 'violation',
    node: 'n3',
    parent: 15,
    text: 'election safety: n3 leads term 1, as n1 has since 1.2 ms',
    contradicts: [{ node: 'n1', atUs: 1_200 }],
  },
];
const TRACE = EVENTS.map((event) => upgradeEvent(event));

const STATES: readonly StateChange[] = [
  [3, 1_100, 'n2', 'raft/vote', 'n1', 'votes for n1'],
  [7, 1_300, 'n2', 'raft/vote', null],
  [12, 2_100, 'n2', 'raft/vote', 'n3', 'votes for n3'],
];

describe("the path from a failure's cause to the failure", () => {
  test('traces both contradicting events back, and includes the crash and the boot between them', () => {
    const steps = whyPath(TRACE, STATES).map(({ node, text }) => `${node ?? ''} ${text}`);
    expect(steps).toEqual([
      'n2 vote: votes for n1',
      'n1 vote reply: leads term 1',
      'n2 crash',
      'n2 boot 2, down since 1.3 ms',
      'n2 vote: votes for n3',
      'n3 vote reply: leads term 1',
      'n3 election safety: n3 leads term 1, as n1 has since 1.2 ms',
    ]);
  });

  test('includes the crash of a node that only sent messages', () => {
    const steps = whyPath(TRACE, []).map(({ node, text }) => `${node ?? ''} ${text}`);
    expect(steps).toContain('n2 crash');
  });

  test.each([
    [900, 'vote reply: n2 acknowledges the event at 0.9 ms'],
    [1_200, "n2 hasn't acknowledged the event at 1.2 ms"],
  ])(
    'says where the acknowledgement came that was needed, or that there was none (%i µs)',
    (sinceUs, text) => {
      const contradicts = [{ node: 'n1', atUs: 1_200, needed: { from: 'n2', sinceUs } }];
      const trace = TRACE.map((event) => (event.kind === 'violation' ? { ...event, contradicts } : event));
      expect(whyPath(trace, []).map((step) => step.text)).toContainEqual(expect.stringContaining(text));
    },
  );

  test('follows the command at the index of the violation, but not its namesakes at other indexes', () => {
    const about = (sequence: number, kind: TraceEvent['kind'], verb: string, index: number): TraceEvent => ({
      sequence,
      atUs: 1000 * sequence,
      kind,
      node: `n${sequence}`,
      text: `${verb} "x=1" at index ${index}`,
      phrase: { id: `toy/${verb}`, values: { command: '"x=1"', index } },
    });
    const trace = [
      about(1, 'observe', 'accepts', 4),
      about(2, 'observe', 'accepts', 43),
      about(3, 'violation', 'loses', 43),
    ];
    expect(whyPath(trace, []).map(({ text }) => text)).toEqual([
      'accepts "x=1" at index 43',
      'loses "x=1" at index 43',
    ]);
  });

  test("shows a crash between two events with the violation's value", () => {
    const trace = new TraceWriter();
    trace.at(1).add('observe', 'n1', 'n1 remove(k0) after <v1-5d81b7c7>');
    trace.at(2).add('crash', 'n1', 'crash');
    trace.at(3).add('boot', 'n1', 'boot 2');
    trace.at(5000).add('observe', 'n2', 'n2 get(k0) gives <v1-5d81b7c7>');
    trace.violation('n2', 'n2 gives <v1-5d81b7c7> for k0', { values: ['n2', '<v1-5d81b7c7>', 'k0'] });
    const steps = whyPath(trace.events, []).map(({ node, text }) => `${node ?? ''} ${text}`);
    expect(steps).toContain('n1 crash');
  });

  test('shows only the time that a bound has measured', () => {
    const trace = new TraceWriter();
    const parent = trace.at(1).add('observe', 'n1', 'put(k0) is confirmed');
    trace.at(50).message('n2', 'n1', 'exchange {}');
    trace.at(100).violation(undefined, 'too many bytes', {});
    const facts = { parent, contradicts: [{ node: 'n2', atUs: 5 }, { atUs: 10_000 }, { atUs: 100_000 }] };
    const events = trace.events.map((one) => (one.kind === 'violation' ? { ...one, ...facts } : one));
    expect(whyPath(events, []).map(({ kind }) => kind)).toEqual(['deliver', 'violation']);
  });

  test('shows only the last round of a test that notes its sizes', () => {
    const trace = new TraceWriter();
    trace.at(1).add('crash', 'n4', 'crash');
    trace.at(2).add('note', undefined, 'keys = 4096');
    trace.at(3).message('n2', 'n1', 'fetch {}');
    trace.at(900).violation(undefined, 'The job is not over.', {});
    const phrase = { id: 'world/scales', values: {} };
    const events = trace.events.map((one) => (one.kind === 'note' ? { ...one, phrase } : one));
    expect(whyPath(events, []).map(({ kind }) => kind)).toEqual(['deliver', 'violation']);
  });

  test('includes warnings if the test timed out', () => {
    const trace = new TraceWriter();
    const fetched = trace.at(1).message('n2', 'n1', 'fetch reply {}');
    trace.at(1.1).add('log', 'n1', 'warn: TypeError: no such key', fetched);
    const asked = trace.at(2).message('n2', 'n1', 'task reply {}');
    trace.at(2.1).add('log', 'n1', 'asks again', asked);
    trace.at(3000).violation(undefined, 'The job is not over after 3000 ms.', {});
    const texts = whyPath(trace.events, []).map(({ text }) => text);
    expect(texts).toContain('fetch reply: warn: TypeError: no such key');
    expect(texts.join()).not.toContain('asks again');
  });

  test('shows a restart between two steps of a node', () => {
    const trace = new TraceWriter();
    trace.at(1).message('n2', 'n1', 'vote {}');
    trace.at(2).add('crash', 'n1', 'crash');
    trace.at(3).add('boot', 'n1', 'boot 2');
    trace.at(4).message('n2', 'n1', 'append {}');
    trace.at(900).violation(undefined, 'There is no leader.', {});
    expect(whyPath(trace.events, []).map(({ text }) => text)).toContain('boot 2, down since 2.0 ms');
  });

  test('describes a lost request in words', () => {
    const trace = new TraceWriter();
    const parent = trace.at(1).add('timer', 'c1', 'timer');
    trace.message('c1', 'n1', 'put {value: "<v77>"}', { lost: 'lost', parent });
    trace.add('violation', 'c1', 'too early', parent);
    const phrase = { id: 'test/it', values: { value: '<v77>' } };
    const events = trace.events.map((one) => (one.kind === 'violation' ? { ...one, phrase } : one));
    expect(whyPath(events, [])[0]?.text).toContain(
      'sends put {value: "<v77>"} to n1, but the message is lost',
    );
  });

  test('picks the failing operation from many that start at once, and ignores one that starts later', () => {
    const trace = new TraceWriter();
    const timer = trace.at(1).add('timer', 'c1', 'timer');
    const states = ['k1', 'k2', 'k3', 'k4', 'k5'].map((key): StateChange => {
      const sequence = trace.add('observe', 'c1', `calls get(${key})`, timer);
      return [sequence, 1_000, 'c1', `operations/${key}`, `get(${key})`];
    });
    const reply = trace.at(2).message('n1', 'c1', 'get reply {}', { ms: 0 });
    const seen = trace.add('observe', 'c1', 'get(k3) returns ""', reply);
    const end = trace.add('violation', 'c1', 'k3 is stale', seen);
    const facts = {
      phrase: { id: 'test/it', values: { key: 'k3' } },
      contradicts: [1_000, 2_000].map((atUs) => ({ node: 'c1', atUs })),
    };
    const events = trace.events.map((one) => {
      if (one.text.startsWith('calls ')) return { ...one, phrase: { id: 'trace/calls', values: {} } };
      return one.kind === 'violation' ? { ...one, ...facts } : one;
    });
    const texts = whyPath(events, [...states, [end, 2_000, 'c1', 'operations/6', 'put(k3)']]);
    expect(texts.slice(0, 2).map(({ text }) => text)).toEqual([
      'calls get(k3) (timer)',
      'get reply: get(k3) returns ""',
    ]);
  });

  test("doesn't say twice that a node crashed", () => {
    const trace = new TraceWriter();
    trace.add('violation', 'n1', 'crash: n1 crashed: TypeError');
    const events = trace.events.map((one) => ({ ...one, property: 'crash' }));
    expect(whyPath(events, []).at(-1)?.text).toBe('n1 crashed: TypeError');
  });

  test('shows both ends of a long series of effects', () => {
    const trace = new TraceWriter();
    const last = trace.at(950).message('n3', 'n1', 'append reply {}', { ms: 0 });
    for (const index of [1, 2, 3, 4, 5]) trace.add('observe', 'n1', `applies ${index}`, last);
    trace.add('violation', 'n1', 'too early', last);
    const texts = whyPath(trace.events, []).map(({ text }) => text);
    expect(texts).toContain('append reply: applies 1; 3 more; applies 5');
  });

  test('is empty for a run that has not failed', () => {
    expect(whyPath(TRACE.slice(0, -1), STATES)).toEqual([]);
  });
});

test("the test's actions have no cause in the run, but a crash in the middle of an event has one", () => {
  const trace = new TraceWriter();
  const cut = trace.at(1).add('fault', undefined, 'disconnect n1');
  const call = trace.at(2).add('control', 'n2', 'start(x)', cut);
  const crash = trace.add('crash', 'n2', 'crash', call);
  const boot = trace.at(3).add('boot', 'n2', 'boot 2', crash);
  const timer = trace.at(4).add('timer', 'n2', 'a timer fires', boot);
  trace.add('crash', 'n2', 'crash while handling an event', timer);
  const works = new WorkItems(trace.events, []);
  expect(works.all.map((work) => works.isScripted(work))).toEqual([true, true, true, true, false, false]);
});
