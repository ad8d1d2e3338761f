import { cacheFolderHere } from '@lockstep/test-harness/programs';
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CachedProgram } from '../src/build/cached-program.ts';

let version = '';
const kept = (code: string, isForRaces = false, main = '// Raft'): CachedProgram =>
  new CachedProgram(
    new Map([
      ['main.go', main],
      ['solution/raft.go', code],
    ]),
    { version, minor: 26, root: '/go', moduleCache: '' },
    isForRaces,
  );
const ownFiles = (): string[] =>
  readdirSync(cacheFolderHere())
    .filter((name) => /^go-program-[^.]*$/.test(name))
    .map((name) => join(cacheFolderHere(), name))
    .filter((path) => readFileSync(path, 'utf8').endsWith(version));

beforeEach(() => {
  version = randomUUID();
  kept('old').write(version);
});
afterEach(() => ownFiles().forEach((path) => rmSync(path)));

describe('a kept program', () => {
  it('is used only for the same sources and the same kind of build', () => {
    expect([kept('old'), kept('new'), kept('old', true)].map((one) => one.read())).toEqual([
      version,
      undefined,
      undefined,
    ]);
  });

  it('is replaced by the next version of its lab, but not by another lab', () => {
    kept('new').write(version);
    kept('old', false, '// A store').write(version);
    expect([kept('old').read(), kept('new').read(), ownFiles().length]).toEqual([undefined, version, 2]);
  });

  it("shows that Go has compiled its library, until Go's own cache expires", () => {
    expect([kept('new', false, '// A store').hasLibrary, kept('old', true).hasLibrary]).toEqual([
      true,
      false,
    ]);
    for (const path of ownFiles()) utimesSync(path, 0, 0);
    expect(kept('new').hasLibrary).toBe(false);
  });
});
