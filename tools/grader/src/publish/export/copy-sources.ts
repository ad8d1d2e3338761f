import { checkOutputFolder, hasMark, writeWhole, type OutputRules } from '@lockstep/files';
import { languageOf, locateEntry, safeFolderName, type Engine } from '@lockstep/runs';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'csv-stringify/sync';
import { spreadsheetText } from '../../formats/spreadsheet-text.ts';
import { isOtherSource, LANGUAGE_FILES, type LabInfo } from '@lockstep/test-harness/runner';
import { matchClass } from '../../reconcile/match.ts';
import type { Grading } from '../../read/grading.ts';
import { handedInMs } from '../../reconcile/handed-in.ts';
import type { Baseline } from '../../similarity/similarity.ts';
import { plainCode } from '../../read/download/plain-code.ts';
import type { Submission } from '../../formats/submission.ts';

const PRIVATE = { isPrivate: true };

/** Dolos requires a time for each file. */
const NO_TIME = new Date(0).toISOString();

const INFO = 'info.csv';
const COLUMNS = ['filename', 'full_name', 'created_at'];

/** Throws `RefusedOutput` if {@link copySources} would write among an input or somebody else's files. */
export function checkSourcesFolder(
  folder: string,
  labs: readonly LabInfo[],
  rules: Omit<OutputRules, 'isOurs'>,
): void {
  checkOutputFolder(folder, { isOurs: () => true });
  const isOurs = (group: string): boolean => hasMark(join(group, INFO), new RegExp(`^${COLUMNS.join()}\n`));
  for (const { id } of labs)
    for (const group of [id, `${id}-${LANGUAGE_FILES.id}`])
      checkOutputFolder(join(folder, group), { ...rules, isOurs });
}

/** Writes a file of a group. The list of files comes first, because it marks the group's folder as ours. */
function writeInGroup(group: string, path: string, text: string): void {
  if (!existsSync(join(group, INFO))) writeWhole(join(group, INFO), stringify([COLUMNS]), PRIVATE);
  writeWhole(join(group, path), text, PRIVATE);
}

/**
 * Copies a class's sources for plagiarism checkers, except unchanged starter files. JPlag reads `submissions/` and
 * uses `starter/` as its base code. Dolos reads `info.csv`. Both compare one language at a time, so Go has its own
 * folder, such as `raft-go`.
 *
 * `grading` provides the students' names and times, and `baselines` adds the known code.
 *
 * @returns the number of submissions that had files to copy.
 */
export async function copySources(
  engine: Pick<Engine, 'readSubmission'>,
  submissions: readonly Submission[],
  labs: readonly LabInfo[],
  folder: string,
  {
    grading,
    baselines,
  }: { readonly grading?: Grading; readonly baselines?: ReadonlyMap<string, Baseline> } = {},
): Promise<number> {
  const lines: string[][] = [];
  const written = new Set<string>();
  const { identities } = matchClass(submissions, grading?.roster ?? []);
  for (const lab of labs) {
    const starter = await filesOf(engine, lab, { name: 'starter', path: join(lab.folder, 'starter') });
    for (const [file, text] of starter) writeInGroup(join(folder, lab.id), join('starter', file), text);
    const given = new Set(starter.values().map(plainCode));
    const copy = (name: string, files: ReadonlyMap<string, string>, who: string, time = NO_TIME): boolean => {
      const own = [...files].filter(([, text]) => !given.has(plainCode(text)));
      for (const [file, text] of own) {
        const path = `submissions/${safeFolderName(name)}/${file}`;
        const group = isOtherSource(file) ? `${lab.id}-${LANGUAGE_FILES.id}` : lab.id;
        writeInGroup(join(folder, group), path, text);
        lines.push([group, path, spreadsheetText(who), spreadsheetText(time)]);
      }
      return own.length > 0;
    };
    for (const [submission, identity] of identities) {
      const { name, handin, handedInAt, problem } = submission;
      if (problem !== undefined) continue;
      const who = identity.students.map((one) => one.name ?? one.id).join(', ') || name;
      const ms = grading && handedInMs(identity, submission, grading);
      const time = ms === undefined ? handedInAt : new Date(ms).toISOString();
      if (copy(name, await filesOf(engine, lab, handin), who, time)) written.add(name);
    }
    for (const { name, title, files } of baselines?.get(lab.id)?.known ?? [])
      copy(name, files, String(title));
  }
  for (const id of new Set([...labs.map((lab) => lab.id), ...lines.map(([group = '']) => group)])) {
    const own = lines.filter(([lab]) => lab === id).map(([, ...cells]) => cells);
    writeWhole(join(folder, id, INFO), stringify([COLUMNS, ...own]), PRIVATE);
  }
  return written.size;
}

/** The source files of a submission that belong to a lab. */
async function filesOf(
  engine: Pick<Engine, 'readSubmission'>,
  lab: LabInfo,
  location: Submission['handin'],
): Promise<ReadonlyMap<string, string>> {
  if (!existsSync(location.path)) return new Map();
  const read = await engine.readSubmission(location);
  if (!read.ok) return new Map();
  const language = await languageOf(read.sources);
  if (language !== undefined) return language.ownFiles(lab, read.sources);
  const { sources } = locateEntry(lab, read.sources);
  return new Map([...(sources?.files ?? [])].filter(([file]) => /\.m?ts$/.test(file)));
}
