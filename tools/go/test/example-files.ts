import type { Sources } from '@lockstep/test-harness/load';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';

const read = (path: string): string => readFileSync(join(import.meta.dirname, '../example', path), 'utf8');

/** Returns the example's Raft as files, after replacing pieces of its text. */
export function exampleFiles(edits: Readonly<Record<string, string>> = {}): Record<string, string> {
  let raft = read('raft1/raft.go');
  for (const [from, to] of Object.entries(edits)) {
    expect(raft).toContain(from);
    raft = raft.replace(from, to);
  }
  return { 'go.mod': read('go.mod'), 'raft1/raft.go': raft };
}

/** Returns files as a submission. */
export function sourcesOf(files: Readonly<Record<string, string>>): Sources {
  return { name: 'example', root: '/example', files: new Map(Object.entries(files)), unread: new Map() };
}

/** This edit makes the first vote panic. */
export const PANICS = { 'own := r.termAt(r.last())': 'own := r.termAt(7)' };
