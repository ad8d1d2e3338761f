import { labProgram, SITE_PROGRAMS } from '@lockstep/site';
import type { LabInfo, Program } from '@lockstep/test-harness/runner';

const TRANSLATOR: Program = {
  name: 'site-translator',
  source: `export * from './tools/cli/src/language/translator.ts';`,
  isForBrowsers: true,
  options: { format: 'esm' },
};

/** Returns the programs that a site needs for these labs, keyed by file name. */
export function sitePrograms(labs: readonly LabInfo[]): Record<string, Program> {
  const workers = labs.map((lab) => [`lab-${lab.id}.js`, labProgram(lab)] as const);
  return { ...SITE_PROGRAMS, 'translate.js': TRANSLATOR, ...Object.fromEntries(workers) };
}
