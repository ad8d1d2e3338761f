/** Returns the arguments that the target gets from the words after `nx`. Throws if they stand on both sides of `--`. */
export function targetArguments(words: readonly string[]): string[];
