/** Returns the arguments that the target gets from the words after `nx`. Throws if Nx would drop one. */
export function targetArguments(
  words: readonly string[],
  isDefined: (configuration: string) => boolean,
): Promise<string[]>;
