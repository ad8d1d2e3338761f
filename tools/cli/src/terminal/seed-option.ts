import { parseCount } from './options.ts';

/** The option value that asks for new random seeds each time. */
export const RANDOM = 'random';

/** How many seeds each test runs with by default. */
export const DEFAULT_SEEDS = 5;

/** Parses a count, or `random`. */
export function parseCountOrRandom(text: string): number | typeof RANDOM {
  return text === RANDOM ? RANDOM : parseCount(text);
}

/** How long we suggest trying new seeds, and how long `--watch` does. */
export const SEARCH_MINUTES = 5;

/** Returns the option to suggest after a search of so many minutes. */
export function longerThan(minutes = 0): string {
  return `--minutes ${Math.max(SEARCH_MINUTES, Math.ceil(4 * minutes))}`;
}
