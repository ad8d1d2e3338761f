import type { Violation } from '@lockstep/test-harness/suite';
import { quoted } from '../explain/causes.ts';
import type { FileChanged, JobPosted, Mapping } from '../src/seen.ts';
import { broken, say } from '../src/words.ts';

/**
 * Remembers the records that map was called with. If an output is wrong, the report can then name a record that map
 * never got.
 */
export class MappedRecords {
  readonly #byPath = new Map<string, Set<string>>();

  clear(): void {
    this.#byPath.clear();
  }

  add({ path, line }: Mapping): void {
    this.#byPath.set(path, (this.#byPath.get(path) ?? new Set<string>()).add(line));
  }

  /**
   * If map got some records but not all, blames a wrong output on the first record that it missed.
   *
   * @param failed the file and the record of a map call that didn't return, if there was one.
   */
  blame(
    job: JobPosted,
    { path, by }: Pick<FileChanged, 'path' | 'by'>,
    failed?: { readonly of: string; readonly item: string },
  ): Violation | undefined {
    // An empty line produces no pairs, so skipping it can't be the cause.
    const missed = Object.entries(job.records).flatMap(([file, lines]) =>
      lines.flatMap((record, i) =>
        record === '' || this.#byPath.get(file)?.has(record) === true
          ? []
          : [{ file, record, line: i + 1, isLast: i === lines.length - 1 }],
      ),
    );
    const [first] = missed;
    if (first === undefined || this.#byPath.size === 0) return undefined;
    const { file, record, line, isLast } = first;
    const where = isLast ? say('last line', {}) : say('some line', { line });
    const why =
      failed?.of === file
        ? say('skip one record', { record: quoted(failed.item) })
        : say('check the splits', {});
    return broken(
      'output/unmapped',
      { path, file, record: record.slice(0, 60), where, count: missed.length, why },
      { node: by },
    );
  }
}
