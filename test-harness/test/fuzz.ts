import * as fc from 'fast-check';
import { writeFileSync } from 'node:fs';
import { test } from 'vitest';

/** `npm run fuzz` sets these. Without them, each property gets a quick sample with a fixed seed. */
const { LOCKSTEP_FUZZ_MINUTES: minutes, LOCKSTEP_FUZZ_PROGRESS: progressFile } = process.env;
const FIRST_SEED = Number(process.env['LOCKSTEP_SEED'] || process.env['LOCKSTEP_FIRST_SEED'] || 1);

/** The CPU time that one input may take in a long run. */
const MAX_CPU_MS = 5000;
/** The memory that the process may take in a long run. This counts buffers, which the heap's cap doesn't. */
const MAX_MEMORY_MIB = 1536;

/** A long run has one file, whose properties share the minutes. */
let properties = 0;

/**
 * Defines a test that checks drawn inputs. `npm run fuzz` finds it if the file's name is `NAME.fuzz.test.ts`.
 *
 * @param runs how many inputs a seed draws.
 */
export function fuzz<T>(
  title: string,
  inputs: fc.Arbitrary<T>,
  check: (input: T) => void | Promise<void>,
  runs = 100,
): void {
  properties += 1;
  const sample = (seed: number, checkOne: typeof check): Promise<void> =>
    fc.assert(
      fc.asyncProperty(inputs, async (input) => void (await checkOne(input))),
      { seed, numRuns: runs },
    );
  if (minutes === undefined || progressFile === undefined)
    return test(title, () => sample(FIRST_SEED, check));

  test(title, { timeout: 0 }, async () => {
    const end = performance.now() + (Number(minutes) * 60_000) / properties;
    let seed = FIRST_SEED;
    do {
      let reportedAt = -Infinity;
      await sample(seed, (input) => {
        if (performance.now() - reportedAt > 1000) {
          // If an input hangs or kills the process, the file still has its seed.
          writeFileSync(progressFile, JSON.stringify({ seed, pid: process.pid }));
          reportedAt = performance.now();
        }
        return withinCaps(() => check(input));
      });
      seed += 1;
    } while (performance.now() < end);
    process.stdout.write(`${(seed - FIRST_SEED) * runs} inputs: ${title}\n`);
  });
}

async function withinCaps(work: () => void | Promise<void>): Promise<void> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  const cpuMs = Math.round((user + system) / 1000);
  if (cpuMs > MAX_CPU_MS) throw new Error(`This input took ${cpuMs} ms of CPU time.`);
  const memoryMib = Math.round(process.memoryUsage.rss() / 2 ** 20);
  if (memoryMib > MAX_MEMORY_MIB) throw new Error(`The process took ${memoryMib} MiB after this input.`);
}
