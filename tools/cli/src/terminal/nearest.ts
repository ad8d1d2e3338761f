import { eitherOf, msg, type Text } from '@lockstep/sentences';
import { distance as editDistance } from 'fastest-levenshtein';

/** Returns the names that are closest to `typed`, best first. May be empty. */
export function nearest(typed: string, names: readonly string[], count = 3): string[] {
  // With only two letters, every short name would be close.
  const limit = typed.length < 3 ? 0 : Math.max(2, Math.floor(typed.length / 3));
  return names
    .map((name) => ({ name, distance: distanceTo(typed.toLowerCase(), name.toLowerCase()) }))
    .filter(({ distance }) => distance <= limit)
    .sort((a, b) => a.distance - b.distance)
    .slice(0, count)
    .map(({ name }) => name);
}

/** Suggests similar names, or lists the available ones. Append the result to a message about an unknown name. */
export function suggest(typed: string, names: readonly string[]): Text {
  const near = nearest(typed, names);
  if (near.length > 0) return msg`Did you mean ${eitherOf(near)}?`;
  const shown = names.length > 6 ? [...names.slice(0, 6), '…'] : names;
  return names.length === 0 ? 'There are none.' : msg`Available: ${shown.join(', ')}.`;
}

/** The edit distance, except that a substring of the name counts as a perfect match. */
function distanceTo(typed: string, name: string): number {
  if (typed.length >= 3 && name.includes(typed)) return 0;
  const last = name.split('/').at(-1) ?? name;
  return Math.min(editDistance(typed, name), editDistance(typed.split('/').at(-1) ?? typed, last));
}
