/* Lockstep's own part in a compiled program. */
import { digestSources } from '@lockstep/test-harness/load';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readGuest } from '../source/workspace.ts';

const SOURCE = join(REPO_ROOT, 'tools', 'go', 'src');

let digest: string | undefined;

/** Returns the code that patches, compiles and packs a program. */
export function builderSources(): [path: string, text: string][] {
  const listed = ['build', '../glue'].flatMap((folder) =>
    readdirSync(join(SOURCE, folder)).map((name) => `${folder}/${name}`),
  );
  return [...listed, 'races/build.ts', 'run/program.ts', 'run/protocol.ts'].map((path) => [
    `_builder/${path}`,
    readFileSync(join(SOURCE, path), 'utf8'),
  ]);
}

/** Identifies the builder and the guest. The host can run only the programs that were built with this digest. */
export function builderDigest(): string {
  return (digest ??= digestSources([...readGuest(), ...builderSources()]));
}
