import type { LabInfo, Row, TestInfo } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import { describe, expect, test } from 'vitest';
import type { WrittenFailure } from '../src/test/failures.ts';
import { inOrderOf, shortestFailures } from '../src/test/pick-failure.ts';
import { inHandoutOrder } from '../src/test/handout-order.ts';
import { earlyReport, LastFailures } from '../src/test/last-failures.ts';
import { firstUnwritten } from '../src/test/unwritten.ts';
import { showCauses } from '../src/test/causes.ts';
import type { SuiteReport } from '../src/test/suite-report.ts';
import { showSuite } from '../src/test/suite-table.ts';
import { quietIo } from './run-cli.ts';

function testOf(id: string): TestInfo {
  return { id, title: '', about: '', points: 1, servers: 3, course: [], situations: {} };
}

const PARTS = {
  A: ['raft/A/one', 'raft/A/two'].map(testOf),
  B: ['raft/B/three', 'raft/B/four'].map(testOf),
};

const LAB: LabInfo = {
  id: 'raft',
  title: 'Raft',
  folder: '',
  entry: 'raft.ts',
  contract: 'raft/1',
  reference: '',
  libraries: {},
  scenarios: [],
  layers: [],
  parts: Object.entries(PARTS).map(([id, tests]) => ({ id, title: '', tests })),
};

/** A failing run. Without a number of events, it crashed its process. */
function failing(id: string, seed: string, events?: number, verdict: object = {}): Row {
  const fail = { status: 'fail', kind: 'safety', property: 'agreement', message: 'no', atMs: 1 } as const;
  return {
    test: id,
    seed,
    verdict: { ...fail, ...verdict },
    reached: [],
    traceHash: events === undefined ? '' : 'abc',
    simulatedMs: 1,
    counters: {
      calls: 0,
      messages: 0,
      bytes: 0,
      events: events ?? 0,
      timers: 0,
      diskWrites: 0,
      diskBytes: 0,
    },
    faults: {},
    bounds: [],
    plan: undefined,
    wallMs: 1,
  };
}

/** The failure file of a run. It has a recording unless the run crashed its process. */
function written({ test: id, seed, verdict, traceHash, counters }: Row): WrittenFailure {
  if (verdict.status === 'pass') throw new Error('That run passes.');
  const total = traceHash === '' ? undefined : counters.events;
  const failure: Failure = {
    version: 'lockstep-failure/1',
    lab: 'raft',
    contract: 'raft/1',
    nodeMajor: 20,
    test: { id, title: '', about: '' },
    seed,
    overrides: {},
    plan: null,
    implementation: { name: 'x', hash: '' },
    source: { kind: 'reference' },
    layers: {},
    suites: [],
    verdict: { ...verdict },
    traceHash,
    simulatedMs: 1,
    events: counters.events,
    reached: [],
    trace: total === undefined ? null : { nodes: [], total, events: [] },
  };
  return { failure, file: `.lockstep/failures/${id.replaceAll('/', '-')}-${seed}.json` };
}

describe('the failure that is recorded for a test', () => {
  const tests = Object.values(PARTS).flat();
  const chosen = (...rows: Row[]): string[] =>
    shortestFailures(tests, rows).map(({ test: id, seed }) => `${id} ${seed}`);

  test('is the seed with the fewest events, or the earlier seed on a tie', () => {
    const rows = ['3', '1', '10', '2'].map((seed) => failing('raft/A/one', seed, seed === '1' ? 90 : 40));
    expect(chosen(...rows)).toEqual(['raft/A/one 2']);
  });

  test('is a run that crashed its process only if all runs did', () => {
    const lost = failing('raft/A/one', '1');
    expect(chosen(lost, failing('raft/A/one', '2', 900))).toEqual(['raft/A/one 2']);
    expect(chosen(lost, failing('raft/A/one', '2'))).toEqual(['raft/A/one 1']);
  });

  test("is absent if the code reports that it isn't implemented", () => {
    expect(chosen(failing('raft/A/one', '1', 5, { notImplemented: true }))).toEqual([]);
  });
});

describe('the failure that is shown in full', () => {
  const tests = Object.values(PARTS).flat();

  test('is the first in the handout, even if a later one is shorter', () => {
    const rows = [
      failing('raft/B/three', '1', 2),
      failing('raft/A/two', '1', 30),
      failing('raft/A/one', '4', 500),
    ];
    const [first] = inOrderOf(
      tests,
      rows.map((row) => written(row)),
    );
    expect(first?.failure.test.id).toBe('raft/A/one');
  });
});

describe('the order of a handout', () => {
  const order = (handout: string): string[] =>
    inHandoutOrder(Object.values(PARTS).flat(), handout).map(({ id }) => id.slice('raft/A/'.length));

  test('follows the steps, and not a hint that mentions a later test', () => {
    const handout = '**1. A.** See `raft/A/one`. Tests:\n`raft/A/two`.\n\n**2. B.** Tests: `raft/A/one`.';
    expect(order(handout)).toEqual(['two', 'one', 'three', 'four']);
  });

  test('keeps parts together, and puts a test that it never names last in its part', () => {
    expect(order('`raft/B/four` `raft/A/two`')).toEqual(['two', 'one', 'four', 'three']);
  });

  test("is the suite's order if there is no handout", () => {
    expect(order('')).toEqual(['one', 'two', 'three', 'four']);
  });
});

describe('the first part that is not written', () => {
  const unwritten = (id: string): Row => failing(id, '1', 5, { notImplemented: true });
  const passing = (id: string): Row => ({ ...failing(id, '1', 5), verdict: { status: 'pass' } });

  test('hides the tests of later parts', () => {
    const rows = [unwritten('raft/A/one'), failing('raft/A/two', '1', 5), unwritten('raft/B/three')];
    expect(firstUnwritten(LAB, rows)).toEqual({ part: 'A', later: PARTS.B });
  });

  test('is not a part in which a test passes', () => {
    expect(firstUnwritten(LAB, [passing('raft/A/one'), unwritten('raft/A/two')])).toBeUndefined();
  });

  test('is not a part that merely fails', () => {
    expect(
      firstUnwritten(
        LAB,
        PARTS.A.map(({ id }) => failing(id, '1', 5)),
      ),
    ).toBeUndefined();
  });

  test('hides nothing if it is the last part', () => {
    expect(firstUnwritten(LAB, [passing('raft/A/one'), unwritten('raft/B/three')])).toBeUndefined();
  });
});

describe('the last screen', () => {
  function listed(...verdicts: object[]): string[] {
    const { io, said } = quietIo(80);
    showCauses(
      io,
      verdicts.map((verdict, i) => written(failing(`raft/A/t${i}`, '1', 5, verdict))),
    );
    return said.slice(1);
  }

  test('names each cause once, and says where to start', () => {
    const other = { property: 'lost entry', message: 'n1 lost "a. b" at 1.5 ms. n2 has it.' };
    expect(listed({ property: 'gap' }, other, { property: 'gap' })).toEqual([
      'What went wrong:',
      '  • gap  (raft/A/t0 and 1 more)',
      '  • lost entry  (raft/A/t1)',
      '    n1 lost "a. b" at 1.5 ms.',
      '    npx lockstep replay .lockstep/failures/raft-A-t1-1.json',
      'Start with raft/A/t0. Its report is above.',
    ]);
  });

  test('groups by the earlier exception instead of the violation, and keeps different exceptions apart', () => {
    const threw = (property: string, message: string): object => ({
      property,
      explanation: { kind: 'crash', property: 'uncaught exception', message, atMs: 0 },
    });
    const lines = listed(
      threw('a', 'n1 threw TypeError'),
      threw('b', 'n2 threw TypeError'),
      threw('a', 'n1 threw RangeError'),
    );
    expect(lines.slice(1, 3)).toEqual([
      '  • uncaught exception  (raft/A/t0 and 1 more)',
      '  • uncaught exception  (raft/A/t2)',
    ]);
  });

  test.each([4, 60])('fits ten causes with %i clauses each, and cuts off no sentence', (clauses) => {
    const message = `It began, ${'it waited for a leader, '.repeat(clauses)}and ended.`;
    const lines = listed(...Array.from({ length: 10 }, (_, i) => ({ property: `rule ${i}`, message })));
    const having = (text: string): number => lines.filter((line) => line.includes(text)).length;
    expect(lines.length).toBeLessThanOrEqual(17);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
    expect(having('•')).toBe(10);
    expect(having('ended.')).toBe(having('It began'));
  });
});

test('the table has no rows for tests that were not run', () => {
  const { io, said } = quietIo(80);
  const tests = [
    { id: 'raft/A/one', part: 'A', status: 'pass', points: 1, passed: 0, runs: [] },
    { id: 'raft/B/three', part: 'B', status: 'not-run', points: 1, passed: 0, runs: [] },
  ];
  showSuite(io, LAB, { tests } as never, []);
  expect(said.join()).toContain('raft/A/one');
  expect(said.join()).not.toMatch(/Part B|three/);
});

test('the table names the property of the run that is described below it', () => {
  const id = 'raft/A/one';
  const shortest = failing(id, '2', 5, { property: 'validity' });
  const runs = [failing(id, '1', 90), shortest].map((row) => {
    const { seed, verdict, traceHash } = written(row).failure;
    return {
      seed,
      verdict,
      traceHash,
      void: false,
      simulatedMs: 1,
      reached: [],
      counters: {},
      faults: {},
      bounds: [],
    };
  });
  const report: SuiteReport = {
    version: 'lockstep-test/1',
    lab: 'raft',
    contract: 'raft/1',
    nodeMajor: 20,
    implementation: { name: 'x', hash: '' },
    layers: {},
    seeds: ['1', '2'],
    points: { earned: 0, possible: 1 },
    tests: [{ id, part: 'A', title: '', points: 1, status: 'fail', passed: 0, missing: [], rare: [], runs }],
  };
  const { io, said } = quietIo();
  showSuite(io, LAB, report, [written(shortest).failure]);
  expect(said.at(-1)).toMatch(/raft\/A\/one .* wrong command applied$/);
});

describe('after a save with --watch', () => {
  const requests = ['1', '2'].flatMap((seed) => PARTS.A.map(({ id }) => ({ test: id, seed })));
  const orderAfter = (...rows: readonly Row[]): string => {
    const last = new LastFailures();
    for (const row of rows) last.note(row);
    return last
      .first(requests, PARTS.A)
      .map((run) => `${run.test.slice(7)}${run.seed}`)
      .join(' ');
  };

  test('the runs of the last report come first, and then the other failed runs', () => {
    const rows = [
      failing('raft/A/two', '1', 90),
      failing('raft/A/two', '2', 10),
      failing('raft/A/one', '2', 50),
    ];
    expect(orderAfter(...rows)).toBe('one2 two2 two1 one1');
  });

  test('a run keeps its place if it has passed since, or if it killed its process', () => {
    const fixed = failing('raft/A/two', '2', 10);
    expect(orderAfter(fixed, { ...fixed, verdict: { status: 'pass' } }, failing('raft/A/one', '2'))).toBe(
      'one1 two1 one2 two2',
    );
  });

  test("a failure is reported early, unless the code isn't written yet", () => {
    const { io } = quietIo();
    expect(earlyReport(io, failing('raft/A/one', '2', 5))).toEqual([
      '✗ raft/A/one, seed 2: no agreement',
      '  no',
    ]);
    expect(earlyReport(io, failing('raft/A/one', '2', 5, { notImplemented: true }))).toEqual([]);
  });
});
