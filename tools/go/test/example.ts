import {
  discoverLabs,
  readSubmission,
  runJob,
  type BuildOutcome,
  type Row,
} from '@lockstep/test-harness/runner';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect } from 'vitest';
import { go } from '../src/index.ts';

/** The folder of this package. */
export const PACKAGE = join(import.meta.dirname, '..');
/** True if Go is installed. */
export const hasGo = spawnSync('go', ['version']).status === 0;

/** Replaces the first occurrence of a piece of the example's Raft. */
export type Edit = readonly [from: string, to: string];

/** Returns the text of the example's Raft with some edits, and all of its sources. */
async function planted(
  edits: readonly Edit[],
): Promise<{ text: string; sources: Parameters<typeof go.build>[0] }> {
  const read = await readSubmission({ name: 'example', path: join(PACKAGE, 'example') }, { isOwn: true });
  if (!read.ok) throw new Error(read.message);
  let text = read.sources.files.get('raft1/raft.go') ?? '';
  for (const [from, to] of edits) {
    expect(text).toContain(from);
    text = text.replace(from, () => to);
  }
  return {
    text,
    sources: { ...read.sources, files: new Map([...read.sources.files, ['raft1/raft.go', text]]) },
  };
}

/** Builds the example's Raft with some edits. */
export async function built(...edits: readonly Edit[]): Promise<BuildOutcome> {
  return go.build((await planted(edits)).sources, { id: 'raft' });
}

/** Returns the place of a piece of text in the edited Raft, as a stack trace shows it. */
export async function placeOf(piece: string, ...edits: readonly Edit[]): Promise<string> {
  const { text } = await planted(edits);
  return `(raft1/raft.go:${text.slice(0, text.indexOf(piece)).split('\n').length})`;
}

/** Runs tests on the example's Raft with some edits. A test is an id without `raft/`, and may be followed by a seed. */
export async function rowsOf(tests: readonly string[], ...edits: readonly Edit[]): Promise<readonly Row[]> {
  const [[lab], outcome] = [await discoverLabs('raft'), await built(...edits)];
  if (lab === undefined || !outcome.ok) throw new Error(JSON.stringify(outcome));
  const dialect = { id: 'go', edition: '2025', compiler: '' } as const;
  const runs = tests
    .map((test) => test.split(' '))
    .map(([test, seed = '1']) => ({ test: `raft/${test}`, seed }));
  const job = { lab: { ...lab, dialect }, implementation: outcome.bundle, layers: {}, runs };
  const { rows, internalError } = await runJob(job, () => undefined);
  expect(internalError).toBeUndefined();
  return rows;
}
