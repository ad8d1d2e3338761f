import { posix } from 'node:path';
import { declarationsOf, importsOf, tokensOf } from './tokens.ts';

/** The years whose interfaces or testers differ in a way that matters to us. */
export type Edition = '2020' | '2021' | '2022' | '2023-2024' | '2025';

/** Go files by path. */
export type Files = ReadonlyMap<string, string>;

/** Where a Raft is among a submission's files, and which interface it has. */
export interface Solution {
  readonly folder: string;
  readonly edition: Edition;
  /** The folder of the `kvraft`, if that is to be built. */
  readonly store?: string;
}

/** Returns the files of the package in a folder, without its tests. */
export function filesIn(files: Files, folder: string): [path: string, text: string][] {
  return [...files].filter(
    ([path]) => posix.dirname(path) === folder && path.endsWith('.go') && !path.endsWith('_test.go'),
  );
}

/** Reports whether a file is the course's tester or Persister, which Lockstep replaces. */
export function isTesters(path: string, text: string): boolean {
  const name = posix.basename(path);
  if (name === 'persister.go') return /^type Persister struct/m.test(text);
  if (name === 'server.go') return /^type (?:rfsrv|rsmSrv) struct/m.test(text);
  return importsOf(tokensOf(text)).some(({ text: quoted }) => quoted === '"testing"');
}

/** Finds the Raft. Returns a sentence if there is none, or more than one. */
export function findSolution(files: Files): Solution | string {
  const folders = [...files]
    .filter(
      ([path, text]) =>
        !path.endsWith('_test.go') && /^package raft\b/m.test(text) && /^func Make\(/m.test(text),
    )
    .map(([path]) => posix.dirname(path));
  const usual = folders.filter((folder) => /^(?:raft1?|\.)$/.test(posix.basename(folder)));
  const [folder, ...others] = new Set(usual.length > 0 ? usual : folders);
  if (folder === undefined) return 'There are Go files, but no package raft with a function Make.';
  if (others.length > 0)
    return `There is more than one Raft in Go: ${[folder, ...others].join(', ')}. Keep only the right one.`;
  return { folder, edition: editionOf(filesIn(files, folder)) };
}

function editionOf(files: readonly (readonly [string, string])[]): Edition {
  const wordsOf = (wanted: boolean): string =>
    files
      .filter(([path, text]) => (isTesters(path, text) && !path.endsWith('persister.go')) === wanted)
      .flatMap(([, text]) => tokensOf(text).map((token) => token.text))
      .join(' ');
  const [own, tester] = [wordsOf(false), wordsOf(true)];
  if (/\/(?:raftapi|tester1)"/.test(own)) return '2025';
  const hasSnapshots = /\bSnapshotValid\b/.test(own) && / \) Snapshot \(/.test(own);
  if (!hasSnapshots || (tester !== '' && !/\bSnapshotValid\b/.test(tester))) return '2020';
  if (!/\bCondInstallSnapshot\b/.test(tester === '' ? own : tester)) return '2023-2024';
  // Without its tester, 2022 looks like 2021, whose rules are the more lenient.
  return /\bingestSnap\b/.test(tester) ? '2022' : '2021';
}

/** Returns the `go` line of the nearest go.mod. It decides, among other things, what a loop variable means. */
export function languageVersion(files: Files, { folder, edition }: Solution): number {
  for (let above = folder; ; above = posix.dirname(above)) {
    const manifest = files.get(posix.join(above, 'go.mod'));
    if (manifest !== undefined) return Number(/^go 1\.(\d+)/m.exec(manifest)?.[1] ?? 16);
    if (above === '.') return edition === '2025' ? 22 : 21;
  }
}

/**
 * Returns the constants, types and small functions of the tester's files that the solution uses, such as a `min` that
 * the student put there. Only declarations that need no import are kept.
 */
export function borrowedDeclarations(files: Files, folder: string): string[] {
  const all = [...files].filter(([path]) => posix.dirname(path) === folder && path.endsWith('.go'));
  const isDropped = ([path, text]: readonly [string, string]): boolean =>
    path.endsWith('_test.go') || isTesters(path, text);
  const used = new Set(
    all.flatMap((file) => (isDropped(file) ? [] : tokensOf(file[1]).map(({ text }) => text))),
  );
  return all.filter(isDropped).flatMap(([, source]) =>
    declarationsOf(tokensOf(source)).flatMap((tokens) => {
      const [first, name, last] = [tokens[0], tokens[1]?.text ?? '', tokens.at(-1)];
      if (first === undefined || last === undefined || !/^(?:const|func|type)$/.test(first.text)) return [];
      const text = source.slice(first.at, last.at + last.text.length);
      const isPlain = !tokens.some((token) => token.text === '.') && !/Persister|config/.test(text);
      return name !== '(' && used.has(name) && isPlain ? [text] : [];
    }),
  );
}
