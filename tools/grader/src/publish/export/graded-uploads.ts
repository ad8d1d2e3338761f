/* A grading records what the class's folder held, so that an export can notice work that has arrived since. */
import type { Engine } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import { digestOfFiles } from '../../read/download/file-digests.ts';
import { placeOf } from '../../read/download/replacements.ts';
import { findSubmissions, NothingToGrade } from '../../read/download/submissions.ts';
import type { Results, Times } from '../../formats/results.ts';
import { Repository } from '../../platforms/git/repository.ts';
import type { ResultsFolder } from '../folder/results-folder.ts';
import { dueInText } from '../../time/late.ts';

type Reader = Pick<Engine, 'readSubmission'>;

/** A submission as it lies on the disk. */
export interface Upload {
  readonly name: string;
  readonly place: string;
  /** The class's folder, unless the submission was named alone. */
  readonly folder: string | undefined;
  readonly digest: string;
  /** For a clone, the last commit before the due date. */
  readonly punctualCommit: string | undefined;
  /** True for a clone that has later commits too. */
  readonly hasMovedOn: boolean;
}

/** Lists the submissions at these paths. A path that is gone or empty has none. */
export async function uploadsIn(
  engine: Reader,
  paths: readonly string[],
  labs: readonly LabInfo[],
  dueMs = Infinity,
): Promise<Upload[]> {
  const uploads: Upload[] = [];
  for (const path of paths) {
    try {
      const { submissions } = await findSubmissions(engine, [path], labs, labs);
      for (const { name, handin, isNamedAlone } of submissions) {
        const files = [...(handin.files?.values() ?? [handin.path])];
        const folder = isNamedAlone === true ? undefined : resolve(path);
        const repository = new Repository(handin.path);
        const punctualCommit = handin.files === undefined ? repository.lastUntil(dueMs)?.id : undefined;
        const hasMovedOn = punctualCommit !== undefined && punctualCommit !== repository.head?.id;
        const digest = digestOfFiles(files);
        uploads.push({ name, place: placeOf(handin), folder, digest, punctualCommit, hasMovedOn });
      }
    } catch (error) {
      if (!(error instanceof NothingToGrade)) throw error;
    }
  }
  return uploads;
}

/**
 * Adds the uploads to a grading's record.
 *
 * @param isPartial true if other students keep their rows. Their uploads then count as they were before.
 */
export function withUploads(
  times: Times,
  uploads: readonly Upload[],
  { path, times: before }: ResultsFolder,
  isPartial: boolean,
): Times {
  const earlier = isPartial ? before?.uploads : undefined;
  const nameOf = (folder: string): string => relative(path, folder).split(sep).join('/');
  const isCounted = ({ name, place, folder }: Upload): boolean =>
    folder === undefined ||
    earlier?.folders.includes(nameOf(folder)) !== true ||
    times.submissions.some((one) => one.name === name || one.place === place);
  const own = uploads.flatMap(({ folder }) => (folder === undefined ? [] : nameOf(folder)));
  const folders = [...new Set([...(earlier?.folders ?? []), ...own])];
  const digests = new Set([
    ...(earlier?.digests ?? []),
    ...uploads.filter(isCounted).flatMap((one) => [one.digest, one.punctualCommit ?? []].flat()),
  ]);
  return folders.length === 0 ? times : { ...times, uploads: { folders, digests: [...digests].sort() } };
}

/**
 * Lists the paths of the submissions that were added or replaced since a folder's grading. A repository lasts the whole
 * term, so a pull counts only if it has brought a commit from before the due date.
 */
export async function ungradedUploads(
  engine: Reader,
  { origin, times, results }: ResultsFolder,
  labs: readonly LabInfo[],
): Promise<string[]> {
  const { folders = [], digests = [] } = times?.uploads ?? {};
  const paths = folders.map((folder) => resolve(origin, folder)).filter(existsSync);
  const uploads = await uploadsIn(engine, paths, labs, results && lastDueMs(results));
  const isGraded = ({ digest, punctualCommit = '', hasMovedOn }: Upload): boolean =>
    digests.includes(digest) || (hasMovedOn && digests.includes(punctualCommit));
  return uploads.filter((one) => !isGraded(one)).map(({ place }) => place);
}

/** Returns the latest due date of a grading's labs, if they have any. */
export function lastDueMs({ labs }: Pick<Results, 'labs'>): number | undefined {
  const dues = labs.flatMap(({ latePolicy }) => dueInText(latePolicy)?.dueMs ?? []);
  return dues.length === 0 ? undefined : Math.max(...dues);
}
