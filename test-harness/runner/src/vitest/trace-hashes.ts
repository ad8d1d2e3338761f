import { writeWhole } from '@lockstep/files';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildReference } from '../bundle/build.ts';
import { builtOrThrow, layerBundles } from '../bundle/reference-bundles.ts';
import type { LabInfo, TestInfo } from '../lab-info.ts';
import type { Row } from '../protocol/job.ts';
import { runJob } from '../run/run-job.ts';

/** The seed whose trace hashes are pinned. */
export const PINNED_SEED = '1';

/** The trace hash of each test on the reference, by test id. */
export type TraceHashes = ReadonlyMap<string, string>;

/** Lists every test that a failure file can name, whether or not it's graded today. */
export function everyTestOf(lab: LabInfo): TestInfo[] {
  const parts = [...(lab.firstSteps === undefined ? [] : [lab.firstSteps]), ...lab.parts];
  return [...parts.flatMap(({ tests }) => tests), ...lab.scenarios, ...(lab.searched ?? [])];
}

function tableOf(lab: LabInfo): string {
  return join(lab.folder, 'test', 'trace-hashes.tsv');
}

/** Reads a lab's table. A lab doesn't need to have one. */
export function readTraceHashes(lab: LabInfo): TraceHashes | undefined {
  if (!existsSync(tableOf(lab))) return undefined;
  const lines = readFileSync(tableOf(lab), 'utf8').trimEnd().split('\n');
  return new Map(lines.map((line) => line.split('\t')).map(([id = '', hash = '']) => [id, hash]));
}

/** Runs every test on the reference, and writes the lab's table. Returns the new table. */
export async function pinTraceHashes(labs: readonly LabInfo[], lab: LabInfo): Promise<TraceHashes> {
  const implementation = builtOrThrow(await buildReference(lab));
  const layers = await layerBundles(labs, lab);
  const ids = [...new Set(everyTestOf(lab).map(({ id }) => id))].toSorted();
  const runs = ids.map((test) => ({ test, seed: PINNED_SEED }));
  const { rows, internalError } = await runJob({ lab, implementation, layers, runs }, () => undefined);
  if (internalError !== undefined) throw new Error(internalError);
  const hashes = new Map(rows.map(({ test, traceHash }) => [test, traceHash]));
  writeWhole(tableOf(lab), ids.map((id) => `${id}\t${hashes.get(id)}\n`).join(''));
  return hashes;
}

/** Explains how a test's runs differ from the table. Returns `undefined` if they don't. */
export function changedHash(lab: LabInfo, pinned: TraceHashes, rows: readonly Row[]): string | undefined {
  const row = rows.find(({ seed }) => seed === PINNED_SEED);
  if (row === undefined || pinned.get(row.test) === row.traceHash) return undefined;
  const command = `npm run hashes -- ${lab.id}`;
  if (!pinned.has(row.test)) return `${row.test} has no pinned trace hash. Run \`${command}\`.`;
  return (
    `The trace hash of ${row.test} changed from ${pinned.get(row.test)} to ${row.traceHash}. ` +
    `If you meant to change the test, the reference or the simulator, run \`${command}\`.`
  );
}
