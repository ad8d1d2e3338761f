/* `npm run fuzz` gives each `NAME.fuzz.test.ts` new seeds for some minutes, under a cap on memory and time. */
import { writeWhole } from '@lockstep/files';
import { Command, InvalidArgumentError } from 'commander';
import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, rmSync, statSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { filesIn, ROOT } from './files.ts';

const ENDING = '.fuzz.test.ts';
const MAX_HEAP_MIB = 1024;
/** A fuzzer that starts no input for this long is stuck. */
const STUCK_MS = 120_000;
/** On a busy machine, vitest can take minutes to load the fuzzer. */
const START_MS = 600_000;

/** Runs one fuzzer, and returns whether it passed. */
async function runFuzzer(file: string, minutes: number, firstSeed: number): Promise<boolean> {
  const progress = join(ROOT, `dist/fuzz/${process.pid}.json`);
  const readProgress = (): { seed: number; pid?: number } => JSON.parse(readFileSync(progress, 'utf8'));
  writeWhole(progress, JSON.stringify({ seed: firstSeed }));
  const vitest = join(ROOT, 'node_modules/vitest/vitest.mjs');
  const child = spawn(process.execPath, [vitest, 'run', file, '--maxWorkers=1', '--bail=1'], {
    cwd: ROOT,
    stdio: ['ignore', 'inherit', 'inherit'],
    env: {
      ...process.env,
      NODE_OPTIONS: `--max-old-space-size=${MAX_HEAP_MIB}`,
      LOCKSTEP_SEED: String(firstSeed),
      LOCKSTEP_FUZZ_MINUTES: String(minutes),
      LOCKSTEP_FUZZ_PROGRESS: progress,
    },
  });
  const watchdog = setInterval(() => {
    const silentMs = Date.now() - statSync(progress).mtimeMs;
    if (silentMs < STUCK_MS) return;
    const { pid } = readProgress();
    if (pid === undefined && silentMs < START_MS) return;
    console.error(`The fuzzer has been stuck for ${Math.round(silentMs / 1000)} s.`);
    clearInterval(watchdog);
    // A worker in an endless loop would outlive vitest, but vitest ends when its worker dies.
    if (pid === undefined) child.kill('SIGKILL');
    else process.kill(pid, 'SIGKILL');
  }, 1000);
  const [status] = await once(child, 'exit');
  clearInterval(watchdog);
  const { seed } = readProgress();
  rmSync(progress);
  const again = `npm run fuzz -- ${basename(file, ENDING)} --first-seed ${seed} --minutes 0.01`;
  if (status !== 0) console.error(`To repeat it: ${again}`);
  return status === 0;
}

function positive(text: string): number {
  if (Number(text) > 0 && Number.isFinite(Number(text))) return Number(text);
  throw new InvalidArgumentError('It must be a number above 0.');
}

const fuzzers = new Map(
  filesIn(ROOT)
    .filter((path) => path.endsWith(ENDING))
    .map((path) => [basename(path, ENDING), relative(ROOT, path)]),
);
const names = [...fuzzers.keys()].join(', ');

const command: Command = new Command('npm run fuzz --')
  .description('Gives our parsers drawn inputs. Exits with 1 if one fails, hangs or runs out of memory.')
  .argument('[names...]', `${names} (default: all)`)
  .option('--minutes <n>', 'how long each fuzzer runs', positive, 1)
  .option('--first-seed <n>', 'where the seeds start (default: at random)', positive)
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const { minutes, firstSeed = randomInt(1e9) } = command.opts<{ minutes: number; firstSeed?: number }>();
const files = (command.args.length > 0 ? command.args : [...fuzzers.keys()]).map(
  (name) => fuzzers.get(name) ?? command.error(`There is no fuzzer "${name}": choose from ${names}.`),
);

let failed = 0;
for (const file of files) if (!(await runFuzzer(file, minutes, firstSeed))) failed += 1;
console.log(`${files.length - failed} passed, ${failed} failed`);
process.exitCode = failed > 0 ? 1 : 0;
