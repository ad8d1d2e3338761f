/* Gives each boot the solution's files, in the folder where `go test` would run. */
import type { Lab, Observation } from '@lockstep/test-harness/suite';
import { posix } from 'node:path';
import { HOME } from '../files/descriptors.ts';
import type { FileSystem } from '../files/file-system.ts';
import { supplyTo, type Supply } from '../files/supply.ts';
import { raiseDoubt, type Doubt } from './doubts.ts';
import { say } from './words.ts';

/** The current run's files. A child executes one run at a time. */
let current: { readonly supply: Supply; readonly start: string } | undefined;

/**
 * Lets the programs of an adapted lab find their files.
 *
 * @param roleOf names the package that has MIT's version of a test, as a key of `Supply.starts`.
 */
export function withOwnFiles<Driver, Script, Seen extends Observation>(
  lab: Lab<Driver, Script, Seen>,
  roleOf: (test: string) => string | undefined = () => undefined,
): Lab<Driver, Script, Seen> {
  return {
    ...lab,
    parts: lab.parts.map((part) => ({
      ...part,
      tests: part.tests.map((test) => {
        const goPackage = roleOf(test.id);
        return goPackage === undefined ? test : { ...test, settings: { ...test.settings, goPackage } };
      }),
    })),
    judges(world) {
      current = undefined;
      return lab.judges(world);
    },
    boot(context) {
      const supply = context.exports['files'] as Supply | undefined;
      const start = supply?.starts[String(context.settings['goPackage'])] ?? supply?.starts['program'];
      if (supply !== undefined && start !== undefined) current ??= { supply, start };
      return lab.boot(context);
    },
  };
}

/** Returns the variables that tell a program where it starts and where its sources are, if it has their files. */
export function startVariables(): string[] {
  if (current === undefined) return [];
  const [compiled, supplied] = current.supply.sources;
  return [`PWD=${current.start}`, `LOCKSTEP_COMPILED=${compiled}`, `LOCKSTEP_SUPPLIED=${supplied}`];
}

/** Adds the solution's files to a new file system. `onMiss` hears of each file that only `go test` may find. */
export function addOwnFiles(files: FileSystem, onMiss: (doubt: Doubt) => void = raiseDoubt): void {
  const run = current;
  if (run === undefined) return;
  supplyTo(files, run.supply, (miss) => {
    const path = miss.path.startsWith(`${HOME}/`) ? posix.relative(run.start, miss.path) || '.' : miss.path;
    onMiss(() => (miss.matters() ? say(`file ${miss.limit}`, { path }) : undefined));
  });
}
