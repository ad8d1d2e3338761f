import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../src/suite/run.ts';
import {
  failureFileName,
  makeFailure,
  parseFailure,
  describeFailure,
  type FailureContext,
} from '../../src/failure/index.ts';
import { TraceWriter, twoLeaders } from '../trace/sample-trace.ts';

const counters = { calls: 1, messages: 2, bytes: 3, events: 400, timers: 5, diskWrites: 6, diskBytes: 7 };

const run: RunResult = {
  test: 'raft/A/election',
  seed: '3',
  verdict: {
    status: 'fail',
    kind: 'safety',
    property: 'election safety',
    message: 'n1 and n2 both lead term 1',
    node: 'n2',
    atMs: 1936.2,
  },
  reached: ['second', 'first'],
  traceHash: '0123456789abcdef',
  simulatedMs: 1936.2,
  counters,
  faults: { crashes: 1 },
  bounds: [],
  plan: { crashAt: 1720 },
  trace: twoLeaders().events,
};

const context: FailureContext = {
  lockstepVersion: '2.0.0',
  lab: 'raft',
  contract: 'raft/1',
  nodeMajor: 20,
  runIdentity: 'node 20 0123456789abcdef',
  test: { id: 'raft/A/election', title: 'Election', about: 'Raft §5.2' },
  implementation: { name: 'mine', hash: 'ab' },
  source: { kind: 'folder', path: 'work/raft' },
  layers: {},
  suites: [],
  overrides: {},
};

describe('a failure file', () => {
  test('is read as it was written', () => {
    const failure = makeFailure(run, context);
    expect(parseFailure(JSON.stringify(failure))).toEqual(failure);
  });

  test('names the version of Lockstep that recorded it', () => {
    expect(parseFailure(JSON.stringify(makeFailure(run, context))).lockstepVersion).toBe('2.0.0');
  });

  test('can be read when many steps have the same text', () => {
    const trace = new TraceWriter();
    const atMs = [1, 2, 3, 4, 5, 6, 7, 8];
    for (const ms of atMs) trace.at(ms).add('observe', `n${ms}`, 'get(k) gives <value>');
    trace.violation('n8', 'too many copies', { values: ['<value>'] });
    const phrase = { id: 'trace/gives', values: { operation: 'get(k)', answer: '<value>' } };
    const contradicts = atMs.map((ms) => ({ node: `n${ms}`, atUs: ms * 1000 }));
    const events = trace.events.map((event) => ({
      ...event,
      ...(event.kind === 'observe' ? { phrase } : { contradicts }),
    }));
    const failure = parseFailure(JSON.stringify(makeFailure({ ...run, trace: events }, context)));
    expect(failure.why).toHaveLength(9);
    expect(failure.phrases).toContainEqual(['get(k) gives <value>', phrase]);
  });

  test("isn't made for a run that passed", () => {
    expect(makeFailure({ ...run, verdict: { status: 'pass' } }, context)).toBeUndefined();
  });

  test('reports handlers that threw, even long before the failure', () => {
    const trace = new TraceWriter().at(812.34);
    trace.add('threw', 'n3', 'the handler of vote threw TypeError: x is undefined at vote (raft.ts:12:5)');
    for (let i = 0; i < 2000; i++) trace.add('observe', 'n1', `n1 leads term ${i}`);
    trace.add('threw', 'n2', 'the handler of append threw Error: no');
    trace.at(1936.2).add('violation', 'n2', 'n1 and n2 both lead term 1');
    const failure = makeFailure({ ...run, trace: trace.events }, context);
    if (failure === undefined) throw new Error('no failure');
    expect(failure.threw).toMatchObject({ times: 2, node: 'n3', atMs: 812.34 });
    expect(failure.trace?.events[0]).toMatchObject({ kind: 'threw', node: 'n3' });
    expect(describeFailure(failure).rows).toContainEqual({
      atMs: 812.34,
      text: expect.stringContaining('the handler of vote threw TypeError: x is undefined') as unknown,
    });
    expect(makeFailure(run, context)?.threw).toBeUndefined();
  });

  test('has no trace if the run crashed its process', () => {
    const { trace: _, ...untraced } = run;
    expect(makeFailure(untraced, context)?.trace).toBeNull();
  });

  test.each([
    ['{', 'is not JSON'],
    ['{"name": "x"}', 'is not a failure file'],
    ['{"version": "lockstep-failure/9"}', 'this release reads lockstep-failure/1'],
    ['{"version": "lockstep-failure/1"}', 'is damaged at "lab"'],
  ])('%s is refused with a reason', (text, reason) => {
    expect(() => parseFailure(text)).toThrow(reason);
  });

  test('has a name that is valid on every file system', () => {
    expect(failureFileName('raft/B/backup', '3')).toBe('raft-B-backup-3.json');
  });
});
