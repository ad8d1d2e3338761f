import { DisjointSets } from './rings.ts';

/** Two pieces of work match if they share this much of the smaller one. So added code can't hide a copy. */
export const MATCH_SHARE = 0.3;
/** Short pieces of code look alike by chance. This many fingerprints are about thirty lines. */
export const MIN_FINGERPRINTS = 60;
/** Code is common if more than this share of the class has it, and more than this many students. */
const COMMON = { share: 0.3, students: 10 };

/** Two similar pieces of work, by their positions in the lists. */
export interface Match {
  readonly student: number;
  readonly other: number;
  /** True if `other` is known code, and not a classmate's. */
  readonly isKnown: boolean;
  /** From 0 to 1. */
  readonly share: number;
  /** Present if only this file is identical. */
  readonly file?: string;
}

/** The matches of a class, closest first. */
export interface Matches {
  readonly matches: readonly Match[];
  /** Each student's fingerprints that count between classmates. */
  readonly uncommon: readonly Fingerprints[];
}

/** The distinct fingerprints of a piece of work. */
export type Fingerprints = Uint32Array;

/**
 * Compares each student with the known code and with their classmates. Returns each student's closest known code, and
 * the closest pairs that connect each ring. So a ring has about as many matches as members.
 */
export function findMatches(
  students: readonly Fingerprints[],
  known: readonly Fingerprints[],
  areTeammates: (one: number, other: number) => boolean,
): Matches {
  // Common code counts here: if half of the class copies our solution, those are still copies.
  const ofKnown = new Index(known);
  const sources = students.flatMap(
    (fingerprints, student) => ofKnown.matchesOf(fingerprints, student, true)[0] ?? [],
  );
  const uncommon = withoutCommon(students);
  const ofClass = new Index(uncommon);
  const pairs = uncommon.flatMap((fingerprints, student) =>
    ofClass
      .matchesOf(fingerprints, student, false)
      .filter(({ other }) => other > student && !areTeammates(student, other)),
  );
  const sets = new DisjointSets<number>();
  const matches = [...sources, ...pairs]
    .sort((a, b) => b.share - a.share)
    .filter(
      ({ student, other, isKnown }) =>
        sets.join(student, isKnown ? students.length + other : other) || isKnown,
    );
  return { matches, uncommon };
}

/** Work that consists mostly of widely shared code may be part of a ring. It stays whole, and makes no code common. */
function withoutCommon(students: readonly Fingerprints[]): Fingerprints[] {
  const widespread = commonIn(students);
  const others = new Set(
    students.filter(
      (fingerprints) => 2 * fingerprints.filter((hash) => widespread.has(hash)).length <= fingerprints.length,
    ),
  );
  const common = commonIn([...others]);
  return students.map((fingerprints) =>
    others.has(fingerprints) ? fingerprints.filter((hash) => !common.has(hash)) : fingerprints,
  );
}

function commonIn(students: readonly Fingerprints[]): Set<number> {
  const counts = new Map<number, number>();
  for (const fingerprints of students)
    for (const hash of fingerprints) counts.set(hash, (counts.get(hash) ?? 0) + 1);
  const most = Math.max(COMMON.students, COMMON.share * students.length);
  return new Set([...counts].flatMap(([hash, count]) => (count > most ? hash : [])));
}

/** Finds work by its fingerprints, so that the time depends on what is shared and not on the number of pairs. */
class Index {
  readonly #works: readonly Fingerprints[];
  readonly #owners = new Map<number, number[]>();

  constructor(works: readonly Fingerprints[]) {
    this.#works = works;
    for (const [work, fingerprints] of works.entries()) {
      for (const hash of fingerprints) this.#owners.getOrInsert(hash, []).push(work);
    }
  }

  /** Returns the matches of a student's work, closest first. */
  matchesOf(fingerprints: Fingerprints, student: number, isKnown: boolean): Match[] {
    const shared = this.#works.map(() => 0);
    for (const hash of fingerprints)
      for (const work of this.#owners.get(hash) ?? []) shared[work] = (shared[work] ?? 0) + 1;
    // Dice's coefficient. The share can't tell a solution from an earlier stage that it contains.
    const closeness = ({ other }: Match): number =>
      (shared[other] ?? 0) / (fingerprints.length + (this.#works[other]?.length ?? 0));
    return shared
      .flatMap((count, other) => {
        const share = count / Math.min(fingerprints.length, this.#works[other]?.length ?? 0);
        return count >= MIN_FINGERPRINTS && share >= MATCH_SHARE ? [{ student, other, isKnown, share }] : [];
      })
      .sort((a, b) => closeness(b) - closeness(a));
  }
}
