import type { Sentence, Violation } from '@lockstep/test-harness/suite';
import { describeSources, quoted } from '../explain/causes.ts';
import type { FileChanged, JobPosted } from '../src/seen.ts';
import { hashOf } from '../src/sequential.ts';
import type { Watch } from '../src/watch.ts';
import { broken, say } from '../src/words.ts';
import type { MappedRecords } from './mapped-records.ts';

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
  violation(job: JobPosted | undefined, mapped: MappedRecords, watch: Watch): Violation | undefined {
    const [line = ''] = this.#lines;
    if (this.#first === undefined || job === undefined) return undefined;
    const unmapped = mapped.blame(job, this.#first, watch.interrupted);
    if (unmapped !== undefined) return unmapped;
    const { path, by } = this.#first;
    const all = job.expected.flatMap(linesOf);
    const values = { path, lacking: this.#lines.length, lines: all.length };
    const lacking = new Set(this.#lines);
    const isOfTheSign = all.every((one) => lacking.has(one) === hashOf(keyOf(one)) < 0);
    const key = watch.facts?.keyOf(line) ?? keyOf(line);
    const why = isOfTheSign ? [say('hashes below 0', {})] : whyMissing(watch, key);
    return broken('output/key missing', { ...values, key: quoted(key), why }, { node: by });
  }
}

function whyMissing(watch: Watch, key: string): Sentence[] {
  if (watch.reduced.has(key)) return [say('reduced, not written', {})];
  if (key === '') return [say('empty key', {})];
  return [say('never reduced', {}), ...describeSources(watch, key), say('store before reporting', {})];
}

function linesOf(text: string): string[] {
  return text.split('\n').filter((line) => line !== '');
}

/** Most applications start each line with the key. */
export function keyOf(line: string): string {
  return line.split(' ')[0] ?? '';
}
