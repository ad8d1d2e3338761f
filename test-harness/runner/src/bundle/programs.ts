import { isOwnTest } from '@lockstep/simulator/suite';
import { existsSync, readFileSync } from 'node:fs';
import { isAbsolute, join, relative, sep } from 'node:path';
import { isBelow, type Program } from './program-cache.ts';
import type { LabInfo } from '../lab-info.ts';
import { REPO_ROOT } from '../repo.ts';

/** The program that bundles submissions; see build-child.ts. */
export const BUILD_PROGRAM: Program = {
  name: 'build',
  source: `import './test-harness/runner/src/bundle/build-child.ts';`,
};

/** A lab's id and folder. */
export type LabLocation = Pick<LabInfo, 'id' | 'folder'>;

/**
 * The run child for one lab. It hardens the process first, then loads the simulator, the lab and any extra suites.
 *
 * @param suites absolute paths.
 * @param language the id of the language that the lab is adapted to, unless that is TypeScript.
 */
export function labProgram(
  labId: string,
  labFolder: string,
  suites: readonly string[],
  language?: string,
): Program {
  return program([{ id: labId, folder: labFolder }], suites, language);
}

/** One run child for several labs, so that it's already warm for the second lab. */
export function labsProgram(labs: readonly LabLocation[]): Program {
  return program(labs, []);
}

function program(labs: readonly LabLocation[], suites: readonly string[], language?: string): Program {
  const names = labs.map((_, index) => `lab${index}`);
  const further = suites.map(importOf);
  const exported = further.map(({ parts }) => parts).join(', ');
  const lines = [
    `import './test-harness/runner/src/compartment/lockdown.ts';`,
    // An adapter must load before the child drops its privileges.
    ...(language === undefined
      ? []
      : [`import { adapt } from './tools/${language}/src/labs/${labs[0]?.id}/adapt.ts';`]),
    `import { serve } from './test-harness/runner/src/child/child.ts';`,
    ...labs.map(({ folder }, index) => `import ${names[index] ?? ''} from ${quote(join(folder, 'lab.ts'))};`),
    ...further.map(({ line }) => line),
    `serve([${language === undefined ? names.join(', ') : 'adapt(lab0)'}], [${exported}]);`,
  ];
  const hasUsersTests = suites.some((path) => !isBelow(join(REPO_ROOT, 'labs'), path));
  return {
    name: `run-${labs.map(({ id }) => id).join('-')}`,
    source: lines.join('\n'),
    ...(hasUsersTests ? { hasSourceMap: true } : {}),
  };
}

/** Matches a file that declares its tests with a lab's `test`. It needs no default export. */
const DECLARES_TESTS = /['"]@lockstep\/lab-[\w-]+\/test['"]|\btestsOf\b/;

/** Returns the line that imports a suite file, and the expression for the parts that it exports. */
function importOf(path: string, index: number): { line: string; parts: string } {
  const name = `suite${index}`;
  // In a CommonJS project, the bundler gives a file without exports an empty object as its default.
  const given = `(${name}.default ?? {})`;
  const optional = `${given}.constructor === Object && Object.keys(${given}).length === 0 ? [] : ${given}`;
  return isOwnTest(path) || (existsSync(path) && DECLARES_TESTS.test(readFileSync(path, 'utf8')))
    ? { line: `import * as ${name} from ${quote(path)};`, parts: optional }
    : { line: `import ${name} from ${quote(path)};`, parts: name };
}

/** Quotes a path for an import. Paths inside the repository are relative, so every copy gets the same source. */
function quote(path: string): string {
  const way = relative(REPO_ROOT, path);
  const isOutside = way.startsWith('..') || isAbsolute(way);
  return JSON.stringify(isOutside ? path : `./${way.split(sep).join('/')}`);
}
