import type { Phrase } from '@lockstep/sentences';
import { describe, expect, test } from 'vitest';
import { outcomeOf } from '../../src/explain/calls.ts';
import { explain } from '../../src/explain/explain.ts';
import { describeNote } from '../../src/explain/follow/notes.ts';
import { stepOf } from '../../src/explain/follow/step.ts';
import { notesBehind } from '../../src/explain/follow/writers.ts';
import { say } from '../../src/explain/follow/words.ts';
import { describeRows } from '../../src/explain/rows.ts';
import { swallowedErrors } from '../../src/explain/swallowed.ts';
import { longestWaits } from '../../src/explain/time/open-waits.ts';
import type { Evidence, FailedRun, Finding } from '../../src/suite/explainer.ts';
import { lineBeside, LineIndex, type CodeNote } from '../../src/trace/index.ts';
import type { Fact, Line, ReceivedFact, SentFact, Wait } from '../../src/trace/record.ts';

const files = [{ path: 'a.ts', text: 'if (isStale) { // old\n' }];

function change(atMs: number, line: number, name: string, after: string, node = 'n1'): CodeNote {
  return { kind: 'changed', node, atMs, stack: [line], name, before: '1', after };
}

function runOf(parts: Partial<FailedRun>, values: Phrase['values'] = {}): FailedRun {
  const violation = {
    kind: 'key' in values ? 'safety' : 'liveness',
    property: 'output',
    message: '',
    phrase: { id: 'x', values },
  } as const;
  return {
    violation,
    endMs: 100,
    facts: [],
    timers: [],
    disks: new Map(),
    servers: [],
    settings: {},
    ...parts,
  };
}

function condition(kind: 'left' | 'skipped', atMs: number, stack = [1]): CodeNote {
  return { kind, node: 'n1', atMs, stack };
}

function save(atMs: number, line: number, key: string, value: unknown): Fact {
  const lines = [{ id: line, name: `a.ts:${line}` }];
  return { kind: 'wrote', node: 'n2', atMs, lines, entries: [[key, value]] } as unknown as Fact;
}

interface Report {
  /** The id and the values of the first sentence. */
  readonly id?: string;
  readonly values?: Phrase['values'];
  readonly kind?: 'safety' | 'liveness';
  /** The time of a mistake on n1. */
  readonly wrongMs?: number;
  /** What a row of evidence is about. */
  readonly at?: Evidence['at'];
  readonly facts?: readonly Fact[];
}

/** The run fails on n1 at 100 ms. */
function rowsOf(notes: readonly CodeNote[], report: Report = {}): string[] {
  const { id = 'x', values = {}, kind = 'safety', wrongMs, at, facts = [] } = report;
  const summary = { id, values };
  const violation = { kind, node: 'n1', property: 'output', message: '' };
  const run = runOf({ notes, facts, violation, servers: ['n1', 'n2', 'n3'] });
  const wrong = wrongMs === undefined ? undefined : { node: 'n1', atMs: wrongMs };
  const evidence = [{ at, sentence: say('restarted', { node: 'n1' }) }];
  const index = new LineIndex({ files, steps: [], events: [] });
  return notesBehind(run, { summary, wrong, evidence }).map((note) => String(describeNote(note, index)));
}

function placesOf(notes: readonly CodeNote[], report?: Report): number[] {
  return rowsOf(notes, report).map((row) => Number(/a\.ts:(\d+)/.exec(row)?.[1]));
}

const [A, B] = ['<2f5a90e1f00c144e>', '<b2c431a9648c9d72>'];

test('a report without a reason for any line shows none', () => {
  const notes = [change(1, 10, 'ticks', '2'), condition('left', 2), change(100, 30, 'term', '2', 'n2')];
  expect(rowsOf(notes)).toEqual([]);
});

describe("a field's history is suggested", () => {
  const notes = [change(5, 10, 'ticks', '2'), change(5, 20, 'log.length', '7')];

  function suspectsOf(
    story: Partial<Parameters<typeof notesBehind>[1]>,
    kind: 'safety' | 'liveness' = 'safety',
  ) {
    const run = runOf({ notes, violation: { kind, node: 'n1', property: 'output', message: '' } });
    const usual = { summary: { id: 'x', values: {} }, wrong: { node: 'n1', atMs: 5 }, evidence: [] };
    const index = new LineIndex({ files, steps: [], events: [] });
    return notesBehind(run, { ...usual, ...story }).flatMap(
      (note) => describeNote(note, index).values['field'] ?? [],
    );
  }

  const opening = "n1's log lost an entry";

  test('if the wrong step changed it, and the first sentence names the field', () => {
    expect(suspectsOf({ opening })).toEqual(['log']);
  });

  test('in no other case: not for an equal number, a step that may be right, or a stall', () => {
    expect(suspectsOf({ summary: { id: 'x', values: { index: 7 } }, opening: 'n1 lost entry 7' })).toEqual(
      [],
    );
    expect(suspectsOf({ opening, wrong: undefined, decision: { node: 'n1', atMs: 5 } })).toEqual([]);
    expect(suspectsOf({ opening }, 'liveness')).toEqual([]);
  });
});

describe('the origin', () => {
  test('of a value is its first writer on any server, and not the lines that passed it on', () => {
    const notes = [
      change(1, 5, 'pending', `"${A}"`, 'c1'),
      change(2, 10, 'text', `"${A}"`, 'n2'),
      change(3, 30, 'copy', `"${A}"`),
      change(100, 50, 'replies', '2'),
    ];
    expect(placesOf(notes, { values: { value: A } })).toEqual([10]);
  });

  test('of a value that has a token twice is the second write', () => {
    const notes = [change(1, 10, 'text', `"${A}"`), change(2, 30, 'text', `"${A + B + A}"`)];
    expect(placesOf(notes, { values: { value: A } })).toEqual([30]);
  });

  test('of a value that only the disk has is its save', () => {
    const facts = [save(1, 10, 'k', B), save(2, 30, 'k', A)];
    expect(rowsOf([], { values: { value: A }, facts })).toEqual([`n2 set disk["k"] to "${A}" (a.ts:30).`]);
  });

  test("of a value isn't shown in a stall, where the value is only late", () => {
    expect(rowsOf([change(2, 10, 'text', `"${A}"`)], { values: { value: A }, kind: 'liveness' })).toEqual([]);
  });

  test("of a counter is the last change of its key's entry", () => {
    const notes = [1, 2].map((atMs) => change(atMs, atMs * 10, 'data["k1"]', '2'));
    notes.push(change(3, 30, 'data["k11"]', '2'));
    expect(placesOf(notes, { values: { node: 'n1', key: 'k1' } })).toEqual([20]);
  });

  test("of a value isn't repeated by the line that queues it for the disk", () => {
    const notes = [change(2, 10, 'data["k"]', `"${A}"`), change(2, 30, 'batch["k"]', `"${A}"`)];
    const at = { kind: 'wrote', node: 'n1', atMs: 2 } as Fact;
    expect(placesOf(notes, { values: { value: A }, at })).toEqual([10]);
  });

  test("of a value isn't repeated by another line of the wrong step that wrote the same", () => {
    const notes = [change(2, 30, 'pending', `"${A}"`), change(2, 10, 'data["k"]', `"${A}"`)];
    expect(placesOf(notes, { values: { value: A, key: 'k' }, wrongMs: 2 })).toEqual([10]);
  });

  test('of an entry is the first write of its command at that index', () => {
    const entry = '{term: 1, command: "lost#2f5a90e1"}';
    const notes = [
      change(1, 10, 'log[1]', entry),
      change(2, 20, 'log[4]', '{term: 1, command: "kept#b2c431a9"}'),
      change(3, 30, 'log[4]', entry, 'n2'),
      change(4, 40, 'log[4]', entry),
    ];
    expect(placesOf(notes, { values: { command: '"lost"', index: 5 } })).toEqual([30]);
  });

  test("of an entry that no client proposed isn't the placeholder at index 0", () => {
    const empty = '{Term: 1, Cmd: nil}';
    const notes = [change(1, 10, 'log[0]', empty), change(2, 30, 'log[1]', empty, 'n2')];
    expect(placesOf(notes, { values: { command: '"<nil>"', index: 1 } })).toEqual([30]);
  });

  test('of a lost term is the line that set it on that node', () => {
    const notes = [
      change(1, 10, 'currentTerm', '3', 'n2'),
      change(2, 20, 'votes', '3'),
      change(3, 30, 'currentTerm', '3'),
    ];
    const values = { node: 'n1', term: 2, before: 3 };
    expect(placesOf(notes, { id: 'term monotonicity/led', values })).toEqual([30]);
  });

  test('of a term is followed by the failing step if that overwrote it', () => {
    const notes = [change(3, 30, 'currentTerm', '3'), change(100, 50, 'currentTerm', '2')];
    notes.push(change(100, 70, 'applied', '2'));
    const values = { node: 'n1', term: 2, before: 3 };
    expect(placesOf(notes, { id: 'term monotonicity/back', values })).toEqual([30, 50]);
  });

  test('of a term is followed by the exit at which a restart gave up, but by no other exit', () => {
    const notes = [change(3, 30, 'currentTerm', '3'), condition('left', 100, [50])];
    const report = { id: 'term monotonicity/led', values: { node: 'n1', term: 0, before: 3 } };
    const boot = { kind: 'boot', node: 'n1', atMs: 99 } as Fact;
    expect(placesOf(notes, { ...report, at: boot })).toEqual([30, 50]);
    expect(placesOf(notes, report)).toEqual([30]);
  });

  test("of a term is found by the sentence's values, whatever its id", () => {
    const notes = [change(1, 10, 'currentTerm', '2'), change(2, 30, 'currentTerm', '3')];
    expect(placesOf(notes, { id: 'never campaigned', values: { node: 'n1', term: 3 } })).toEqual([30]);
  });

  test("of the term in which a step failed doesn't replace that step's lines", () => {
    const notes = [change(2, 10, 'currentTerm', '3'), change(100, 30, 'role', '"leader"')];
    expect(placesOf(notes, { values: { node: 'n1', term: 3 } })).toEqual([10, 30]);
  });

  test("of an entry's term isn't the start of the node's own term", () => {
    const values = { node: 'n1', index: 4, term: 2, before: 3 };
    expect(placesOf([change(1, 10, 'currentTerm', '3')], { id: 'term changed', values })).toEqual([]);
  });

  const twoVotes = { values: { node: 'n1', term: 5, first: 'n3', to: 'n2' } };

  test.each(['"n3"', '2'])('of the first of two votes is the line that set votedFor to %s', (name) => {
    expect(placesOf([change(1, 10, 'votedFor', name)], twoVotes)).toEqual([10]);
  });

  test.each(['"n3"', '2'])("of a vote for %s isn't the same vote in an earlier term", (name) => {
    expect(placesOf([change(1, 10, 'votedFor', name), change(2, 30, 'votedFor', name)], twoVotes)).toEqual([
      30,
    ]);
  });

  test.each([
    ['"n3"', 'election.vote'],
    ['2', 'election.votes'],
    ['2', 'voteCount'],
  ])("of a vote for %s isn't the counter %s", (name, counter) => {
    expect(placesOf([change(1, 10, 'votedFor', name), change(2, 30, counter, '2')], twoVotes)).toEqual([10]);
  });

  test('of a snapshot is the line that first set its index', () => {
    const notes = [change(1, 10, 'commitIndex', '9'), change(2, 30, 'lastIncludedIndex', '9', 'n2')];
    expect(placesOf(notes, { id: 'foreign snapshot', values: { index: 9 } })).toEqual([30]);
  });

  test('of an empty snapshot is the save that erased it', () => {
    const facts = [save(1, 10, '(snapshot)', 'x'), save(2, 20, 'lastIncludedIndex', 9)];
    facts.push(save(3, 30, '(snapshot)', undefined));
    expect(rowsOf([], { id: 'foreign snapshot', facts })).toEqual([
      'n2 removed disk["(snapshot)"] (a.ts:30).',
    ]);
  });
});

describe('a setter', () => {
  const report = { values: { node: 'n1', term: 2, before: 3 } };
  const set = (atMs: number, caller: number, after: string): CodeNote => ({
    ...change(atMs, 10, 'term', after),
    stack: [10, caller],
  });

  test('gets a row for each of its callers', () => {
    expect(rowsOf([set(3, 30, '3'), { ...set(100, 50, '2'), before: '3' }], report)).toEqual([
      'n1 changed term from 1 to 3 (a.ts:10 ← a.ts:30).',
      'n1 changed term from 3 to 2 (a.ts:10 ← a.ts:50).',
    ]);
  });

  test('gets only one row for the same caller', () => {
    expect(placesOf([set(3, 30, '3'), set(100, 30, '2')], report)).toEqual([10]);
  });
});

describe('the write before a shown change', () => {
  /** Writes of one field from the lines 10, 20 and so on. The last one is in the failing step. */
  function writes(...values: (string | undefined)[]): CodeNote[] {
    return values.slice(1).map((after, i) => {
      const atMs = i === values.length - 2 ? 100 : i + 1;
      return { ...change(atMs, 10 * (i + 1), 'field', ''), before: values[i], after };
    });
  }

  test.each([
    ['lowered a number', writes('0', '5', '3', '4')],
    ['cleared the field', writes(undefined, '"a"', undefined, '"b"')],
    ['brought back an earlier value', writes('"a"', '"b"', '"a"', '"c"')],
  ])('is shown if it %s', (_, notes) => {
    expect(placesOf(notes)).toEqual([30, 20]);
  });

  test("isn't shown if it moved the field on", () => {
    expect(placesOf(writes('0', '1', '2', '3'))).toEqual([30]);
  });

  test("isn't shown if it was on another node, in another object or before a restart", () => {
    const reset = { ...change(5, 10, 'applied', '0'), before: '3' };
    const rise = { ...change(100, 30, 'applied', '1'), before: '0' };
    const facts = [0, 50].map((atMs) => ({ kind: 'boot', node: 'n1', atMs }) as Fact);
    expect(placesOf([reset, rise])).toEqual([30, 10]);
    expect(placesOf([{ ...reset, node: 'n2' }, rise])).toEqual([30]);
    expect(placesOf([{ ...reset, after: '2' }, rise])).toEqual([30]);
    expect(placesOf([reset, rise], { facts })).toEqual([30]);
  });
});

describe('a step that went wrong', () => {
  test('shows the change that the sentence names, and its condition', () => {
    const notes = [
      change(5, 3, 'votedFor', '"n3"'),
      condition('skipped', 5),
      change(5, 5, 'deadline', '900'),
    ];
    expect(rowsOf(notes, { values: { to: 'n3' }, wrongMs: 5 })).toEqual([
      'n1 changed votedFor from 1 to "n3" (a.ts:3).',
      'n1 found this condition false: `if (isStale)` (a.ts:1).',
    ]);
  });

  test('shows the change that overwrote the named term, before any other', () => {
    const notes = [
      change(3, 30, 'currentTerm', '3'),
      change(5, 50, 'currentTerm', '2'),
      change(5, 70, 'hint', '"n1"'),
    ];
    const values = { node: 'n1', term: 2, own: 3 };
    expect(placesOf(notes, { id: 'stale term', values, wrongMs: 5 })).toEqual([30, 50]);
  });

  test('shows its first change too, since the later ones may only follow from it', () => {
    const counted = [1, 5].map((atMs) => change(atMs, 10, 'votes', '2'));
    expect(placesOf([...counted, change(5, 30, 'role', '"leader"')], { wrongMs: 5 })).toEqual([30, 10]);
  });

  test("doesn't show the return of a helper, after which it went on to change something", () => {
    expect(placesOf([condition('left', 5), change(5, 30, 'votes', '2')], { wrongMs: 5 })).toEqual([30]);
  });

  test('shows its rarest change, and no routine condition', () => {
    const routine = [1, 2, 3, 5].flatMap((atMs) => [change(atMs, 10, 'ticks', '2'), condition('left', atMs)]);
    expect(placesOf([change(5, 30, 'epoch', '2'), ...routine], { wrongMs: 5 })).toEqual([30]);
  });

  test('shows where it left if it changed nothing, and hides what came later', () => {
    const notes = [1, 2, 3, 5].map((atMs) => condition('left', atMs, [1, 20]));
    notes.push(change(100, 50, 'votes', '2'));
    expect(rowsOf(notes, { wrongMs: 5 })).toEqual(['n1 exited early at `if (isStale)` (a.ts:1 ← a.ts:20).']);
  });

  test("doesn't show a flag that it set and cleared again", () => {
    const flag = [change(5, 10, 'isBusy', 'true'), change(5, 30, 'isBusy', 'false')];
    expect(placesOf([change(5, 50, 'isDone', 'true'), ...flag], { wrongMs: 5 })).toEqual([50]);
  });

  test('shows a long value from the part that changed', () => {
    const entry = '{term: 0, command: "a rather long command"}';
    const note = { ...change(5, 10, 'log', `[${entry}, {term: 1, command: 7}]`), before: `[${entry}]` };
    expect(rowsOf([note], { wrongMs: 5 })).toEqual([
      'n1 set log to a value that contains `{term: 1, command: 7}]` (a.ts:10).',
    ]);
  });
});

describe('a step in the evidence', () => {
  const at = { node: 'n1', atMs: 5 };

  test('shows a change of the named value, a loss or a rare exit', () => {
    expect(placesOf([change(5, 10, 'term', '3')], { values: { term: 3 }, at })).toEqual([10]);
    expect(placesOf([change(5, 10, 'log.length', '0')], { at })).toEqual([10]);
    expect(placesOf([change(5, 10, 'len(log)', '0')], { at })).toEqual([10]);
    expect(placesOf([condition('left', 5)], { at })).toEqual([1]);
  });

  test('that saved shows the first change of the named value', () => {
    const notes = [change(5, 10, 'term', '3'), change(5, 30, 'batch["term"]', '3')];
    expect(placesOf(notes, { values: { term: 3 }, at: { ...at, kind: 'wrote' } as Fact })).toEqual([10]);
  });

  test("shows no other change, and nothing of another node's", () => {
    const notes = [change(5, 10, 'id', '"c1"'), change(5, 30, 'term', '3', 'n2')];
    expect(rowsOf(notes, { values: { term: 3 }, at })).toEqual([]);
  });

  test('of a stall shows where the handler keeps returning', () => {
    const notes = [2, 3, 4, 5].flatMap((atMs) => [
      condition('left', atMs, [20]),
      condition('left', atMs, [60]),
    ]);
    const reply = { ...at, kind: 'replied', received: at, lines: [{ id: 21 }] };
    const call = { kind: 'sent', node: 'c1', atMs: 4, reply };
    expect(placesOf(notes, { kind: 'liveness', at: call })).toEqual([20]);
  });
});

test("a write after a history's wrong reply isn't the value's origin", () => {
  const notes = [change(1, 10, 'data["k"]', '2'), change(9, 30, 'data["k"]', '3')];
  const at = { kind: 'replied', node: 'n1', atMs: 5, received: { atMs: 5 } } as Fact;
  const evidence = [{ at, sentence: say('restarted', { node: 'n1' }) }];
  const run = runOf({ notes }, { node: 'n1', key: 'k' });
  expect(notesBehind(run, { summary: undefined, wrong: undefined, evidence })).toMatchObject([notes[0]]);
});

test("a delivery without lines doesn't get its sender's line", () => {
  const steps = [{ ran: [1], partly: [], actions: [{ kind: 'send', stack: [1] }] }] as const;
  const index = new LineIndex({ files, steps, events: [[1, 0, 0]] });
  expect([index.lineOf(1), index.lineOf(2)]).toEqual([1, undefined]);
});

test("an event doesn't get the line of a request that its step went on to send", () => {
  const steps = [{ ran: [1, 2], partly: [], actions: [{ kind: 'send', stack: [2] }] }] as const;
  const index = new LineIndex({
    files,
    steps,
    events: [
      [1, 0, -1],
      [2, 0, 0],
    ],
  });
  expect([lineBeside(index, 1), lineBeside(index, 2)]).toEqual([undefined, 2]);
});

test("a write in a handler gets its own line, and not the reply's", () => {
  const at = { kind: 'wrote', node: 'n1', atMs: 1, event: 1, lines: [{ id: 42, name: 'a.ts:42' }] };
  const steps = [{ ran: [], partly: [], actions: [{ kind: 'reply', stack: [280] }] }];
  const run = runOf({});
  const result = {
    verdict: { ...run.violation, status: 'fail' },
    lines: { files, steps, events: [[1, 0, 0]] },
  };
  const evidence = [{ at, sentence: say('wrote', { node: 'n1', what: ['x'] }) }];
  const { verdict } = explain(result as never, run, {
    layers: [],
    explainers: [() => [{ evidence }]],
  } as never);
  expect(JSON.stringify(verdict)).toContain('n1 wrote x (a.ts:42)');
});

describe('a row that names a request', () => {
  const linesOf = (...ids: number[]): Line[] => ids.map((id) => ({ id, name: `a.ts:${id}` }));
  const call = {
    kind: 'sent',
    node: 'n2',
    scope: '',
    method: 'tell',
    atMs: 1,
    lines: linesOf(7, 20),
  } as unknown as SentFact;
  const arrival = (atMs: number): ReceivedFact => ({ kind: 'received', node: 'n1', atMs, event: atMs, call });
  const describeAll = (rows: Evidence[], minor: Evidence[] = []): string[] =>
    describeRows(rows, minor, new LineIndex(undefined)).map(String);
  const rowAt = (atMs: number): Evidence => ({
    at: arrival(atMs),
    sentence: say('restarted', { node: 'n1' }),
  });

  test('cites the line that sent it, after the line that acted on it', () => {
    const write = { node: 'n1', atMs: 2, event: 2, lines: linesOf(70), during: arrival(2) };
    expect(String(stepOf({ facts: [] }, write, say('wrote', { node: 'n1', what: ['x'] })).sentence)).toBe(
      "n1 wrote x while handling n2's tell request (a.ts:70). The code that sent the request is at a.ts:7 ← a.ts:20.",
    );
  });

  test("doesn't repeat a line that it has, or that an earlier row in the terminal has cited", () => {
    const citing = (rows: string[]): boolean[] =>
      rows.map((row) => row.includes('request is at a.ts:7 ← a.ts:20'));
    const rows = [rowAt(2), rowAt(3), rowAt(4)];
    expect(citing(describeAll(rows))).toEqual([true, false, false]);
    expect(citing(describeAll(rows, rows.slice(0, 1)))).toEqual([true, true, false]);
    expect(citing(describeAll([{ ...rowAt(1), at: call, line: call.lines?.[0] }]))).toEqual([false]);
  });
});

test('waits are listed only if the test waited for something', () => {
  const lines = [{ id: 1, name: 'a.ts:1' }];
  const waits: Wait[] = [{ kind: 'timer', node: 'n1', atMs: 0, ms: 700, event: 1, cause: 0, lines }];
  const run = runOf({ waits });
  const findingsSince = (sinceMs: number): Finding[] =>
    longestWaits({ ...run, violation: { ...run.violation, lead: { kind: 'lost', sinceMs } } }, [], false);
  expect(findingsSince(0)[0]?.evidence).toHaveLength(1);
  expect(findingsSince(run.endMs)).toEqual([]);
});

test("a handler's error keeps its middle", () => {
  const value = 'the handler of raft.appendEntries threw TypeError: Cannot read properties of undefined';
  expect(String(outcomeOf({ reply: { error: 'remote', value } } as SentFact))).toContain(value);
});

test("beside a known mistake, a timer isn't listed if its node went on sending", () => {
  const lines = [{ id: 1, name: 'a.ts:1' }];
  const waits: Wait[] = [{ kind: 'timer', node: 'n1', atMs: 0, ms: 700, event: 1, cause: 0, lines }];
  const rowsWith = (atMs: number): unknown =>
    longestWaits(runOf({ waits, facts: [{ kind: 'sent', node: 'n1', atMs } as SentFact] }), [], true)[0]
      ?.evidence;
  expect(rowsWith(0)).toHaveLength(1);
  expect(rowsWith(90)).toEqual([]);
});

test('each place with a caught error gets one row, and none opens the report', () => {
  const caught = [3, 8, 3].map((line, atMs) => ({
    node: 'n1',
    atMs,
    event: 1,
    line,
    error: 'TypeError',
    stack: () => '',
  }));
  const run = runOf({ caught, lines: { files, steps: [], events: [] } });
  const findings = swallowedErrors(run);
  const row = { evidence: [{ sentence: { id: 'explain/caught' } }] };
  expect(findings).toMatchObject([row, row]);
  expect(findings.flatMap(Object.keys)).toEqual(['evidence', 'evidence']);
});

test("a decision leads to its own node's lines, up to that step", () => {
  const exit: CodeNote = { kind: 'left', node: 'c', atMs: 5, stack: [20] };
  const notes = [change(4, 40, 'words', '2'), exit, change(6, 60, 'done', '2', 'c')];
  const story = { summary: undefined, wrong: undefined, decision: exit, evidence: [] };
  expect(notesBehind(runOf({ notes }), story)).toEqual([{ ...exit, order: 1 }]);
});
