import type { LabInfo, Row, TestInfo } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import { describe, expect, test } from 'vitest';
import type { WrittenFailure } from '../src/test/failures.ts';
import { pickFailure, shortestFailures } from '../src/test/pick-failure.ts';
import { inHandoutOrder } from '../src/test/handout-order.ts';
import { earlyReport, LastFailures } from '../src/test/last-failures.ts';
import { firstUnwritten } from '../src/test/unwritten.ts';
import { showFurther } from '../src/test/further-failures.ts';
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
    const picked = pickFailure(
      tests,
      rows.map((row) => written(row)),
    );
    expect(picked?.shown.failure.test.id).toBe('raft/A/one');
    expect(picked?.which).toBe("Showing the first of 3 failed tests, in the handout's order.");
  });

  test('needs no introduction if it is the only one', () => {
    expect(pickFailure(tests, [written(failing('raft/B/four', '1', 7))])?.which).toBeUndefined();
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

describe('the list of further failures', () => {
  function listed(columns: number, ...failures: WrittenFailure[]): string[] {
    const { io, said } = quietIo(columns);
    showFurther(io, failures);
    return said;
  }
  const agreement = (id: string, message: string): WrittenFailure =>
    written(failing(id, '1', 5, { property: 'agreement', message }));

  test('merges failures that differ only in numbers and names, and lists each test with its file', () => {
    const lines = listed(
      100,
      agreement('raft/A/one', 'n1 applied "x" at index 3'),
      agreement('raft/B/three', 'n2 applied "y" at index 41'),
      agreement('raft/B/four', 'nobody applied anything'),
      written(failing('raft/A/two', '1', 5, { property: 'election safety', message: 'two leaders' })),
    );
    expect(lines).toEqual([
      '4 further tests failed. To see a timeline, replace FILE with a file from this list:',
      '  npx lockstep replay .lockstep/failures/FILE',
      '  agreement (3 tests)',
      '    n1 applied "x" at index 3',
      '      raft/A/one, seed 1    raft-A-one-1.json',
      '      raft/B/three, seed 1  raft-B-three-1.json',
      '      raft/B/four, seed 1   raft-B-four-1.json',
      '        nobody applied anything',
      '  election safety (1 test)',
      '    two leaders',
      '      raft/A/two, seed 1  raft-A-two-1.json',
    ]);
  });

  test('names an earlier uncaught exception instead of the violation', () => {
    const explanation = {
      kind: 'crash',
      property: 'uncaught exception',
      message: 'n1 threw at a.ts:3',
      atMs: 0,
    };
    const lines = listed(100, written(failing('raft/A/one', '1', 5, { explanation })));
    expect(lines.slice(2, 4)).toEqual(['  uncaught exception (1 test)', '    n1 threw at a.ts:3']);
  });

  test('puts a file below its test where both are too wide for one line', () => {
    const lines = listed(
      54,
      ...['raft/A/one', 'raft/B/the-one-with-the-name'].map((id) => agreement(id, '')),
    );
    expect(lines.slice(-3)).toEqual([
      '      raft/A/one, seed 1  raft-A-one-1.json',
      '      raft/B/the-one-with-the-name, seed 1',
      '        raft-B-the-one-with-the-name-1.json',
    ]);
  });

  test.each([40, 80, 200])('uses at most two lines of %i columns for each message', (columns) => {
    const long = 'it waited for a leader that '.repeat(60);
    const lines = listed(columns, agreement('raft/A/one', long), agreement('raft/B/three', `${long}again`));
    const own = lines.slice(2);
    expect(Math.max(...own.map((line) => line.length))).toBeLessThanOrEqual(columns);
    expect(own.length).toBeLessThanOrEqual(1 + 2 + 2 * 2);
    expect(own.join('\n')).toContain('…');
    expect(own.join('\n')).toContain('raft-B-three-1.json');
  });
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
  expect(said.at(-1)).toMatch(/raft\/A\/one .* validity$/);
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
      '✗ raft/A/one, seed 2: agreement',
      '  no',
    ]);
    expect(earlyReport(io, failing('raft/A/one', '2', 5, { notImplemented: true }))).toEqual([]);
  });
});
