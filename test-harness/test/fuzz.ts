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
      fc.property(inputs, async (input) => void (await checkOne(input))),
      { seed, numRuns: runs },
    );
  const run = (): Promise<void> =>
    progressFile === undefined ? sample(FIRST_SEED, check) : search(progressFile);
  // oxlint-disable-next-line vitest/valid-title -- The caller gives the title.
  test(title, progressFile === undefined ? {} : { timeout: 0 }, run);

  async function search(file: string): Promise<void> {
    const end = performance.now() + (Number(minutes) * 60_000) / properties;
    let seed = FIRST_SEED;
    do {
      await sample(seed, underCaps(check, file, seed));
      seed += 1;
    } while (performance.now() < end);
    process.stdout.write(`${(seed - FIRST_SEED) * runs} inputs: ${title}\n`);
  }
}

/** Adds the caps to a check. If an input hangs or kills the process, `file` still has its seed. */
function underCaps<T>(check: (input: T) => void | Promise<void>, file: string, seed: number): typeof check {
  let reportedAt = -Infinity;
  let excess: string | undefined;
  return async (input) => {
    // Shrinking a slow input would take hours, so let every smaller one pass.
    if (excess !== undefined) return;
    if (performance.now() - reportedAt > 1000) {
      writeFileSync(file, JSON.stringify({ seed, pid: process.pid }));
      reportedAt = performance.now();
    }
    const before = process.cpuUsage();
    await check(input);
    const { user, system } = process.cpuUsage(before);
    const [cpuMs, memoryMib] = [(user + system) / 1000, process.memoryUsage.rss() / 2 ** 20];
    if (cpuMs <= MAX_CPU_MS && memoryMib <= MAX_MEMORY_MIB) return;
    excess = `This input took ${Math.round(cpuMs)} ms of CPU time, and the process has ${Math.round(memoryMib)} MiB.`;
    throw new Error(excess);
  };
}
