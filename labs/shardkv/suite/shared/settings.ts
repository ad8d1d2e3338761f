import { keyOf, ONE_OF_EACH } from '../../src/keys.ts';

/** Runs only the controller. Groups are just names. */
export const ALONE = { groups: 0 };

/** The keys that hold large values in the tests of deletion. */
export const LARGE_KEYS: readonly string[] = ONE_OF_EACH;
/** The size of a value that stands out on a disk, in bytes. */
export const LARGE = 600;

/** A few keys for transactions, which belong to different groups. */
export const FEW: readonly string[] = [0, 1, 2, 3].map((shard) => keyOf(shard));

/** The time limit of a script with many long waits. It exceeds their sum, so only the waits' own limits matter. */
export const PATIENT_MS = 900_000;
