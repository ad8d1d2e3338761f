import type { LabInfo, Row, TestInfo } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { WrittenFailure } from '../src/failures/write-failures.ts';
import { scriptedFirst, shortestFailures } from '../src/testing/report/pick-failure.ts';
import { inHandoutOrder } from '../src/labs/handout-order.ts';
import { earlyReport, LastFailures } from '../src/testing/explaining/last-failures.ts';
import { whileRecording } from '../src/testing/explaining/early-verdict.ts';
import type { SuiteRun } from '../src/testing/plan/prepare.ts';
import { runSuite, type AwaitRuns } from '../src/testing/running/run-suite.ts';
import { firstUnimplementedPart } from '../src/testing/explaining/unimplemented.ts';
import { showCauses } from '../src/testing/explaining/causes.ts';
import type { TestReport } from '../src/testing/report/suite-report.ts';
import { showSuite } from '../src/testing/report/suite-table.ts';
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
  const fail = { status: 'fail', kind: 'safety', property: 'progress', message: 'no', atMs: 1 } as const;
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

function resultOf(id: string, status: TestReport['status'], more: Partial<TestReport> = {}): TestReport {
  const part = id.split('/').at(-2) ?? '';
  return { id, part, title: '', points: 1, status, passed: 0, missing: [], rare: [], runs: [], ...more };
}

/** The failure file of a run. It has a recording unless the run crashed its process. */
function written({ test: id, seed, verdict, traceHash, counters }: Row): WrittenFailure {
  if (verdict.status === 'pass') throw new Error('That run passes.');
  const total = traceHash === '' ? undefined : counters.events;
  const failure: Failure = {
    version: 'lockstep-failure/1',
    revision: 4,
    lockstepVersion: '2.0.0',
    runIdentity: '',
    why: [],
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
  const IDS = ['A/worlds', 'A/planned', 'A/script', 'B/script', 'B/second', 'B/third'];
  const tests = IDS.map((id): TestInfo => ({ ...testOf(id), ...(id === 'A/worlds' && { general: true }) }));

  test.each([
    ['A/script B/script', 'A/script'],
    ['A/worlds A/planned A/script', 'A/script'],
    ['A/worlds A/planned', 'A/worlds'],
    ['A/worlds B/script', 'B/script'],
    ['A/worlds B/script B/second', 'A/worlds'],
  ])('among %s is %s: the first scripted one, unless its part may be unwritten', (failed, shown) => {
    const rows = failed.split(' ').map((id) => ({
      ...failing(id, '1', 5),
      ...(id === 'A/planned' && { plan: {}, faults: { crashes: 1 } }),
    }));
    const results = IDS.map((id) => resultOf(id, failed.includes(id) ? 'fail' : 'pass'));
    const ordered = scriptedFirst(rows, tests, results);
    expect(ordered[0]?.test).toBe(shown);
    expect(new Set(ordered)).toEqual(new Set(rows));
  });

  test('is the one with an empty list of drawn faults, as in the MapReduce tests for Go', () => {
    const rows = [
      { ...failing('A/planned', '1', 5), plan: [{ fault: 'late' }] },
      { ...failing('A/script', '1', 5), plan: [], faults: { crashes: 1 } },
    ];
    expect(
      scriptedFirst(
        rows,
        tests,
        rows.map((row) => resultOf(row.test, 'fail')),
      )[0],
    ).toBe(rows[1]);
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
    expect(firstUnimplementedPart(LAB, rows)).toEqual({ part: 'A', later: PARTS.B });
  });

  test('is not a part in which a test passes', () => {
    expect(firstUnimplementedPart(LAB, [passing('raft/A/one'), unwritten('raft/A/two')])).toBeUndefined();
  });

  test('is not a part that merely fails', () => {
    expect(
      firstUnimplementedPart(
        LAB,
        PARTS.A.map(({ id }) => failing(id, '1', 5)),
      ),
    ).toBeUndefined();
  });

  test('hides nothing if it is the last part', () => {
    expect(firstUnimplementedPart(LAB, [passing('raft/A/one'), unwritten('raft/B/three')])).toBeUndefined();
  });
});

describe('the list of causes', () => {
  function listed(...verdicts: object[]): string[] {
    const { io, said } = quietIo(80);
    showCauses(
      io,
      verdicts.map((verdict, i) => written(failing(`raft/A/t${i}`, '1', 5, verdict))),
    );
    return said.slice(1);
  }

  test('names each cause once', () => {
    const other = { property: 'lost entry', message: 'n1 lost "a. b" at 1.5 ms. n2 has it.' };
    expect(listed({ property: 'gap' }, other, { property: 'gap' })).toEqual([
      'What went wrong:',
      '  • gap  (raft/A/t0 and 1 more)',
      '  • lost entry  (raft/A/t1)',
      '    n1 lost "a. b" at 1.5 ms.',
      '    npx lockstep replay .lockstep/failures/raft-A-t1-1.json',
    ]);
  });

  test('is left out if the report explains the only cause, and otherwise has a command for it', () => {
    expect(listed({}, {})).toEqual([]);
    const { io, said } = quietIo(80);
    showCauses(io, [written(failing('raft/A/one', '1', 5))], false);
    expect(said.at(-1)).toContain('replay .lockstep/failures/raft-A-one-1.json');
  });

  test('keeps different exceptions apart', () => {
    const threw = (message: string): object => ({ kind: 'crash', property: 'uncaught exception', message });
    const lines = listed(
      threw('n1 threw TypeError'),
      threw('n2 threw TypeError'),
      threw('n1 threw RangeError'),
    );
    expect(lines.slice(1, 3).map((line) => line.slice(line.lastIndexOf('(')))).toEqual([
      '(raft/A/t0 and 1 more)',
      '(raft/A/t2)',
    ]);
  });

  test('groups exceptions by their phrase, however it was worded', () => {
    const threw = (message: string, error: string): object => {
      const phrase = { id: 'world/no crash/running', values: { node: 'n1', error } };
      return { kind: 'crash', property: 'no crash', message, phrase };
    };
    const lines = listed(
      threw('n1 crashed: no entry 3', 'no entry 3'),
      threw('n1 has died: no entry 4', 'no entry 4'),
      threw('n1 crashed: no leader', 'no leader'),
    );
    expect(lines.slice(1, 3).map((line) => line.slice(line.lastIndexOf('(')))).toEqual([
      '(raft/A/t0 and 1 more)',
      '(raft/A/t2)',
    ]);
  });

  test.each([4, 60])(
    'fits ten causes with %i clauses each, and gives each sentence its command',
    (clauses) => {
      const message = `It began, ${'it waited for a leader, '.repeat(clauses)}and ended.`;
      const lines = listed(...Array.from({ length: 10 }, (_, i) => ({ property: `rule ${i}`, message })));
      const having = (text: string): number => lines.filter((line) => line.includes(text)).length;
      expect(lines.length).toBeLessThanOrEqual(17);
      expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
      expect(having('•')).toBe(10);
      expect(having('replay')).toBe(having('It began'));
    },
  );
});

describe('the table', () => {
  function rowsOf(results: readonly TestReport[], isFolded: boolean): string[] {
    const { io, said } = quietIo(80);
    showSuite(io, LAB, results, [], { isFolded });
    return said.slice(1).map((row) => row.replace(/ +/g, ' ').trim());
  }

  test('says right below a failed test why it has all its points', () => {
    const kept = resultOf('raft/A/one', 'fail', { earned: 1, note: 'Why.' });
    expect(rowsOf([kept, resultOf('raft/A/two', 'fail')], false).slice(1)).toEqual([
      '✗ raft/A/one 0 of 0 1 of 1',
      'Why.',
      '✗ raft/A/two 0 of 0 0 of 1',
    ]);
  });

  test('never rounds a loss up to full points', () => {
    expect(rowsOf([resultOf('raft/A/one', 'fail', { earned: 0.998 })], false).at(-1)).toContain('0.99 of 1');
  });

  test('has no rows for tests that were not run', () => {
    const rows = rowsOf([resultOf('raft/A/one', 'pass'), resultOf('raft/B/three', 'not-run')], false);
    expect(rows).toEqual(['Part A:', '✓ raft/A/one 0 of 0 1 of 1']);
  });

  test('shows the finished runs of a test that was interrupted', () => {
    const run = { ...failing('', '1', 5), verdict: { status: 'pass' as const }, void: false };
    const runs = [{ ...run, reached: [], counters: {}, bounds: [] }];
    expect(rowsOf([resultOf('raft/A/one', 'not-run', { runs, passed: 1, points: 0 })], true)).toEqual([
      'Part A:',
      '? raft/A/one 1 of 1 not run to the end',
    ]);
  });

  test('folds a part that passes into one line, and the passes of another part too', () => {
    const results = [...PARTS.A, ...PARTS.B].map(({ id }) =>
      resultOf(id, id.endsWith('four') ? 'fail' : 'pass'),
    );
    expect(rowsOf(results, true)).toEqual([
      'Part A: 2 of 2 ✓ 2 tests passed',
      'Part B:',
      '✗ raft/B/four 0 of 0 0 of 1',
      '✓ 1 of 1 1 test passed',
    ]);
  });

  test('folds the tests of code that is not written yet', () => {
    const { verdict } = written(failing('', '1', 5, { notImplemented: true })).failure;
    const run = {
      seed: '1',
      verdict,
      void: false,
      traceHash: '',
      simulatedMs: 0,
      reached: [],
      counters: {},
      faults: {},
      bounds: [],
    };
    const results = PARTS.B.map(({ id }) => resultOf(id, 'fail', { runs: [run] }));
    expect(rowsOf(results, true)).toEqual([
      'Part B: 0 of 2 ✗ 2 tests not implemented',
      '',
      'not implemented: no',
    ]);
    expect(rowsOf(results.slice(0, 1), true).join()).toContain('raft/B/three');
  });

  test("folds a part that isn't begun into one line, unless the user has named its tests", () => {
    const phrase = { id: 'raft-explain/no disk', values: { firstTest: 'raft/B/three' } };
    const explanation = {
      kind: 'safety',
      property: 'missing behavior',
      message: 'No disk.',
      phrase,
      atMs: 1,
    };
    const row = failing('', '1', 5, { explanation });
    const { verdict } = written(row).failure;
    const run = { ...row, verdict, void: false, reached: [], counters: {}, bounds: [] };
    const results = PARTS.B.map(({ id }) => resultOf(id, 'fail', { runs: [run] }));
    const { io, said } = quietIo(80);
    showSuite(io, LAB, results, [], { isNamed: false });
    expect(said.slice(1).map((line) => line.replace(/ +/g, ' '))).toEqual([
      'Part B: 0 of 2 ✗ missing behavior',
      '',
      'missing behavior: No disk.',
    ]);
    expect(rowsOf(results, false)).toContain('✗ raft/B/four 0 of 1 0 of 1 missing behavior: No disk.');

    const own = { ...LAB, parts: [{ id: 'T', title: '', tests: PARTS.B }] };
    const ownResults = results.map((result) => ({ ...result, part: 'T' }));
    showSuite(io, own, ownResults, [], { isNamed: false });
    expect(said.join()).toContain('✗ raft/B/four');
  });

  test('names a situation that no run of a passing test reached, even if passes are folded', () => {
    const tests = PARTS.A.map((one) => ({ ...one, avoidable: ['x'] }));
    const run = {
      ...failing('', '1'),
      verdict: { status: 'pass' as const },
      void: false,
      counters: {},
      bounds: [],
    };
    const [missed, hit] = [
      { ...run, reached: [] },
      { ...run, reached: ['x'] },
    ];
    const results = [
      resultOf('raft/A/one', 'pass', { passed: 2, runs: [missed, missed] }),
      resultOf('raft/A/two', 'pass', { passed: 2, runs: [missed, hit] }),
    ];
    const { io, said } = quietIo(80);
    showSuite(io, { ...LAB, parts: [{ id: 'A', title: '', tests }] }, results, [], { isFolded: true });
    expect(said.slice(2).map((row) => row.replace(/ +/g, ' ').trim())).toEqual([
      '✓ raft/A/one 2 of 2 1 of 1 never reached "x"; this costs no points',
      '✓ 1 of 1 1 test passed',
    ]);
  });

  test('has each note once, and none about a test that passes', () => {
    const results = [
      resultOf('raft/A/one', 'pass', { note: 'Never reached.' }),
      ...PARTS.B.map(({ id }) => resultOf(id, 'fail', { note: 'Safe.' })),
    ];
    expect(rowsOf(results, false).slice(-2)).toEqual(['', 'raft/B/three, raft/B/four: Safe.']);
  });
});

test('the table names the property of the run that is described below it', () => {
  const id = 'raft/A/one';
  const shortest = failing(id, '2', 5, { property: 'mutual exclusion' });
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
  const { io, said } = quietIo();
  showSuite(io, LAB, [resultOf(id, 'fail', { runs })], [shortest]);
  expect(said.at(-1)).toMatch(/raft\/A\/one .* lock held twice$/);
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

  test.each([
    ['at tick (raft.ts:3:1)\nat boot (raft.ts:9:1)', '  no. at tick (raft.ts:3:1)'],
    ['s0: 1 × [busy loop]\n  at tick (raft.go:3)', '  no.'],
  ])('an early report quotes the first line of %j only if that names a place', (stack, line) => {
    expect(earlyReport(quietIo().io, failing('raft/A/one', '2', 5, { stack }))[1]).toBe(line);
  });

  test.each([
    [1100, 2000, ['✗ raft/A/one, seed 2: no progress', '  no.']],
    [900, 2000, []],
    [1100, 1999, []],
  ])('a recording that takes %i ms for %i events first prints %j', async (ms, events, expected) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const { io, said } = quietIo();
    await whileRecording({ ...io, err: (text) => io.out(text) }, 'recording', async (onVerdict) => {
      onVerdict(failing('raft/A/one', '2', events));
      await vi.advanceTimersByTimeAsync(ms);
      io.out('recorded');
    });
    vi.runAllTimers();
    expect(said).toEqual([...expected, 'recorded']);
  });

  test('a step names a known failure once, while it looks for a shorter one and then records it', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const { io: quiet, said } = quietIo();
    const io = { ...quiet, err: (text: string) => quiet.out(text) };
    const row = { ...failing('raft/A/one', '2', 5000), wallMs: 0 };
    const loaded = { lab: LAB, bundle: { name: 'work' }, source: {} };
    const rest = { tests: [], seeds: ['1', '2'], requests: [], own: { requests: [] } };
    const suite = { lab: LAB, loaded, options: { step: '1' }, ...rest } as unknown as SuiteRun;
    const takeLong = async (what: string) => (await vi.advanceTimersByTimeAsync(1100), io.out(what));
    const awaitRuns: AwaitRuns = async ({ onRow, onFirstFailure }) => {
      onRow(row);
      await takeLong('chosen');
      await onFirstFailure?.(row);
      return { rows: [], defects: [] };
    };
    await runSuite(io, suite, awaitRuns, new AbortController().signal, (chosen) =>
      whileRecording(io, 'recording', (onVerdict) => (onVerdict(chosen), takeLong('recorded'))),
    );
    expect(said.slice(1)).toEqual(['✗ raft/A/one, seed 2: no progress', '  no.', 'chosen', 'recorded']);
  });

  test("a failure is reported early, unless the code isn't written yet", () => {
    const { io } = quietIo();
    expect(earlyReport(io, failing('raft/A/one', '2', 5), 'the command')).toEqual([
      '✗ raft/A/one, seed 2: no progress',
      '  no.',
      '  the command',
    ]);
    expect(earlyReport(io, failing('raft/A/one', '2', 5, { notImplemented: true }))).toEqual([]);
  });
});
