/** Returns the arguments that the target gets from the words after `nx`. Throws if they stand on both sides of `--`. */
export function targetArguments(words: readonly string[]): string[];

/** True if the arguments only choose tests and fixed seeds, so that the same code gives the same result again. */
export function isRepeatable(args: readonly string[]): boolean;

/** True if the words after `nx` may select several projects. */
export function runsMany(words: readonly string[]): boolean;
