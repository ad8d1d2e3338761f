import { msg, type Text } from '@lockstep/sentences';
import { UsageError } from '../../terminal/exit.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { defaultJobs } from '../../terminal/options.ts';
import { RANDOM } from '../../terminal/seed-option.ts';
import type { TestRequest } from './prepare.ts';
import { chooseSeeds, type SeedOptions } from './seeds.ts';

/** The flags of `lockstep test`, as they were parsed. */
export type TestFlags = Partial<TestRequest> & SeedOptions;

const FOR_FIXED_SEEDS = ['seed', 'seeds', 'json', 'junit', 'logs', 'reached'];

/** True if only new seeds are tried. */
export function isSearchOnly({ minutes = 0, watch }: TestFlags): boolean {
  return minutes > 0 && watch !== true;
}

/** Checks the flags, and fills in their defaults. */
export function requestOf(
  io: Io,
  flags: TestFlags,
  isTyped = (_flag: string): boolean => false,
): TestRequest {
  const other = FOR_FIXED_SEEDS.find(isTyped);
  if (isSearchOnly(flags) && other !== undefined)
    throw new UsageError(
      msg`--minutes picks its own seeds and gives no points, so you can't combine it with --${other}.`,
    );
  if (flags.failOnRace === true && flags.race === false)
    throw new UsageError("You can't combine --fail-on-race with --no-race.");
  const choice = (['part', 'test', 'run'] as const).find((name) => flags[name] !== undefined);
  if (flags.advance === true && choice !== undefined)
    throw new UsageError(msg`--advance chooses the tests, so you can't combine it with --${choice}.`);
  const { jobs = defaultJobs(), bail = false, watch = false, seeds, firstSeed } = flags;
  const namesSeeds = ![seeds, firstSeed].includes(RANDOM) && ['seed', 'seeds', 'firstSeed'].some(isTyped);
  const announce = (sentence: Text): void => io.err(localize(io, sentence));
  return { ...flags, jobs, bail, watch, namesSeeds, range: chooseSeeds(flags), announce, io };
}
