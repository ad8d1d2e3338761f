/*
 * Fixing a bug in a reference changes the runs of all code on top of it. So a run of an earlier release is repeated
 * with the fix undone. We edit the bundle, because a students' edition has no sources.
 */
import type { Bundle, Row } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import type { Loaded } from '../running/implementation.ts';
import { RELEASES } from './releases.ts';

/** The releases up to 1.3.0. */
const BEFORE_FIXES = RELEASES.slice(0, 8);

const FIXES = [
  // Raft deleted all entries that a snapshot covers, including those that it had never stored.
  { now: 'Math.min(firstIndex, this.#storedLast + 1)', before: 'firstIndex' },
  // A clerk went on from the server that a hint had named.
  { now: '(this.#cursor);', before: '(this.#current);' },
  // MapReduce avoided a worker only for a fixed time. In 1.4.0, that reference still had the hash of 1.3.0.
  { now: 'ageMs >= this.#memoryMs', before: 'false' },
];

/** Makes the references among this code behave as they did up to 1.3.0. */
export function withFormerReferences(loaded: Loaded): Loaded {
  const layers = Object.entries(loaded.layers).map(([id, layer]) => [
    id,
    {
      ...layer,
      ...(layer.path === undefined && { bundle: former(layer.bundle, id) }),
      ...(layer.reference && { reference: former(layer.reference, id) }),
    },
  ]);
  const bundle = loaded.source.kind === 'reference' ? former(loaded.bundle, loaded.lab.id) : loaded.bundle;
  return { ...loaded, bundle, layers: Object.fromEntries(layers) as Loaded['layers'] };
}

/** True if a failure was recorded with those references. */
export function hadFormerReferences({ runIdentity, implementation, layers }: Failure): boolean {
  const marks = [runIdentity, implementation.hash, ...Object.values(layers).map(({ hash }) => hash)];
  return BEFORE_FIXES.flatMap((labs) => Object.values(labs)).some(
    ({ runs }) => runs !== undefined && (marks.includes(runs.identity) || marks.includes(runs.reference)),
  );
}

/** The released hash also marks a file that is made from such a run, as by shrinking. */
function former(bundle: Bundle, lab: string): Bundle {
  const js = FIXES.reduce((text, { now, before }) => text.replace(now, before), bundle.js);
  if (js === bundle.js) return bundle;
  return { ...bundle, js, hash: BEFORE_FIXES.at(-1)?.[lab]?.runs?.reference ?? bundle.hash };
}

/** A run that a released version stored. The current version may produce a different trace for it. */
export interface ReleasedRow extends Row {
  readonly isOfRelease: true;
}

/** True if a released version stored the run, so repeating it may give a different trace. */
export function isOfRelease(row: Row): row is ReleasedRow {
  return 'isOfRelease' in row;
}
