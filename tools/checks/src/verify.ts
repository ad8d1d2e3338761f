/**
 * `npm test` has Nx run every check and every package's tests, or reuse cached results. It prints a line for each
 * step, and the output of a step that fails. The last line, `N passed, N failed`, counts all tests including cached
 * ones. A failed check counts as one failure. In CI and the gate, so does a file with skipped tests.
 */
import { COUNTS_FOLDER, PROGRESS_FILE } from '@lockstep/nx-plugin/executors/test/counts';
import { Command } from 'commander';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import nxPackage from 'nx/package.json' with { type: 'json' };
import { addUp } from './add-up.ts';
import { ROOT } from './files.ts';
import { emptyParts, packagesOf, PARTS, record, type Outcome } from './full-run.ts';
import { missingPrograms } from './programs.ts';

/** The root project's target for each static check. */
const CHECKS = {
  format: 'format',
  documents: 'documents',
  types: 'typecheck',
  lint: 'lint',
  boundaries: 'boundaries',
};
const STEPS = [...Object.keys(CHECKS), 'tests', 'tidy'];
/** The gate has a sample of the repeated work. The search asks for whole turns. */
const TURN = process.env['LOCKSTEP_TURN'] || 'gate';

const PROGRESS_EVERY_MS = 30_000;

const USAGE = `\
npm test                      the checks and the quick tests; LOCKSTEP_CI=1 adds the tests of CI
npm test -- STEPS             only these steps: ${STEPS.join(', ')}
npm run check                 everything but the tests
npm run test:full             the release gate: all tiers, the translations and each package's test:full
npm run test:full -- PARTS    only these parts: ${PARTS.join(', ')}
`;

const command = new Command()
  .argument('[names...]')
  .option('--full')
  .option('--static')
  .configureHelp({ formatHelp: () => USAGE })
  .showHelpAfterError()
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const values = { full: false, static: false, ...command.opts<{ full?: true; static?: true }>() };

async function main(): Promise<number> {
  const known = values.full ? PARTS : STEPS;
  const unknown = command.args.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    print(`There is no ${values.full ? 'part' : 'step'} "${unknown}": choose from ${known.join(', ')}.`);
    return 2;
  }
  const named = command.args.flatMap((name) => (name === 'tidy' ? ['documents', 'lint'] : name));
  const isChosen = (name: string): boolean => named.length === 0 || named.includes(name);
  const packages = packagesOf(values.full ? known.filter(isChosen) : PARTS);
  const hasTests = values.full ? packages !== undefined : isChosen('tests') && !values.static;
  const checks = Object.entries(values.full ? { ...CHECKS, translations: 'translations' } : CHECKS).filter(
    ([name]) => isChosen(values.full ? 'rest' : name),
  );
  const missing = hasTests ? missingPrograms().join(', ') : '';
  if (missing !== '' && process.env['LOCKSTEP_CI'] === '1') {
    print(`CI skips no tests, so install these programs: ${missing}.\n0 passed, 1 failed`);
    return 1;
  }
  if (missing !== '' && values.full)
    print(`The tests that need these missing programs will fail: ${missing}.`);
  // This is an input of the tests, so a cached run that skipped some is repeated once their program is installed.
  process.env['LOCKSTEP_MISSING'] = missing;
  // Delete old counts, in case this run stops before it writes new ones.
  for (const path of [COUNTS_FOLDER, PROGRESS_FILE])
    rmSync(join(ROOT, path), { recursive: true, force: true });
  // Tests often wait, so the checks run alongside them.
  const [others, tests] = await Promise.all([
    runChecks(checks, values.full && isChosen('searches')),
    hasTests ? runTests(packages) : undefined,
  ]);
  const { passed, failed, skipped, files } = addUp(
    join(ROOT, COUNTS_FOLDER),
    tests?.isOk,
    others.map(({ isOk }) => isOk),
  );
  const [parts, outcomes] = [values.full ? known.filter(isChosen) : [], [...files, ...others]];
  const empty = emptyParts(parts, outcomes).map((part) => `Nothing ran in the part ${part}.`);
  const records = values.full && TURN === 'gate' ? record(parts, outcomes) : [];
  for (const line of [...records, ...skipped, ...empty]) print(line);
  if (missing !== '') print(`These programs are missing: ${missing}.`);
  print(`${passed} passed, ${failed + empty.length} failed`);
  return failed + empty.length > 0 || passed === 0 ? 1 : 0;
}

/** Runs the checks one at a time, since two at once would slow the tests down. */
async function runChecks(
  checks: readonly (readonly [name: string, target: string])[],
  hasSearches: boolean,
): Promise<Outcome[]> {
  const results: Outcome[] = [];
  for (const [name, target] of checks) results.push(await step(name, 'run', `lockstep:${target}`));
  // Shrinking uses one core, so after the tests it would leave the others idle.
  if (hasSearches)
    results.push(await step('searches', 'run-many', '-t', 'test:full', '--outputStyle', 'stream'));
  return results;
}

function runTests(packages: readonly string[] = []): Promise<Outcome> {
  return step(
    'tests',
    'run-many',
    '-t',
    'test',
    ...packages,
    ...(values.full ? ['--outputStyle', 'stream', '--skipNxCache'] : []),
  );
}

/** Runs Nx, and prints the step's line. */
async function step(name: string, ...args: readonly string[]): Promise<Outcome> {
  const env = {
    // esbuild, tsc and the linter are written in Go. They run faster if they collect garbage less often.
    GOGC: '400',
    ...process.env,
    ...(values.full ? { LOCKSTEP_CI: '1', LOCKSTEP_FULL: '1', LOCKSTEP_TURN: TURN } : {}),
  };
  // Not node_modules/.bin/nx, which is a shell script on Windows.
  const nx = join(ROOT, 'node_modules/nx', nxPackage.bin.nx);
  const start = performance.now();
  const streams = args.includes('stream') ? 'inherit' : 'pipe';
  const child = spawn(process.execPath, [nx, ...args], {
    cwd: ROOT,
    env,
    stdio: ['ignore', streams, streams],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (text: string) => (output += text));
  const elapsed = (): number => Math.round((performance.now() - start) / 1000);
  const timer = setInterval(() => printProgress(name, elapsed()), PROGRESS_EVERY_MS);
  const [status] = await once(child, 'close');
  clearInterval(timer);
  const seconds = elapsed();
  if (status !== 0) print(output);
  print(`${status === 0 ? '✓' : '✗'} ${name.padEnd(12)} ${String(seconds).padStart(4)} s`);
  return { path: name, seconds, isOk: status === 0 };
}

/** If a run hangs, its last lines say where. */
function printProgress(name: string, seconds: number): void {
  const file = join(ROOT, PROGRESS_FILE);
  const details = name === 'tests' && existsSync(file) ? ` ${readFileSync(file, 'utf8')}` : '';
  print(`… ${name.padEnd(12)} ${String(seconds).padStart(4)} s, still running.${details}`);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

process.exitCode = await main();
