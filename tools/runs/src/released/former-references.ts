/*
 * Fixing a bug in a reference changes the runs of all code on top of it. So a run of an earlier release is repeated
 * with the later fixes undone. We edit the bundle, because a students' edition has no sources.
 */
import type { Bundle, Row } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import type { Loaded } from '../running/implementation.ts';
import { CURRENT_RELEASE, RELEASES, type Release } from './releases.ts';

/** The number of 1.3.0, the last release before any fix. */
const BEFORE_FIXES = 8;

/** What a reference did before a fix, as a replacement in its bundle. */
interface FormerBehavior {
  /** The number of the last release that behaved this way. */
  readonly until: number;
  readonly now: string;
  readonly before: string;
}

/** Oldest first. */
const FORMER_BEHAVIORS: readonly FormerBehavior[] = [
  // Raft deleted all entries that a snapshot covers, including those that it had never stored.
  { until: 8, now: 'Math.min(firstIndex, this.#storedLast + 1)', before: 'firstIndex' },
  // A clerk went on from the server that a hint had named.
  { until: 8, now: '(this.#cursor);', before: '(this.#current);' },
  // MapReduce avoided a worker only for a fixed time.
  { until: 9, now: 'ageMs >= this.#memoryMs', before: 'false' },
];

/** Makes the references among this code behave as they did in a release. The default undoes all fixes. */
export function withFormerReferences(loaded: Loaded, release: number = BEFORE_FIXES): Loaded {
  const layers = Object.entries(loaded.layers).map(([id, layer]) => [
    id,
    {
      ...layer,
      ...(layer.path === undefined && { bundle: former(layer.bundle, layer.lab ?? id, release) }),
      ...(layer.reference && { reference: former(layer.reference, id, release) }),
    },
  ]);
  const isReference = loaded.source.kind === 'reference';
  const bundle = isReference ? former(loaded.bundle, loaded.lab.id, release) : loaded.bundle;
  return { ...loaded, bundle, layers: Object.fromEntries(layers) as Loaded['layers'] };
}

/** Returns each earlier behavior of this code once, newest first. Try them on a run whose release is unknown. */
export function formerVersionsOf(loaded: Loaded): Loaded[] {
  const releases = new Set(FORMER_BEHAVIORS.map(({ until }) => until).toReversed());
  const versions: Loaded[] = [];
  for (const release of releases) {
    const version = withFormerReferences(loaded, release);
    const newer = versions.at(-1) ?? loaded;
    if (!isSameCode(version, newer)) versions.push(version);
  }
  return versions;
}

function isSameCode(a: Loaded, b: Loaded): boolean {
  const texts = textsOf(b);
  return textsOf(a).every((js, i) => js === texts[i]);
}

function textsOf({ bundle, layers }: Loaded): (string | undefined)[] {
  const ofLayers = Object.values(layers).flatMap((layer) => [layer.bundle.js, layer.reference?.js]);
  return [bundle.js, ...ofLayers];
}

/** The parts of a failure that show which release recorded it. */
type Marked = Pick<Failure, 'runIdentity' | 'implementation' | 'layers'>;

/**
 * Returns the last release whose references fit a failure, or the current release if it shows no sign of another.
 *
 * @param now what this version would record for the same code.
 */
export function releaseOfReferences(failure: Marked, now: Marked): number {
  // A reference keeps its hash until it changes. So a new failure can have a released hash, which proves nothing.
  const current = marksOf(now);
  const outdated = marksOf(failure).filter((mark) => !current.includes(mark));
  // The oldest mark decides, because a newer release may have shrunk the failure.
  return Math.min(CURRENT_RELEASE, ...outdated.map(lastReleaseWith));
}

/** True if a failure was recorded with references that 1.3.0 or an earlier release had. */
export function hadFormerReferences(failure: Failure): boolean {
  const earliest = RELEASES.slice(0, BEFORE_FIXES);
  return marksOf(failure).some((mark) => earliest.some((release) => hasMark(release, mark)));
}

function marksOf({ runIdentity, implementation, layers }: Marked): string[] {
  const ofLayers = Object.values(layers).map(({ hash }) => hash);
  return [runIdentity, implementation.hash, ...ofLayers].filter((mark) => mark !== undefined);
}

function lastReleaseWith(mark: string): number {
  const index = RELEASES.findLastIndex((release) => hasMark(release, mark));
  return index === -1 ? CURRENT_RELEASE : index + 1;
}

function hasMark(release: Release, mark: string): boolean {
  return Object.values(release).some(({ runs }) => runs?.identity === mark || runs?.reference === mark);
}

/** Undoes the fixes since a release. The newest goes first, because it may have changed an older fix's line. */
function former(bundle: Bundle, lab: string, release: number): Bundle {
  let result = bundle;
  for (const { until, now, before } of FORMER_BEHAVIORS.toReversed()) {
    if (release > until || !result.js.includes(now)) continue;
    // The released hash also marks a file that is made from such a run, as by shrinking.
    const hash = RELEASES[until - 1]?.[lab]?.runs?.reference ?? result.hash;
    result = { ...result, js: result.js.replace(now, before), hash };
  }
  return result;
}

/** A run that a released version stored. The current version may produce a different trace for it. */
export interface ReleasedRow extends Row {
  readonly isOfRelease: true;
}

/** True if a released version stored the run, so repeating it may give a different trace. */
export function isOfRelease(row: Row): row is ReleasedRow {
  return 'isOfRelease' in row;
}
