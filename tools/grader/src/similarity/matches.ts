import { createHash } from 'node:crypto';

/** Two pieces of work match if they share this much of the smaller one. So added code can't hide a copy. */
export const MATCH_SHARE = 0.3;
/** Short pieces of code look alike by chance. This many fingerprints are about twenty lines. */
const LEAST_FINGERPRINTS = 60;
/** Code is common if more than this share of the class has it, and more than this many students. */
const COMMON = { share: 0.3, students: 10 };
/** Bounds the pairs of a large ring of copies. */
const MATCHES_PER_STUDENT = 5;
/** Two copies of known code are also listed as a pair if they are this much closer to each other. */
const CLOSER_THAN_KNOWN = 0.1;

/** Two similar pieces of work, by their positions in the lists. */
export interface Match {
  readonly student: number;
  readonly other: number;
  /** True if `other` is known code, and not a classmate's. */
  readonly isKnown: boolean;
  /** From 0 to 1. */
  readonly share: number;
}

/** The matches of a class, closest first. */
export interface Matches {
  readonly matches: readonly Match[];
  /** The fingerprints that don't count between classmates. */
  readonly common: ReadonlySet<number>;
}

/** The distinct fingerprints of a piece of work. */
export type Prints = Uint32Array;

/** Compares each student with the known code and with their classmates. */
export function findMatches(
  students: readonly Prints[],
  known: readonly Prints[],
  areTeammates: (one: number, other: number) => boolean,
): Matches {
  // Common code counts here: if half of the class copies our solution, those are still copies.
  const ofKnown = new Index(known);
  const sources = students.map((prints, student) => ofKnown.matchesOf(prints, student, true)[0]);
  const common = commonIn(students);
  const own = students.map((prints) => prints.filter((hash) => !common.has(hash)));
  const ofClass = new Index(own);
  const isExplained = ({ student, other, share }: Match): boolean => {
    const [one, two] = [sources[student], sources[other]];
    return (
      one !== undefined &&
      one.other === two?.other &&
      share < Math.min(one.share, two.share) + CLOSER_THAN_KNOWN
    );
  };
  const pairs = new Map<string, Match>();
  for (const [student, prints] of own.entries()) {
    const closest = ofClass
      .matchesOf(prints, student, false)
      .filter(
        (match) => match.other !== student && !areTeammates(student, match.other) && !isExplained(match),
      );
    for (const match of closest.slice(0, MATCHES_PER_STUDENT))
      if (!pairs.has(`${match.other} ${student}`)) pairs.set(`${student} ${match.other}`, match);
  }
  const matches = [...sources.flatMap((match) => match ?? []), ...pairs.values()];
  return { matches: matches.sort((a, b) => b.share - a.share), common };
}

/** Equal work counts once, so that a large ring of copies doesn't become common code. */
function commonIn(students: readonly Prints[]): Set<number> {
  const digestOf = (prints: Prints): string => createHash('sha256').update(prints.toSorted()).digest('hex');
  const distinct = new Map(students.map((prints) => [digestOf(prints), prints]));
  const counts = new Map<number, number>();
  for (const prints of distinct.values())
    for (const hash of prints) counts.set(hash, (counts.get(hash) ?? 0) + 1);
  const most = Math.max(COMMON.students, COMMON.share * distinct.size);
  return new Set([...counts].flatMap(([hash, count]) => (count > most ? hash : [])));
}

/** Finds work by its fingerprints, so that the time depends on what is shared and not on the number of pairs. */
class Index {
  readonly #works: readonly Prints[];
  readonly #owners = new Map<number, number[]>();

  constructor(works: readonly Prints[]) {
    this.#works = works;
    for (const [work, prints] of works.entries()) {
      for (const hash of prints) {
        const owners = this.#owners.get(hash) ?? [];
        if (owners.push(work) === 1) this.#owners.set(hash, owners);
      }
    }
  }

  /** Returns the matches of a student's work, closest first. */
  matchesOf(prints: Prints, student: number, isKnown: boolean): Match[] {
    const shared = this.#works.map(() => 0);
    for (const hash of prints)
      for (const work of this.#owners.get(hash) ?? []) shared[work] = (shared[work] ?? 0) + 1;
    return shared
      .flatMap((count, other) => {
        const share = count / Math.min(prints.length, this.#works[other]?.length ?? 0);
        return count >= LEAST_FINGERPRINTS && share >= MATCH_SHARE
          ? [{ student, other, isKnown, share }]
          : [];
      })
      .sort((a, b) => b.share - a.share);
  }
}
