import type { Files } from '@lockstep/handouts/files';
import { languageDeclarations, REPO_ROOT } from '@lockstep/test-harness/runner';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The compiler options that solutions and tests share. */
export const STRICT_OPTIONS = {
  target: 'esnext',
  types: [],
  module: 'preserve',
  moduleResolution: 'bundler',
  moduleDetection: 'force',
  allowImportingTsExtensions: true,
  resolveJsonModule: true,
  noEmit: true,
  strict: true,
  noUncheckedIndexedAccess: true,
  skipLibCheck: true,
} as const;

/**
 * Returns the compiler options for a submission. Both editors and the type check in `lockstep test` use them.
 *
 * @param api the folder with the {@link solutionTypes}, relative to the tsconfig.json. Include its globals.d.ts.
 */
export function submissionCompilerOptions(api: string): object {
  return {
    ...STRICT_OPTIONS,
    // The folder declares the whole language.
    noLib: true,
    paths: { '@lockstep/api': [`${api}/index.ts`], '@lockstep/api/globals': [`${api}/globals.d.ts`] },
  };
}

/** The sources of `@lockstep/api`. */
export function apiSources(): Files {
  const folder = join(REPO_ROOT, 'libs/api/src');
  const names = readdirSync(folder).filter((name) => name.endsWith('.ts'));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

/** Returns all types that a solution sees: the API's sources, and the declarations that its globals.d.ts refers to. */
export function solutionTypes(api: Files = apiSources()): Files {
  const declarations = languageDeclarations();
  const references = Object.keys(declarations).map((name) => `/// <reference path="./${name}" />\n`);
  return { ...api, ...declarations, 'globals.d.ts': references.join('') + api['globals.d.ts'] };
}
