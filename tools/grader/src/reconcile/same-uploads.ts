/* Platforms give every download the same file name, so last week's is easily unpacked as this week's. */
import { msg, type Text } from '@lockstep/sentences';
import { languageOf, locateEntry, type Engine } from '@lockstep/runs';
import { resolve } from 'node:path';
import { hasName } from '../read/lists/find-people.ts';
import type { Grading } from '../read/grading.ts';
import type { ReadConfig } from '../settings/read-settings.ts';
import { downloadOf, listOf } from '../platforms/platforms.ts';
import type { Results, Times } from '../formats/results.ts';
import type { Submission } from '../formats/submission.ts';
import type { Identity, MatchedClass } from './match.ts';
import { doubtOnOtherAssignment } from './other-assignment.ts';
import { hashOfCode, hashOfFiles } from '../read/download/plain-code.ts';
import { keysOfRow } from '../formats/row-names.ts';

/** The results in a folder. */
interface Stored {
  readonly results: Results | undefined;
  readonly times: Times | undefined;
}

/** A class that is about to be graded. */
export interface IncomingClass {
  readonly read: ReadConfig;
  readonly grading: Grading;
  readonly matched: MatchedClass;
  /** The folder for its results. */
  readonly out: string;
}

interface Upload {
  readonly submission: Submission;
  /** True if the platform's name for it can't recur in another assignment. */
  readonly hasUniqueName: boolean;
  /** The hash of each lab's code. */
  readonly code: ReadonlyMap<string, string>;
}

/** In a tiny class, most students may well hand in unchanged code for the next part. */
const MIN_UNCHANGED = 3;

/**
 * Checks for a class whose uploads or worksheet were graded for another assignment of the term, or fit it better.
 *
 * @param open reads a folder of results.
 */
export async function doubtOnSameUploads(
  engine: Pick<Engine, 'readSubmission'>,
  { read: { assignment, assignments = [] }, grading, matched, out }: IncomingClass,
  open: (folder: string) => Stored,
): Promise<Text[]> {
  const isAccepted = grading.accept?.some(({ reason }) => reason === 'same-uploads') === true;
  if (assignment === undefined || isAccepted) return [];
  const others = assignments
    .filter(({ name, results }) => name !== assignment.name && results !== resolve(out))
    .map(({ name, results }) => ({ name, stored: open(results) }))
    .filter(({ stored }) => stored.results !== undefined);
  const misfit = doubtOnOtherAssignment(assignment, assignments, grading, matched);
  if (others.length === 0) return misfit;
  const uploads: Upload[] = [];
  for (const [submission, identity] of matched.identities)
    uploads.push({
      submission,
      hasUniqueName: hasUniqueName(submission, identity),
      code: await codeOf(engine, submission, grading),
    });
  const other = others.find(({ stored }) => isMostlyIn(stored, uploads));
  // Of two assignments that share a download, only the one that is graded second needs to say so.
  if (other === undefined || isMostlyIn(open(out), uploads)) {
    const user = others.find(({ stored }) => hasParticipants(stored, matched));
    if (user === undefined || hasParticipants(open(out), matched)) return misfit;
    return [
      msg`Moodle's worksheet was already used for ${user.name}. Download this assignment's. If it is the
          worksheet of ${assignment.name}, first grade ${user.name} again with its own.`,
    ];
  }
  return [
    msg`Most of these submissions were already graded for ${other.name}. Download those of
        ${assignment.name}. If the same work counts for both, add "accept: { same-uploads: all }" to
        ${assignment.name} in grading.yaml.`,
  ];
}

/** A group's folder has no participant's number, so only other results can show whose worksheet this is. */
function hasParticipants({ results }: Stored, { identities }: MatchedClass): boolean {
  const known = new Set(results?.submissions.flatMap(keysOfRow));
  const participants = [...identities.values()]
    .flatMap(({ comparedId, entries }) => (comparedId === undefined ? entries : []))
    .flatMap(({ listedId, keys }) =>
      listedId === undefined
        ? []
        : [...keys].filter((key) => listOf(listedId.platform).participantIn?.(key) === listedId.id),
    );
  return participants.filter((key) => known.has(key)).length * 2 > participants.length;
}

/** A group's number lasts the whole term. */
function hasUniqueName({ platform, students: [person] }: Submission, { entries }: Identity): boolean {
  if (!downloadOf(platform).numbersGroups) return platform !== undefined;
  return person !== undefined && entries.some((entry) => hasName(entry, person));
}

async function codeOf(
  engine: Pick<Engine, 'readSubmission'>,
  { handin, problem }: Submission,
  { plans }: Grading,
): Promise<Upload['code']> {
  // A submission that can't be read is held when it's graded.
  const read = problem === undefined ? await engine.readSubmission(handin).catch(() => undefined) : undefined;
  if (read?.ok !== true) return new Map();
  const language = await languageOf(read.sources);
  return new Map(
    plans.flatMap(({ lab }): [string, string][] => {
      if (language !== undefined) return [[lab.id, hashOfFiles(language.ownFiles(lab, read.sources))]];
      const files = locateEntry(lab, read.sources).sources?.files;
      return files === undefined ? [] : [[lab.id, hashOfCode(lab.entry, files)]];
    }),
  );
}

function isMostlyIn(stored: Stored, uploads: readonly Upload[]): boolean {
  const same = uploads.filter((upload) => isIn(stored, upload));
  // Students who have the same code, such as the starter, are a single piece of evidence.
  const codes = new Set(same.map(({ code }) => [...code.values()].join()));
  const isClear = same.some((upload) => upload.hasUniqueName) || codes.size >= MIN_UNCHANGED;
  return same.length * 2 > uploads.length && isClear;
}

function isIn({ results, times }: Stored, upload: Upload): boolean {
  const { name, exportName } = upload.submission;
  const before = times?.submissions.find((one) => one.name === name)?.code ?? {};
  const compared = [...upload.code].flatMap(([lab, hash]) => (lab in before ? before[lab] === hash : []));
  if (compared.includes(false)) return false;
  if (!upload.hasUniqueName) return compared.length > 0;
  return results?.submissions.some((row) => row.exportName === exportName) === true;
}
