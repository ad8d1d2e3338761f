import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundleOwnSources } from '../../src/bundle/bundle.ts';
import { readSubmission, runJob } from '../../src/index.ts';
import type { BuildOutcome, Bundle, Job, LabInfo, Row } from '../../src/index.ts';
import { labIn } from '../../src/run/labs.ts';
import { withIdleChild } from './kept-children.ts';

export const FIXTURES = join(dirname(fileURLToPath(import.meta.url)), '../fixtures');

/** A lab that lets an implementation do anything. */
export function echoLab(): Promise<LabInfo> {
  return labIn(join(FIXTURES, 'echo'));
}

/** Creates a new folder with these files. */
export function folderOf(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-'));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

/** Reads and bundles a submission for the echo lab in this process. Pass either one file's text or several files. */
export async function build(code: string | Readonly<Record<string, string>>): Promise<BuildOutcome> {
  const path = folderOf(typeof code === 'string' ? { 'echo.ts': code } : code);
  const read = await readSubmission({ name: 'echo', path }, { isOwn: true });
  return read.ok ? bundleOwnSources(read.sources, 'echo.ts', { name: 'echo', debug: false }) : read;
}

/** Bundles code in this process, and fails the test if it can't be bundled. */
export async function bundle(code: string | Readonly<Record<string, string>>): Promise<Bundle> {
  const files = new Map(Object.entries(typeof code === 'string' ? { 'echo.ts': code } : code));
  const sources = { name: 'echo', root: '/', files, unread: new Map<string, string>() };
  const outcome = await bundleOwnSources(sources, 'echo.ts', {
    name: 'echo',
    debug: false,
    keepsSources: true,
  });
  if (!outcome.ok) throw new Error(String(outcome.message));
  return outcome.bundle;
}

/** Creates a job for the echo lab. By default, it records `echo/A/boot` with seed 1. */
export async function jobFor(
  code: string | Readonly<Record<string, string>>,
  more: Partial<Job> = {},
): Promise<Job> {
  return {
    lab: await echoLab(),
    implementation: await bundle(code),
    layers: {},
    runs: [{ test: 'echo/A/boot', seed: '1' }],
    record: true,
    ...more,
  };
}

/** Runs a job with a single run, possibly in a reused child, and returns its row. */
export async function runOne(
  code: string | Readonly<Record<string, string>>,
  more: Partial<Job> = {},
): Promise<Row> {
  const job = await jobFor(code, more);
  const { rows, internalError } = await withIdleChild((keeper) => runJob(job, () => undefined, { keeper }));
  const [row] = rows;
  if (row === undefined) throw new Error(internalError ?? 'no row');
  return row;
}

/** The log lines of the submission's code on a node, in order. */
export function logsOf(row: Row, node = 'n1'): string[] {
  return (row.trace ?? [])
    .filter((event) => event.kind === 'log' && event.node === node)
    .map(({ text }) => text);
}

/** Runs the code at each node's boot, and returns what it logged during the first boot of `n1`. */
export async function logsOfBody(body: string): Promise<string[]> {
  const row = await runOne(`export default async function make(host: any) { ${body}\n return {}; }`, {
    runs: [{ test: 'echo/A/single', seed: '1' }],
  });
  if (row.verdict.status === 'fail') throw new Error(`${row.verdict.message}\n${row.verdict.stack ?? ''}`);
  return logsOf(row);
}
