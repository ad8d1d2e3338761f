import { msg, textOfError } from '@lockstep/sentences';
import { copyWhole, writeFolder, writeWhole } from '@lockstep/files';
import { safeFolderName, toJson } from '@lockstep/runs';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseFailure, type Failure } from '@lockstep/test-harness/trace';
import { GradingError } from '../../formats/grading-error.ts';
import { toStoredResults } from '../../formats/phrases.ts';
import { readResults, readTimes } from '../../formats/read-results.ts';
import type { PageLocalizer } from '../report/language.ts';
import { renderReport } from '../report/page.tsx';
import type { GradedClass, Results, Times } from '../../formats/results.ts';
import type { Similarity } from '../../similarity/similarity.ts';
import { StoredCode } from '../../similarity/stored-code.ts';
import { FAILURES, REPORT } from './failure-pages.ts';
import { removeFailures } from './own-files.ts';
import { UnfinishedFolder } from './unfinished-folder.ts';

const RESULTS = 'results.json';
const TIMES = 'times.json';
const REPLACEMENTS = 'replacements';
/** The subfolder for replaced results. */
const SET_ASIDE = 'earlier';
/** The subfolder for a grading in progress. */
const UNFINISHED = 'unfinished';
const PRIVATE = { isPrivate: true };

/** A class's results folder, as given by `--out`. */
export class ResultsFolder {
  readonly path: string;
  /** The output of a grading in progress. */
  readonly unfinished: UnfinishedFolder;

  readonly #localizer: PageLocalizer | undefined;
  #results: Results | undefined;
  #times: Times | undefined;
  #version = '';

  /** @param localizer the language of the pages, if not English. */
  constructor(path: string, localizer?: PageLocalizer) {
    this.path = resolve(path);
    this.#localizer = localizer;
    this.unfinished = new UnfinishedFolder(join(this.path, UNFINISHED), localizer);
    this.refresh();
  }

  /** The results as of the last {@link refresh}, or `undefined` if there are none or they can't be read. */
  get results(): Results | undefined {
    return this.#results;
  }

  /** How long those results took. */
  get times(): Times | undefined {
    return this.#times;
  }

  /** The folder where the paths in {@link times} start. If the results have moved alone, that is their former place. */
  get origin(): string {
    const { file, gradedIn } = this.#times?.settings ?? {};
    if (file === undefined || gradedIn === undefined || existsSync(resolve(this.path, file)))
      return this.path;
    return existsSync(resolve(gradedIn, file)) ? gradedIn : this.path;
  }

  /** Reads the results again if they have changed on disk. */
  refresh(): void {
    const file = join(this.path, RESULTS);
    const { ino, mtimeMs, size } = existsSync(file) ? statSync(file) : { ino: 0, mtimeMs: 0, size: 0 };
    const version = `${ino} ${mtimeMs} ${size}`;
    if (version === this.#version) return;
    this.#results = readResults(file);
    this.#version = version;
    this.#times = readTimes(join(this.path, TIMES));
  }

  /** The folder of stored runs. */
  get runs(): string {
    return join(this.path, 'runs');
  }

  /** The code that was graded. */
  get code(): StoredCode {
    return new StoredCode(join(this.path, 'code'));
  }

  /** The folder of corrected submissions. */
  get replacements(): string {
    return join(this.path, REPLACEMENTS);
  }

  /** True if `results.json` exists but is invalid, for example after a manual edit. */
  get isUnreadable(): boolean {
    return this.results === undefined && existsSync(join(this.path, RESULTS));
  }

  /** Reads a failure file that an earlier grading left at this path, even an interrupted one. */
  readonly earlierFailure = (path: string): Failure | undefined => {
    const own = this.unfinished.failure(path);
    if (own !== undefined) return own;
    try {
      return parseFailure(readFileSync(join(this.path, path), 'utf8'));
    } catch {
      return undefined;
    }
  };

  /** The folder that the next {@link setAside} will create. */
  nextAside(): string {
    const aside = join(this.path, SET_ASIDE);
    const taken = existsSync(aside) ? readdirSync(aside).map(Number).filter(Number.isFinite) : [];
    return join(aside, String(Math.max(0, ...taken) + 1));
  }

  /**
   * Moves the existing results and their pages to a new folder under `earlier/`.
   *
   * @param isOtherClass also move the corrected submissions.
   */
  setAside(isOtherClass: boolean): void {
    const aside = this.nextAside();
    mkdirSync(aside, { recursive: true, mode: 0o700 });
    for (const name of [FAILURES, REPORT, TIMES, RESULTS, ...(isOtherClass ? [REPLACEMENTS] : [])]) {
      if (existsSync(join(this.path, name))) renameSync(join(this.path, name), join(aside, name));
    }
  }

  /**
   * Copies the existing results to a new folder under `earlier/`.
   *
   * @param rows the rows whose failure files to copy. Those of a whole class would soon fill the disk.
   */
  copyAside(rows: readonly string[]): void {
    const failures = rows
      .map((name) => join(FAILURES, safeFolderName(name)))
      .filter((folder) => existsSync(join(this.path, folder)))
      .flatMap((folder) => readdirSync(join(this.path, folder)).map((file) => join(folder, file)));
    const files = [REPORT, TIMES, RESULTS, ...failures].filter((file) => existsSync(join(this.path, file)));
    const fill = (aside: string): void => {
      for (const file of files) copyWhole(join(this.path, file), join(aside, file), PRIVATE);
    };
    writeFolder(this.nextAside(), fill, PRIVATE);
  }

  /**
   * Writes the results and the report, and moves the failure files into place. Throws {@link GradingError} if the
   * folder isn't writable.
   *
   * @param updated the rows that this grading wrote. Other rows keep their failure files. Default: all.
   */
  async write(
    {
      results,
      times,
      similarity,
    }: Pick<GradedClass, 'results' | 'times'> & { readonly similarity?: Similarity | undefined },
    updated?: ReadonlySet<string>,
  ): Promise<void> {
    try {
      // These files change one by one, and old points must not be exported with the new list of uploads.
      this.unfinished.begin();
      this.#removeFailures(updated);
      this.unfinished.moveTo(this.path);
      const allTimes = updated === undefined ? times : this.#withEarlierTimes(times);
      writeWhole(
        join(this.path, REPORT),
        renderReport(results, allTimes, undefined, this.#localizer, similarity),
        PRIVATE,
      );
      writeWhole(join(this.path, TIMES), toJson(allTimes), PRIVATE);
      writeWhole(join(this.path, RESULTS), toJson(toStoredResults(results)), PRIVATE);
      this.unfinished.end();
    } catch (error) {
      throw new GradingError(msg`The results cannot be written to ${this.path}: ${textOfError(error)}`);
    }
  }

  #removeFailures(updated: ReadonlySet<string> | undefined): void {
    // Don't delete anything from a folder that we haven't written to before.
    if (!existsSync(join(this.path, RESULTS))) return;
    const stale = updated === undefined ? [''] : [...updated].map(safeFolderName);
    for (const name of stale) removeFailures(join(this.path, FAILURES, name));
  }

  #withEarlierTimes(times: Times): Times {
    const own = new Set(times.submissions.map(({ name }) => name));
    const others = (this.times?.submissions ?? []).filter(({ name }) => !own.has(name));
    return { ...times, submissions: [...others, ...times.submissions] };
  }
}
