/**
 * `npm test` has Nx run every check and every package's tests, or reuse cached results. The last line, `N passed, N
 * failed`, counts all tests including cached ones. A failed check counts as one failure.
 *
 *   npm test                      the checks and the quick tests; LOCKSTEP_CI=1 adds the tests of CI
 *   npm test -- boundaries types  only these steps
 *   npm run check                 everything but the tests
 *   npm run test:full             many seeds, the translations and each package's `test:full`, with verbose output
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { COUNTS_FOLDER } from '../../nx-plugin/src/executors/test/counts.ts';
import { addUp } from './add-up.ts';
import { ROOT } from './files.ts';
import { missingPrograms } from './programs.ts';

/** The Nx targets for each step. */
const STEPS: Readonly<Record<string, readonly string[]>> = {
  boundaries: ['boundaries'],
  documents: ['documents'],
  format: ['format'],
  lint: ['lint'],
  types: ['typecheck'],
  tests: ['test'],
  tidy: ['documents', 'lint'],
};

function main(): number {
  const { values, positionals } = parseArgs({
    options: { full: { type: 'boolean', default: false }, static: { type: 'boolean', default: false } },
    allowPositionals: true,
  });
  const unknown = positionals.find((name) => !Object.hasOwn(STEPS, name));
  if (unknown !== undefined) {
    process.stdout.write(`There is no step "${unknown}": choose from ${Object.keys(STEPS).join(', ')}.\n`);
    return 2;
  }
  const all = Object.keys(STEPS).filter((name) => !values.static || name !== 'tests');
  const targets = new Set(
    (positionals.length === 0 ? all : positionals).flatMap((name) => STEPS[name] ?? []),
  );
  if (values.full) targets.add('translations').add('test:full');
  const missing = targets.has('test') ? missingPrograms().join(', ') : '';
  if (missing !== '' && process.env['LOCKSTEP_CI'] === '1') {
    process.stdout.write(`CI skips no tests, so install these programs: ${missing}.\n0 passed, 1 failed\n`);
    return 1;
  }
  const status = runNx([...targets], values.full);
  const { passed, failed } = addUp(read('.nx/cache/run.json'), status, (path) => read(path));
  if (missing !== '')
    process.stdout.write(`\nSkipped the tests that need these missing programs: ${missing}.\n`);
  process.stdout.write(`\n${passed} passed, ${failed} failed\n`);
  return failed > 0 || (passed === 0 && targets.has('test')) ? 1 : 0;
}

/** Runs the targets in all packages. Nx prints one line for each, and the full output of those that fail. */
function runNx(targets: readonly string[], isFull: boolean): number {
  // Delete old results, in case this run stops before it writes new ones.
  for (const path of ['.nx/cache/run.json', COUNTS_FOLDER])
    rmSync(join(ROOT, path), { recursive: true, force: true });
  const env = {
    // esbuild, tsc and the linter are written in Go. They run faster if they collect garbage less often.
    GOGC: '400',
    ...process.env,
    ...(isFull ? { LOCKSTEP_FULL: '1' } : {}),
  };
  const line = [
    'run-many',
    '--targets',
    targets.join(),
    ...(isFull ? ['--outputStyle', 'stream', '--skipNxCache'] : []),
  ];
  // Not node_modules/.bin/nx, which is a shell script on Windows.
  const nx = createRequire(import.meta.url).resolve('nx/bin/nx');
  return spawnSync(process.execPath, [nx, ...line], { cwd: ROOT, env, stdio: 'inherit' }).status ?? 1;
}

function read(path: string): string | undefined {
  const file = join(ROOT, path);
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}

process.exitCode = main();
