import { renderAnswers, renderSheet, rowInEnglish, type Sheet } from '@lockstep/grader';
import { REPORT, writeFailure } from '@lockstep/grader/publish/folder/failure-pages';
import { writeWhole } from '@lockstep/files';
import { safeFolderName, toJson } from '@lockstep/runs';
import type { Failure } from '@lockstep/test-harness/trace';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { pageLanguageOptions } from '../../grading/page-language-options.ts';

const PRIVATE = { isPrivate: true };

type Localizer = ReturnType<typeof pageLanguageOptions>['localizer'];

/** The folder of an oral check. Wherever a command stops, the teacher's copy has the answers to every sheet. */
export class OralFolder {
  readonly sheets: string;
  readonly report: string;
  readonly #path: string;
  readonly #localizer: Localizer;
  /** The answers, by the name of their file. */
  readonly #stored = new Map<string, Sheet>();

  constructor(path: string, localizer: Localizer) {
    this.#path = path;
    this.#localizer = localizer;
    this.sheets = join(path, 'sheets');
    this.report = join(path, REPORT);
    const answers = join(path, 'answers');
    for (const name of existsSync(answers) ? readdirSync(answers).sort() : [])
      if (name.endsWith('.json'))
        this.#stored.set(name, JSON.parse(readFileSync(join(answers, name), 'utf8')) as Sheet);
  }

  /** Whether the folder holds a sheet for this student. */
  hasSheet(student: string): boolean {
    return existsSync(join(this.sheets, `${safeFolderName(student)}.html`));
  }

  /** Replaces a student's sheet, its answers, and their failures by path. */
  async replace({ row, questions }: Sheet, failures: ReadonlyMap<string, Failure>): Promise<void> {
    const name = safeFolderName(row.name);
    const [page, sheet] = [
      join(this.sheets, `${name}.html`),
      { row: rowInEnglish({ ...row, labs: [] }), questions },
    ];
    rmSync(page, { force: true });
    for (const [path, failure] of failures) await writeFailure(this.#path, path, failure, this.#localizer);
    writeWhole(join(this.#path, 'answers', `${name}.json`), toJson(sheet), PRIVATE);
    this.#stored.set(`${name}.json`, sheet);
    const all = [...this.#stored.keys()].sort().flatMap((key) => this.#stored.get(key) ?? []);
    writeWhole(
      this.report,
      renderAnswers(
        all.filter((one) => one.questions.length > 0),
        this.#localizer,
      ),
      PRIVATE,
    );
    if (questions.length > 0) writeWhole(page, renderSheet(sheet, this.#localizer), PRIVATE);
  }
}
