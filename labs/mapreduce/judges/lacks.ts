import type { Violation } from '@lockstep/test-harness/suite';
import type { FileChanged, JobPosted } from '../src/seen.ts';
import { hashOf } from '../src/sequential.ts';
import { broken, say } from '../src/words.ts';
import type { MappedRecords } from './mapped-records.ts';

/** How many input files a message names. */
const MAX_FILES = 5;

/**
 * Collects outputs that are correct except for missing lines. We can't tell until the job ends whether those lines
 * went to another output.
 */
export class Lacks {
  readonly #lines: string[] = [];
  #first: Pick<FileChanged, 'path' | 'by'> | undefined;

  clear(): void {
    this.#lines.length = 0;
    this.#first = undefined;
  }

  /** Records an incorrect output. Returns false if it has other errors besides missing lines. */
  take({ path, by, content = '' }: FileChanged, expected: string): boolean {
    const lines = linesOf(content);
    const wanted = linesOf(expected);
    const present = new Set(lines);
    if (wanted.filter((line) => present.has(line)).join('\n') !== lines.join('\n')) return false;
    this.#lines.push(...wanted.filter((line) => !present.has(line)));
    this.#first ??= { path, by };
    return true;
  }

  /** Reports the lines that are missing from every output. Call it when the job has ended. */
  violation(job: JobPosted | undefined, mapped: MappedRecords): Violation | undefined {
    const [line = ''] = this.#lines;
    if (this.#first === undefined || job === undefined) return undefined;
    const unmapped = mapped.blame(job, this.#first);
    if (unmapped !== undefined) return unmapped;
    const { path, by } = this.#first;
    const all = job.expected.flatMap(linesOf);
    const values = { path, line: line.slice(0, 60), lacking: this.#lines.length, lines: all.length };
    const lacking = new Set(this.#lines);
    const isOfTheSign = all.every((one) => lacking.has(one) === hashOf(keyOf(one)) < 0);
    const from = Object.keys(job.records).filter((file) =>
      job.records[file]?.some((it) => it.includes(keyOf(line))),
    );
    const why = isOfTheSign
      ? say('hashes below 0', {})
      : say('mapped from', { files: from.length > MAX_FILES ? [...from.slice(0, MAX_FILES), '…'] : from });
    return broken('output/nowhere', { ...values, why }, { node: by });
  }
}

function linesOf(text: string): string[] {
  return text.split('\n').filter((line) => line !== '');
}

/** Most applications start each line with the key. */
export function keyOf(line: string): string {
  return line.split(' ')[0] ?? '';
}
