/**
 * `npm test`: Nx runs every check and every package's tests, or replays what it knows. The last line counts the tests,
 * replayed ones too, and each failed check as one: `N passed, N failed`.
 *
 *   npm test                      everything
 *   npm test -- boundaries types  these steps alone
 *   npm run check                 everything but the tests
 *   npm run test:full             with the many seeds, and every package's own `test:full`; shows what it does
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { COUNTS_FOLDER } from '../../nx-plugin/src/executors/test/counts.ts';
import { addUp } from './add-up.ts';

const root = join(dirname(fileURLToPath(import.meta.url)), '../../..');

/** The targets that Nx runs for a step. */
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
  const status = runNx([...targets], values.full);
  const { passed, failed } = addUp(read('.nx/cache/run.json'), status, (path) => read(path));
  process.stdout.write(`\n${passed} passed, ${failed} failed\n`);
  return failed > 0 || (passed === 0 && targets.has('test')) ? 1 : 0;
}

/** Runs targets of all packages. Nx shows a line for each, and more of those that fail. */
function runNx(targets: readonly string[], isFull: boolean): number {
  // What an earlier run wrote says nothing about one that ends too early.
  for (const path of ['.nx/cache/run.json', COUNTS_FOLDER])
    rmSync(join(root, path), { recursive: true, force: true });
  const env = isFull ? { ...process.env, LOCKSTEP_FULL: '1' } : process.env;
  const line = [
    'run-many',
    '--targets',
    targets.join(),
    ...(isFull ? ['--outputStyle', 'stream', '--skipNxCache'] : []),
  ];
  const nx = join(root, 'node_modules/.bin/nx');
  return spawnSync(nx, line, { cwd: root, env, stdio: 'inherit' }).status ?? 1;
}

function read(path: string): string | undefined {
  const file = join(root, path);
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}

process.exitCode = main();
