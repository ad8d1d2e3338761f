import { sum } from '@lockstep/runs';
import { findInRoster, type Roster } from '../read/lists/roster.ts';
import { isSameRow } from '../formats/merge-rows.ts';
import type { Coverage, Results, SubmissionResult } from '../formats/results.ts';
import { findMatches, MIN_FINGERPRINTS, MATCH_SHARE, type Match, type Fingerprints } from './matches.ts';
import { passagesOf } from './passages.ts';
import { groupsOf, DisjointSets } from './rings.ts';
import type { Baseline, KnownCode, Similarity, SimilarPair } from './similarity.ts';
import { keyOf, type StoredCode } from './stored-code.ts';
import type { Files } from './tokens.ts';
import { GivenCode, type Work } from './work.ts';

/** How many pairs of a lab get their passages. More would make the report too large. */
const SHOWN_PAIRS = 100;

/** A class to compare. */
export interface ClassCode {
  readonly results: Results;
  readonly roster: Roster;
  readonly code: Pick<StoredCode, 'read'>;
  readonly baselines: ReadonlyMap<string, Baseline>;
  /** All submissions that were found. With `--student`, some may have no row. */
  readonly handedIn?: readonly { readonly name: string }[];
}

/** Finds the submissions that are similar to each other or to known code, and says what it couldn't compare. */
export function compareClass(task: ClassCode): Similarity & { readonly coverage: Coverage[] } {
  const labs = [...task.baselines].map(([lab, baseline]) => compareLab(task, lab, baseline));
  const coverage = labs.map((one) => one.coverage);
  const gaps = coverage.flatMap((one) => one.gaps);
  return {
    compared: new Set(coverage.flatMap(({ compared }) => compared)).size,
    unread: [...new Set(gaps.flatMap(({ reason, names }) => (reason === 'too-complex' ? names : [])))],
    pairs: labs.flatMap(({ pairs }) => pairs).sort((a, b) => b.share - a.share),
    coverage,
  };
}

interface Student extends Work {
  readonly row: SubmissionResult;
  /** The student's groups in the roster. */
  readonly teams: readonly string[];
  /** The code is read again for the passages, so that only the fingerprints of a large class stay in memory. */
  readonly read: () => Files | undefined;
  readonly absence: 'missing' | 'unreadable' | 'not-stored' | undefined;
}

function compareLab(
  task: ClassCode,
  lab: string,
  baseline: Baseline,
): { pairs: SimilarPair[]; coverage: Coverage } {
  const given = new GivenCode(baseline.given);
  const known = baseline.known.map((one) => ({ ...one, ...given.subtractFrom(one.files) }));
  const students = task.results.submissions.map((row): Student => {
    const result = row.labs.find((one) => one.lab === lab);
    const read = (): Files | undefined => result && task.code.read(row.name, lab, keyOf(result));
    const files = read();
    const absence = result?.status === 'missing' ? 'missing' : files ? 'unreadable' : 'not-stored';
    const teams = (row.students ?? []).flatMap(({ id }) => findInRoster(task.roster, [id])?.group ?? []);
    return {
      ...given.subtractFrom(files ?? new Map()),
      row,
      teams,
      read,
      absence: files?.size ? undefined : absence,
    };
  });
  const { matches, uncommon } = findMatches(
    students.map(({ prints }) => prints),
    known.map(({ prints }) => prints),
    (one, other) => areTeammates(students[one], students[other]),
  );
  const found = [...matches, ...identicalFiles(students, known, matches)].map(
    ({ student, other, ...rest }) => ({
      pair: {
        lab,
        submission: students[student]?.row.name ?? '',
        other: (rest.isKnown ? known[other]?.title : students[other]?.row.name) ?? '',
        ...rest,
      },
      passages: () => {
        const only = (files: Files = new Map()): Files =>
          new Map(files.entries().filter(([path]) => (rest.file ?? path) === path));
        const counted = new Set(
          rest.isKnown || 'file' in rest ? students[student]?.prints : uncommon[student],
        );
        const theirs = rest.isKnown ? known[other]?.files : students[other]?.read();
        return passagesOf(
          only(students[student]?.read()),
          theirs ?? new Map(),
          (hash) => counted.has(hash),
          given,
        );
      },
    }),
  );
  // The groups take turns, so that a large ring doesn't use up the passages.
  const turns = groupsOf(found.map(({ pair }) => pair)).flatMap((group) => [...group.entries()]);
  const shown = new Set(
    turns
      .sort(([a], [b]) => a - b)
      .slice(0, SHOWN_PAIRS)
      .map(([, pair]) => pair),
  );
  return {
    pairs: found.map(({ pair, passages }) => ({ ...pair, passages: shown.has(pair) ? passages() : [] })),
    coverage: coverageOf(lab, students, known, uncommon, task.handedIn),
  };
}

/** Finds the identical code that the matches miss, because it is short, common, too complex or a small part. */
function identicalFiles(
  students: readonly Student[],
  known: readonly Work[],
  matches: readonly Match[],
): Match[] {
  const [sets, listed] = [new DisjointSets<number>(), new DisjointSets<string>()];
  for (const { student, other, isKnown } of matches)
    sets.join(student, isKnown ? students.length + other : other);
  const owners = new Map<string, number[]>();
  for (const [i, { digests }] of [...students, ...known].entries())
    for (const digest of digests.keys()) owners.getOrInsert(digest, []).push(i);
  return students.flatMap(({ digests }, student) =>
    [...digests].flatMap(([digest, file]) => {
      const other = owners.get(digest)?.find((i) => !areTeammates(students[student], students[i]));
      if (other === undefined || sets.of(student) === sets.of(other)) return [];
      // Several stages of our solution have the same file. A match with one of them explains it.
      if (owners.get(digest)?.some((i) => i >= students.length && sets.of(i) === sets.of(student))) return [];
      if (!listed.join(`${digest} ${student}`, `${digest} ${other}`)) return [];
      // Equal solutions make one group, and not one for each of their files.
      if (file === undefined) sets.join(student, other);
      const isKnown = other >= students.length;
      return {
        student,
        other: isKnown ? other - students.length : other,
        isKnown,
        share: 1,
        ...(file && { file }),
      };
    }),
  );
}

function coverageOf(
  lab: string,
  students: readonly Student[],
  known: readonly (Work & KnownCode)[],
  uncommon: readonly Fingerprints[],
  handedIn: ClassCode['handedIn'] = [],
): Coverage {
  const isLong = ({ prints }: Work): boolean => prints.length >= MIN_FINGERPRINTS;
  const long = students.filter(isLong);
  const hasPeer = (one: Student): boolean =>
    long.some((other) => other.isGo === one.isGo && !areTeammates(one, other));
  const used = known.filter((one) => isLong(one) && long.some(({ isGo }) => isGo === one.isGo));
  const commonOf = ({ prints }: Work, i: number): number => prints.length - (uncommon[i]?.length ?? 0);
  const reasonOf = (one: Student, i: number): Coverage['gaps'][number]['reason'] | undefined => {
    if (one.absence !== undefined || one.isPartial) return one.absence ?? 'too-complex';
    if (!isLong(one)) return one.size > 2 * one.prints.length ? 'given' : 'too-short';
    if (!hasPeer(one)) return 'alone';
    const common = commonOf(one, i);
    const couldHide =
      common >= MATCH_SHARE * one.prints.length || one.prints.length - common < MIN_FINGERPRINTS;
    return couldHide ? 'common' : undefined;
  };
  const reasons = students.map(reasonOf);
  const names = students.map(({ row }) => row.name);
  const gaps: Coverage['gaps'] = [
    { reason: 'not-selected', names: handedIn.flatMap(({ name }) => (names.includes(name) ? [] : name)) },
    ...[...new Set(reasons)].flatMap((reason) =>
      reason ? { reason, names: names.filter((_, i) => reasons[i] === reason) } : [],
    ),
    {
      reason: 'known-unusable',
      names: known.flatMap((one) =>
        !one.isNamed || used.includes(one) || (isLong(one) && long.length === 0) ? [] : String(one.title),
      ),
    },
  ];
  const all = sum(students.map(({ size }) => size));
  const percentOf = (parts: readonly number[]): number => Math.round((100 * sum(parts)) / Math.max(1, all));
  return {
    lab,
    compared: long
      .filter((one) => hasPeer(one) || used.some(({ isGo }) => isGo === one.isGo))
      .map(({ row }) => row.name),
    known: used.map(({ title }) => title),
    givenPercent: percentOf(students.map(({ size, prints }) => size - prints.length)),
    commonPercent: percentOf(students.map(commonOf)),
    gaps: gaps.filter((gap) => gap.names.length > 0),
  };
}

/** Some platforms export a group's work once for each member. */
function areTeammates(one: Student | undefined, other: Student | undefined): boolean {
  if (one === undefined || other === undefined) return false;
  return isSameRow(one.row, other.row) || one.teams.some((team) => other.teams.includes(team));
}
