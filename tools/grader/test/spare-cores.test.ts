import type { Engine } from '@lockstep/runs';
import type { Job, Row } from '@lockstep/test-harness/runner';
import { setImmediate as tick } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { withSpareCores } from '../src/run/spare-cores.ts';
import { makeLab, makeRow, ScriptedEngine, type Outcome } from './helpers.ts';

const RUNS = Array.from({ length: 60 }, (_, i) => ({ test: 'toy/A/one', seed: String(i) }));
const JOB: Job = {
  lab: makeLab([]),
  implementation: { name: 'ann', hash: '', js: '', map: '' },
  layers: {},
  runs: RUNS,
};

interface Ran {
  readonly rows: readonly Row[];
  /** How many runs the job made itself. */
  readonly own: number;
  readonly mostAtOnce: number;
}

/** Runs a job on an engine that makes one run per tick, and skips all runs after a hang. */
async function run(
  spare: number,
  outcomes: Record<string, Outcome> = {},
  job = JOB,
  wallMs = 500,
): Promise<Ran> {
  let [own, atOnce, mostAtOnce] = [0, 0, 0];
  const runJob: Engine['runJob'] = async ({ runs }, onRow, { signal }) => {
    const rows: Row[] = [];
    mostAtOnce = Math.max(mostAtOnce, ++atOnce);
    for (const { test: id, seed } of runs) {
      await tick();
      if (signal?.aborted === true) break;
      if (runs === job.runs) own++;
      const outcome = rows.some(({ traceHash }) => traceHash === '') ? 'charged' : (outcomes[seed] ?? 'pass');
      if (outcome === 'test-throws') continue;
      const row = { ...makeRow(id, seed, outcome), wallMs };
      rows.push(row);
      onRow(row);
    }
    atOnce--;
    return { rows };
  };
  const engine = withSpareCores(Object.assign(new ScriptedEngine([], () => 'pass'), { runJob }), () => spare);
  const reported: Row[] = [];
  const { rows } = await engine.runJob(job, (row) => reported.push(row), {});
  expect(reported).toEqual(rows);
  expect(atOnce).toBe(0);
  return { rows, own, mostAtOnce };
}

describe('spare cores', () => {
  test.each([0, 1, 3])('take their share of a long job (%i of them)', async (spare) => {
    const { rows, own, mostAtOnce } = await run(spare);
    expect(rows.map(({ seed }) => seed)).toEqual(RUNS.map(({ seed }) => seed));
    expect(mostAtOnce).toBe(1 + spare);
    expect(own).toBeLessThanOrEqual(RUNS.length / (1 + spare) + 4);
  });

  test.each(['fail', 'hang', 'test-throws'] as const)(
    'change no row, whichever run ends in "%s"',
    async (outcome) => {
      // The job and the helpers meet near the runs 15 and 30.
      for (const seed of ['0', '14', '15', '16', '17', '29', '30', '31', '32', '59']) {
        const { rows } = await run(0, { [seed]: outcome });
        for (const spare of [1, 3]) expect((await run(spare, { [seed]: outcome })).rows).toEqual(rows);
      }
    },
  );

  test('leave a short job alone', async () => {
    expect((await run(1, {}, JOB, 1)).mostAtOnce).toBe(1);
  });

  test.each<Partial<Job>>([
    { untilFailure: true },
    { record: true },
    { earlier: [makeRow('toy/A/one', 'x', 'hang')] },
  ])('leave a job with %o alone', async (more) => {
    expect((await run(1, {}, { ...JOB, ...more })).mostAtOnce).toBe(1);
  });
});
