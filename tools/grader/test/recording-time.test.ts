import { MAX_RECORDING_MS } from '@lockstep/runs';
import type { Job } from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';
import { makeLab, makeRow, makeTest, rowOf, ScriptedEngine, ToyClass, type How } from './helpers.ts';

const LAB = makeLab(Array.from({ length: 20 }, (_, i) => makeTest(`toy/A/test-${i}`, 1)));
const script = ({ test: id }: { readonly test: string }): 'pass' | 'fail' =>
  id.endsWith('0') ? 'pass' : 'fail';

/** Each job of ordinary runs takes `runsMs`. Each recording computes until its event's limit stops it. */
function slowToRecord(runsMs: number): { engine: ScriptedEngine; recordings: Job[] } {
  const engine = new ScriptedEngine([LAB], script);
  const { runJob } = engine;
  const recordings: Job[] = [];
  engine.runJob = async (job, onRow, options) => {
    if (job.record !== true) return { ...(await runJob(job, onRow, options)), cpuMs: runsMs };
    recordings.push(job);
    const rows = job.runs.slice(0, 1).map(({ test: id, seed }) => makeRow(id, seed, 'hang'));
    for (const row of rows) onRow(row);
    return { rows, cpuMs: job.limits?.eventCpuMs ?? Infinity };
  };
  return { engine, recordings };
}

test.each([
  ['its own limit', 1000, MAX_RECORDING_MS.typeScript],
  ["the submission's limit", 3_590_000, 10_000],
  ['once, if the runs have used all the time', 3_600_000, 0],
])('slow recordings stop at %s, and change no result or failure file', async (_, runsMs, expectedMs) => {
  const toy = new ToyClass('ann');
  const { engine, recordings } = slowToRecord(runsMs);
  const how: How = { labs: [LAB], config: { seeds: 1 } };
  const slow = await toy.grade({ ...how, engine });
  const quick = await toy.grade({ ...how, script, out: 'quick' });
  expect(recordings.reduce((sum, { limits }) => sum + (limits?.eventCpuMs ?? Infinity), 0)).toBe(expectedMs);
  expect(rowOf(slow, 'ann')).toEqual(rowOf(quick, 'ann'));
  expect(rowOf(slow, 'ann').labs[0]?.tests.filter(({ failure }) => failure?.artefact)).toHaveLength(18);
  const files = (out: string): unknown[] =>
    Object.entries(toy.contents(`${out}/failures`)).filter(([name]) => name.endsWith('.json'));
  expect(files('out')).toHaveLength(18);
  expect(files('out')).toEqual(files('quick'));
});

test('progress says when failures are being recorded, and the time counts for the slowest submission', async () => {
  const said: unknown[] = [];
  await new ToyClass('ann').grade({
    labs: [LAB],
    config: { seeds: 1 },
    engine: slowToRecord(1000).engine,
    progress: {
      planned: () => undefined,
      ran: () => undefined,
      busy: (name, activity) => said.push([name, activity]),
      finished: (_, spentMs) => said.push(spentMs),
    },
  });
  expect(said).toEqual([['ann', 'recording'], ['ann', undefined], 1000 + MAX_RECORDING_MS.typeScript]);
});
