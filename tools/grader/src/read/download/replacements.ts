import { msg, type Text } from '@lockstep/sentences';
import { writeFolder, writeWhole } from '@lockstep/files';
import { isInOtherLanguage, locateEntry, safeFolderName, toJson, type Engine } from '@lockstep/runs';
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { basename, dirname, join, posix } from 'node:path';
import { ARCHIVE_NAME, filesToCopy, show, type Sources } from '@lockstep/test-harness/load';
import type { SubmissionLocation, LabInfo } from '@lockstep/test-harness/runner';
import * as z from 'zod';
import { replacedCode } from '../../migrations/corrections.ts';
import { GradingError } from '../../formats/grading-error.ts';
import { hold, type Hold } from '../../formats/holds.ts';
import type { LabPlan } from '../../settings/plan.ts';
import type { SubmissionResult, Times } from '../../formats/results.ts';
import { ClassFolder } from './class-folder.ts';
import { hasEntry, mergeCorrection, withHelperNames } from './merge-correction.ts';
import { followImports, hashOfCode, hashOfFiles } from './plain-code.ts';
import type { Submission } from '../../formats/submission.ts';

/*
 * A correction still counts when the class is graded again, until the student hands in new code. Its sources are
 * copied into the results folder, because the original file may be gone by then.
 */

const recordSchema = z.strictObject({
  version: z.literal('lockstep-replacement/1'),
  /** The name of the student's row. */
  name: z.string(),
  students: z.array(
    z.strictObject({
      id: z.string(),
      name: z.string().exactOptional(),
      email: z.string().exactOptional(),
    }),
  ),
  /** The correction's file name and original path. */
  file: z.string(),
  place: z.string(),
  /** The graded labs. Other labs may later be graded into the same folder. */
  labs: z.array(z.string()),
  /** Hashes of the original code that the correction replaced, by lab. See {@link replacedCode}. */
  replaces: z.record(z.string(), z.string()).exactOptional(),
});

/** A stored correction, and the name of its folder. */
type Replacement = z.infer<typeof recordSchema> & { readonly folder: string };
type Reader = Pick<Engine, 'readSubmission'>;
type CodeHashes = Readonly<Record<string, string>>;

const RECORD = 'replacement.json';

/** A correction that is ready to be graded. */
export interface Correction {
  readonly submission: Submission;
  /** Stores the correction for later gradings. Call it once the correction has been graded. */
  readonly keep: () => void;
}

/** The corrections that are stored in a results folder. */
export class Replacements {
  readonly #folder: string;
  readonly #plans: readonly LabPlan[];
  readonly #labs: readonly LabInfo[];
  readonly #all: readonly Replacement[];
  /** The correction that applies to these labs, by student. */
  readonly #records: ReadonlyMap<string, Replacement>;

  /** @param plans the labs being graded. */
  constructor(folder: string, plans: readonly LabPlan[]) {
    this.#folder = folder;
    this.#plans = plans;
    this.#labs = plans.map(({ lab }) => lab);
    this.#all = readRecords(folder);
    const shared = ({ labs }: Replacement): number => this.#labs.filter(({ id }) => labs.includes(id)).length;
    // A correction still applies if the teacher adds or drops a lab. Sort the best match last, so that it overwrites
    // the others in the map.
    const records = this.#all
      .filter((record) => shared(record) > 0)
      .sort((a, b) => shared(a) - shared(b) || b.labs.length - a.labs.length);
    this.#records = new Map(records.map((record) => [record.name, record]));
  }

  /**
   * Replaces students' submissions with their stored corrections.
   *
   * @param rows the names in the earlier results. A student who sent nothing but a correction is added to the class
   *   only if their name is in `rows`.
   */
  applyTo(submissions: readonly Submission[], rows: ReadonlySet<string>): readonly Submission[] {
    const places = new Set(submissions.map(({ handin }) => placeOf(handin)));
    const records = [...this.#records.values()].filter(({ place }) => !places.has(place));
    const names = new Set(submissions.map(({ name }) => name));
    const further = records.filter(({ name }) => !names.has(name) && rows.has(name));
    return [
      ...submissions.map((submission) => {
        const record = records.find(({ name }) => name === submission.name);
        return record === undefined ? submission : this.#replace(submission, record);
      }),
      ...further.map((one) => this.#replace({ name: one.name, students: one.students }, one)),
    ];
  }

  /**
   * Uses the code in the class folder instead of the stored correction if that code is new, and adds a note.
   *
   * @param applied the result of {@link applyTo} for `found`.
   */
  async preferNewer(
    engine: Reader,
    applied: readonly Submission[],
    found: readonly Submission[],
  ): Promise<Submission[]> {
    const all: Submission[] = [];
    for (const submission of applied) {
      const record = this.#records.get(submission.name);
      const own = record && found.find(({ name }) => name === submission.name);
      const isReplaced = record !== undefined && own !== undefined && own !== submission;
      all.push(isReplaced ? await this.#newerOf(engine, own, record) : submission);
    }
    return all;
  }

  /** True if the student's stored correction came from this path. */
  isFrom(name: string, place: string): boolean {
    const record = this.#records.get(name);
    return record !== undefined && (record.place === place || this.#sourcesOf(record) === place);
  }

  /**
   * Combines a correction with the work that was last graded for the student.
   *
   * @throws {@link GradingError} if the correction can't be used and would wipe out the student's points.
   */
  async correct(
    engine: Reader,
    sent: Submission,
    row: SubmissionResult | undefined,
    last: Times['submissions'][number] | undefined,
  ): Promise<Correction> {
    const graded = this.#labs.filter(({ id }) =>
      row?.labs.some(({ lab, status }) => lab === id && status === 'graded'),
    );
    const unusable = (problem: Text, submission = sent): Correction => {
      if (graded.length > 0)
        throw new GradingError(msg`The results of ${sent.name} are unchanged. ${problem}`);
      return { submission, keep: () => undefined };
    };
    if (sent.problem !== undefined) return unusable(sent.problem);
    const read = await engine.readSubmission(sent.handin);
    if (!read.ok) return unusable(read.message);
    const place = placeOf(sent.handin);
    const file = basename(place);
    if (read.sources.files.size === 0) return unusable(msg`${show(file)} contains no TypeScript file.`);
    const { earlier, replaces } = await this.#lastGraded(engine, sent.name, last);
    const correction = withHelperNames(sent.handin, read.sources, earlier, this.#labs);
    const merged = mergeCorrection(earlier, correction, this.#plans);
    if ('problem' in merged) return unusable(merged.problem, { ...sent, sources: correction });
    const lost = graded.find((lab) => !hasEntry(lab, merged.sources));
    if (lost !== undefined) {
      return unusable(
        msg`There is no ${lost.entry} in ${show(file)}, and the earlier submission can no longer be read. Ask
            for the whole submission.`,
      );
    }
    const record: Replacement = {
      version: 'lockstep-replacement/1',
      name: sent.name,
      students: [...sent.students],
      file,
      place,
      labs: this.#labs.map(({ id }) => id),
      folder: this.#folderFor(sent.name),
      ...(replaces === undefined ? {} : { replaces }),
    };
    const path = this.#sourcesOf(record);
    const sources = { ...merged.sources, name: basename(path), root: path };
    const whole = merged.sources === correction ? {} : { sources, handin: { name: sent.name, path } };
    const notes = [...(sent.notes ?? []), noteOn(record.folder, record.file)];
    return { submission: { ...sent, ...whole, notes }, keep: () => this.#keep(record, sources) };
  }

  /** Deletes a student's correction, so their own submission counts again. */
  drop(name: string): void {
    const record = this.#records.get(name);
    if (record !== undefined) this.#remove(record);
  }

  #remove({ folder }: Replacement): void {
    rmSync(join(this.#folder, folder), { recursive: true, force: true });
  }

  /**
   * Returns the folder for a new correction. It overwrites the student's earlier correction, unless the earlier one
   * covers a lab that isn't being graded now.
   */
  #folderFor(name: string): string {
    const ids = this.#labs.map(({ id }) => id);
    const own = this.#all.filter((record) => record.name === name);
    const outdated = own.filter(({ labs }) => labs.every((id) => ids.includes(id)));
    const [widest] = outdated.sort((a, b) => b.labs.length - a.labs.length);
    return widest?.folder ?? safeFolderName(own.length === 0 ? name : [name, ...ids].join('-'));
  }

  /**
   * Returns the sources that were last graded for the student, and the hashes that their code in the class folder had
   * at that time.
   */
  async #lastGraded(
    engine: Reader,
    name: string,
    last: Times['submissions'][number] | undefined,
  ): Promise<{ readonly earlier: Sources | undefined; readonly replaces: CodeHashes | undefined }> {
    if (last === undefined) return { earlier: undefined, replaces: {} };
    const { place, code } = last;
    const record = this.#records.get(name);
    if (record !== undefined && (place === undefined || this.isFrom(name, place)))
      return { earlier: await this.#stored(engine, record), replaces: record.replaces };
    const location = place === undefined ? undefined : handinAt(name, place, this.#labs);
    const own = location && (await sourcesIn(engine, location));
    if (own !== undefined && isInOtherLanguage(own)) return { earlier: own, replaces: this.#hashes(own) };
    // The student has a newer submission, but the old correction may still apply to the labs that didn't change.
    const stored = record && (await this.#stored(engine, record));
    if (own === undefined || stored === undefined) return { earlier: own, replaces: code };
    return { earlier: this.#withUntouchedLabs(own, stored, record?.replaces), replaces: this.#hashes(own) };
  }

  async #newerOf(engine: Reader, own: Submission, record: Replacement): Promise<Submission> {
    const { file, labs } = record;
    const corrected = this.#replace(own, record);
    const sources = own.problem === undefined ? await sourcesIn(engine, own.handin) : undefined;
    const hashes = sources === undefined ? {} : this.#hashes(sources);
    const { replaces, isAssumed } = replacedCode(record, hashes);
    // If we can't compare the code, the file times are our only hint that a submission is newer.
    const isComparable = !isAssumed && Object.keys(hashes).length > 0;
    const storedAt = this.#storedAt(record);
    const holds =
      isComparable || pathsIn(own.handin, sources).every((path) => modifiedAt(path) <= storedAt)
        ? []
        : [
            hold(
              'several-submissions',
              msg`The submission in the class folder is newer than ${show(file)}.`,
              msg`To grade the submission, delete replacements/${safeFolderName(record.folder)} from the
                  results folder.`,
            ),
          ];
    holds.push(...this.#passedOver(record));
    const changed = this.#labs.filter(({ id }) => hashes[id] !== undefined && hashes[id] !== replaces[id]);
    if (sources === undefined || changed.length === 0) return { ...corrected, holds };
    const entries = changed.flatMap(({ id, entry }) => (labs.includes(id) ? [entry] : [])).join(', ');
    const note =
      entries === ''
        ? noteOn(record.folder, record.file)
        : msg`The code of ${entries} in the class folder has changed since the correction ${show(file)} was
            graded, so the newer submission counts. To use the correction instead, grade it again with
            --student.`;
    const stored = await this.#stored(engine, record);
    const merged = stored === undefined ? sources : this.#withUntouchedLabs(sources, stored, replaces);
    return {
      ...own,
      sources: merged,
      notes: [...(own.notes ?? []), note],
      holds: [...(own.holds ?? []), ...holds],
    };
  }

  /**
   * Returns a hold for each of the student's unused corrections, unless the applied correction makes it obsolete.
   */
  #passedOver(applied: Replacement): Hold[] {
    const matters = (other: Replacement, id: string): boolean =>
      other.labs.includes(id) &&
      (!applied.labs.includes(id) || this.#storedAt(other) > this.#storedAt(applied));
    return this.#all
      .filter((other) => other.name === applied.name && this.#labs.some(({ id }) => matters(other, id)))
      .map(({ file, labs }) =>
        hold(
          'several-submissions',
          msg`The correction ${show(file)} for ${labs.join(', ')} wasn't used.`,
          'Grade the correction again with --student.',
        ),
      );
  }

  #storedAt({ folder }: Replacement): number {
    return modifiedAt(join(this.#folder, folder, RECORD));
  }

  /** Keeps the corrected code for each lab that the newer submission didn't change. */
  #withUntouchedLabs(newer: Sources, stored: Sources, replaces: CodeHashes = {}): Sources {
    const hashes = this.#hashes(newer);
    const isChanged = ({ id }: LabInfo): boolean => hashes[id] !== undefined && hashes[id] !== replaces[id];
    const codeIn = (sources: Sources, lab: LabInfo): [path: string, text: string][] => {
      const { sources: own, folder = '' } = locateEntry(lab, sources);
      const target = hasEntry(lab, newer) ? (locateEntry(lab, newer).folder ?? '') : folder;
      const reached = own === undefined ? [] : followImports(lab.entry, own.files).reached;
      return reached.map((path) => [posix.join(target, path), own?.files.get(path) ?? '']);
    };
    const corrected = this.#labs.filter((lab) => !isChanged(lab)).flatMap((lab) => codeIn(stored, lab));
    // Where two labs share a file, the newer version wins.
    const changed = this.#labs.filter(isChanged).flatMap((lab) => codeIn(newer, lab));
    return corrected.length === 0
      ? newer
      : { ...newer, files: new Map([...newer.files, ...corrected, ...changed]) };
  }

  #hashes(sources: Sources): CodeHashes {
    return Object.fromEntries(
      this.#labs.flatMap((lab) => {
        if (isInOtherLanguage(sources)) return [[lab.id, hashOfFiles(sources.files)]];
        const files = locateEntry(lab, sources).sources?.files;
        return files === undefined ? [] : [[lab.id, hashOfCode(lab.entry, files)]];
      }),
    );
  }

  #keep(record: Replacement, correction: Sources): void {
    const { folder, ...stored } = record;
    const fill = (empty: string): void => {
      const sources = join(empty, basename(this.#sourcesOf(record)));
      for (const [path, text] of filesToCopy(correction))
        writeWhole(join(sources, path), text, { isPrivate: true });
      writeWhole(join(empty, RECORD), toJson(stored), { isPrivate: true });
    };
    writeFolder(join(this.#folder, folder), fill, { isPrivate: true, replaces: true });
  }

  #stored(engine: Reader, record: Replacement): Promise<Sources | undefined> {
    return sourcesIn(engine, { name: record.name, path: this.#sourcesOf(record) });
  }

  #replace(own: Omit<Submission, 'handin'>, record: Replacement): Submission {
    const { problem: _, notes: __, holds: ___, ...submission } = own;
    const handin = { name: record.name, path: this.#sourcesOf(record) };
    return { ...submission, handin, notes: [noteOn(record.folder, record.file)] };
  }

  /** The folder is named after the correction, because stored runs are looked up by folder name. */
  #sourcesOf({ folder, file }: Replacement): string {
    return join(this.#folder, folder, safeFolderName(file.replace(ARCHIVE_NAME, '')));
  }
}

/** Reads the corrections that are stored in a folder. */
export function readRecords(folder: string): Replacement[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder).flatMap((name) => {
    try {
      const record = recordSchema.parse(JSON.parse(readFileSync(join(folder, name, RECORD), 'utf8')));
      return [{ ...record, folder: name }];
    } catch {
      return [];
    }
  });
}

/**
 * Finds a submission from the path that {@link placeOf} returned. If the path is a single file, the student's other
 * files are included.
 */
function handinAt(name: string, place: string, labs: readonly LabInfo[]): SubmissionLocation | undefined {
  const stats = statSync(place, { throwIfNoEntry: false });
  if (stats === undefined) return undefined;
  if (stats.isDirectory() || ARCHIVE_NAME.test(place)) return { name, path: place };
  const folder = dirname(place);
  const all = new ClassFolder(folder, labs).submissions();
  const own = all.find(({ handin }) => placeOf(handin) === place);
  return own?.problem === undefined ? own?.handin : undefined;
}

async function sourcesIn(engine: Reader, location: SubmissionLocation): Promise<Sources | undefined> {
  const read = await engine.readSubmission(location);
  return read.ok ? read.sources : undefined;
}

/**
 * Lists the files of a submission. We need their times, because overwriting a file doesn't change the time of its
 * folder.
 */
function pathsIn({ path, files }: SubmissionLocation, sources: Sources | undefined): string[] {
  if (files !== undefined) return [...files.values()];
  const names = ARCHIVE_NAME.test(path) ? [] : [...(sources?.files.keys() ?? [])];
  return [path, ...names.map((name) => join(path, name))];
}

function modifiedAt(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}

/** The note on a row whose code came from a correction. */
export function noteOn(name: string, file: string): Text {
  const folder = safeFolderName(name);
  return msg`${show(file)} was graded in place of the student's submission. To undo this, delete
        replacements/${folder} from the results folder.`;
}

/** The path of a submission, or of its first file. */
export function placeOf({ path, files }: SubmissionLocation): string {
  const [first = path] = [...(files?.values() ?? [])].sort();
  return first;
}
