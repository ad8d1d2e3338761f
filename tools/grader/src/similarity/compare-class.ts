import { findInRoster, type Roster } from '../config/roster.ts';
import { isSameRow } from '../output/merge-rows.ts';
import type { Results, SubmissionResult } from '../results.ts';
import { allFingerprintsOf, fingerprintsOf, scan, type ScannedFile } from './fingerprints.ts';
import SKELETON from './go-skeleton.json' with { type: 'json' };
import { findMatches, type Prints } from './matches.ts';
import { passagesOf } from './passages.ts';
import type { Baseline, Similarity, SimilarPair } from './similarity.ts';
import type { StoredCode } from './stored-code.ts';
import type { Files } from './tokens.ts';

/** How many pairs of a lab get their passages. More would make the report too large. */
const SHOWN_PAIRS = 100;

/** A class to compare. */
export interface ClassCode {
  readonly results: Results;
  readonly roster: Roster;
  readonly code: Pick<StoredCode, 'read'>;
  readonly baselines: ReadonlyMap<string, Baseline>;
}

/** Finds the submissions that are similar to each other or to known code. */
export function compareClass({ results, roster, code, baselines }: ClassCode): Similarity {
  const pairs: SimilarPair[] = [];
  const unread = new Set<string>();
  const compared = new Set<string>();
  for (const [lab, { known, given }] of baselines) {
    const ignored = new Set([...goSkeleton(), ...given.flatMap((files) => [...allFingerprintsOf(files)])]);
    const printsOf = (files: readonly ScannedFile[]): Prints =>
      Uint32Array.from(fingerprintsOf(files)).filter((one) => !ignored.has(one));
    // The code is read again for the passages, so that only the fingerprints of a large class stay in memory.
    const filesOf = (row: SubmissionResult | undefined): Files | undefined =>
      row && code.read(row.name, lab, hashIn(row, lab) ?? '');
    const students = results.submissions.flatMap((row) => {
      const files = filesOf(row);
      if (files === undefined) return [];
      const scanned = scan(files);
      if (scanned.some(({ isUnread }) => isUnread)) unread.add(row.name);
      return [{ row, prints: printsOf(scanned), groups: groupsOf(row, roster) }];
    });
    for (const { row } of students) compared.add(row.name);
    const { matches, common } = findMatches(
      students.map(({ prints }) => prints),
      known.map(({ files }) => printsOf(scan(files))),
      (one, other) => areTeammates(students[one], students[other]),
    );
    for (const [rank, { student, other, isKnown, share }] of matches.entries()) {
      const [row, classmate] = [students[student]?.row, students[other]?.row];
      const counts = (hash: number): boolean => !ignored.has(hash) && (isKnown || !common.has(hash));
      const [own, theirs] =
        rank < SHOWN_PAIRS ? [filesOf(row), isKnown ? known[other]?.files : filesOf(classmate)] : [];
      pairs.push({
        lab,
        submission: row?.name ?? '',
        other: (isKnown ? known[other]?.title : classmate?.name) ?? '',
        isKnown,
        share,
        passages: own && theirs ? passagesOf(own, theirs, counts) : [],
      });
    }
  }
  return { compared: compared.size, unread: [...unread], pairs: pairs.sort((a, b) => b.share - a.share) };
}

/** Returns the hash of a submission's code, unless that is an untouched starter. */
function hashIn({ labs }: SubmissionResult, id: string): string | undefined {
  const own = labs.find(({ lab }) => lab === id);
  return own?.tests.every(({ failure }) => failure?.notImplemented === true) === true ? undefined : own?.hash;
}

function groupsOf({ students = [] }: SubmissionResult, roster: Roster): string[] {
  return students.flatMap(({ id }) => findInRoster(roster, [id])?.group ?? []);
}

interface Author {
  readonly row: SubmissionResult;
  readonly groups: readonly string[];
}

/** Some platforms export a group's work once for each member. */
function areTeammates(one: Author | undefined, other: Author | undefined): boolean {
  if (one === undefined || other === undefined) return false;
  return isSameRow(one.row, other.row) || one.groups.some((group) => other.groups.includes(group));
}

/** The fingerprints of the code that MIT hands out, for all labs and years. They are stored as gaps in base 36. */
function goSkeleton(): number[] {
  let hash = 0;
  return SKELETON.flatMap((line) => line.split(' ')).map((gap) => (hash += Number.parseInt(gap, 36)));
}
