import { isText } from '@lockstep/sentences';
import type { Sources } from '@lockstep/test-harness/load';
import {
  discoverLabs,
  readSubmission,
  runJob,
  type BuildOutcome,
  type Job,
  type Row,
} from '@lockstep/test-harness/runner';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import assert from 'node:assert/strict';
import type { TestContext } from 'vitest';
import { go } from '../src/index.ts';

/** The folder of this package. */
export const PACKAGE = join(import.meta.dirname, '..');
/** True if Go is installed. */
export const hasGo = spawnSync('go', ['version']).status === 0;

/** Skips a test if Go is missing. In CI that is a failure, or Go could break without anyone noticing. */
export function needGo(context: TestContext): void {
  assert(hasGo || process.env['LOCKSTEP_CI'] !== '1', "Go isn't installed, and CI needs it");
  context.skip(!hasGo, "Go isn't installed");
}

/** Replaces the first occurrence of a piece of text. The file is the example's Raft, unless another one is named. */
export type Edit = readonly [from: string, to: string, file?: string];

const RAFT = 'raft1/raft.go';

/** Returns the example's sources after some edits. An edit of a file that doesn't exist creates it. */
export async function planted(edits: readonly Edit[]): Promise<Sources> {
  const read = await readSubmission({ name: 'example', path: join(PACKAGE, 'example') }, { isOwn: true });
  if (!read.ok) throw new Error(String(read.message));
  const files = new Map(read.sources.files);
  for (const [from, to, file = RAFT] of edits) {
    const text = files.get(file) ?? '';
    assert(text.includes(from), `${file} doesn't have ${from}`);
    files.set(
      file,
      text.replace(from, () => to),
    );
  }
  return { ...read.sources, files };
}

/** Builds the example's Raft with some edits. */
export async function built(...edits: readonly Edit[]): Promise<BuildOutcome> {
  return go.build(await planted(edits), { id: 'raft' });
}

/** Returns the place of a piece of text in the edited Raft, as a stack trace shows it. */
export async function placeOf(piece: string, ...edits: readonly Edit[]): Promise<string> {
  const text = (await planted(edits)).files.get(RAFT) ?? '';
  return `(${RAFT}:${text.slice(0, text.indexOf(piece)).split('\n').length})`;
}

/** Returns `pass` or the broken property for each run. */
export function outcomes(rows: readonly Row[]): string[] {
  return rows.map(({ verdict }) => (verdict.status === 'fail' ? verdict.property : verdict.status));
}

/** Runs tests of the Raft lab; see {@link rowsIn}. */
export function rowsOf(tests: readonly string[], ...edits: readonly Edit[]): Promise<readonly Row[]> {
  return rowsIn('raft', tests, edits);
}

/** Saves the time to compile a store that none of the tests uses. */
function onlyFor(lab: string, tests: readonly string[], sources: Sources): Sources {
  const used = tests.map((test) => (test.startsWith('A/') ? 'kvsrv' : 'kvraft'));
  const isKept = (path: string): boolean =>
    !path.startsWith('kv') || used.some((name) => path.startsWith(name));
  return lab === 'kv'
    ? { ...sources, files: new Map([...sources.files].filter(([path]) => isKept(path))) }
    : sources;
}

/** Builds the example with some edits, for a job with these tests. */
export async function codeFor(
  id: string,
  tests: readonly string[],
  edits: readonly Edit[],
  year?: string,
  env: readonly string[] = [],
): Promise<Omit<Job, 'runs'>> {
  const [lab, sources] = [
    (await discoverLabs(id)).find((one) => one.id === id),
    onlyFor(id, tests, await planted(edits)),
  ];
  const dialect = lab && go.recognize(lab, sources, year);
  assert(lab !== undefined && dialect !== undefined && !isText(dialect), JSON.stringify(dialect));
  const outcome = await go.build(sources, { id, dialect }, { env });
  if (!outcome.ok) throw new Error(String(outcome.message));
  return { lab: { ...lab, dialect }, implementation: outcome.bundle, layers: {} };
}

/** Runs tests on the example with some edits. A test is an id without its lab, and may be followed by a seed. */
export async function rowsIn(
  id: string,
  tests: readonly string[],
  edits: readonly Edit[],
  year?: string,
  options: Partial<Job> = {},
  env: readonly string[] = [],
): Promise<readonly Row[]> {
  const runs = tests
    .map((test) => test.split(' '))
    .map(([test, seed = '1']) => ({ test: `${id}/${test}`, seed }));
  const job = { ...(await codeFor(id, tests, edits, year, env)), runs, ...options };
  const { rows, internalError } = await runJob(job, () => undefined);
  assert.equal(internalError, undefined);
  return rows;
}
