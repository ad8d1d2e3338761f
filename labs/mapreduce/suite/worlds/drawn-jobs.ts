import { DEFAULT_SPLIT_BYTES } from '@lockstep/api';
import { drawEach } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { JobOptions } from '../../src/job-options.ts';
import { ODD_KEYS } from '../../src/odd-apps.ts';
import { recordsOf } from '../../src/sequential.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';

/** The kinds of jobs. */
const JOB = {
  app: [
    'word-count',
    'combined-word-count',
    'sum',
    'combined-sum',
    'indexer',
    'ordered',
    'odd',
    'odd-with-all',
    'tagged',
  ],
  files: [0, 1, 1, 2, 2, 5, 5, 9],
  lines: [1, 2, 16, 33],
  vocabulary: [1, 5, 40, 150],
  /** An extra file with an awkward shape. See {@link FORMS}. */
  form: [
    'none',
    'empty',
    'one line end',
    'only line ends',
    'no line end',
    'aligned',
    'nearly aligned',
    'odd spaces',
  ],
  /** An extra file that repeats a word this many times on each line. */
  repeats: [0, 0, 255, 2_049],
  /** An extra file with this many words that occur nowhere else. */
  ownWords: [0, 0, 0, 0, 0, 0, 0, 0, 0, 2_500],
  reduceTasks: [1, 2, 4, 8, 17],
  splitBytes: [64, 256, 600, 8_192, 100_000, 100_000],
  memoryBytes: [512, 4_096, 67_108_864, 67_108_864],
  /** Adds records and a key on which the application fails. */
  isPoisoned: [false, false, false, true],
  /** If true, the job leaves out every optional setting. */
  usesDefaults: [false, false, false, false, true],
} as const;

/** A job that a seed has drawn. */
export type DrawnJob = Drawn<typeof JOB>;

/** Draws a job. */
export function drawJob(draw: Draw): DrawnJob {
  return drawEach(draw, JOB);
}

const half = (splitBytes: number, offset: number): string =>
  Array.from({ length: 9 }, (_, i) => `${i} ${'x'.repeat(splitBytes / 2 - 3 + offset)}\n`).join('');

/** Texts that make it easy to lose data at the end of a file or a split. */
const FORMS: Readonly<Record<DrawnJob['form'], (splitBytes: number) => string>> = {
  none: () => '',
  empty: () => '',
  'one line end': () => '\n',
  'only line ends': (splitBytes) => '\n'.repeat(Math.min(splitBytes, 70)),
  'no line end': () => '1 the last word',
  aligned: (splitBytes) => half(splitBytes, 0),
  'nearly aligned': (splitBytes) => half(splitBytes, 1),
  // None of these characters ends a line, so all of them belong to the record.
  'odd spaces': () => '1 so \r\n2  so\t\n 3 so\u2028so\u0085 \n\ufeff4 so\v\f\r',
};

/** Distinct words that differ in one Chinese character. The line spans at most a dozen splits. */
function ownWordsOf({ ownWords, splitBytes }: DrawnJob): string[] {
  return Array.from(
    { length: Math.min(ownWords, 2 * splitBytes) },
    (_, i) => `own${String.fromCharCode(0x4e00 + i)}`,
  );
}

/** True for a record or key on which the poisoned application fails. */
const isBad = (record: string): boolean => record === '' || record.includes('poison');

/** Inserts a bad record at a random line. */
function withPoison(text: string, number: number, draw: Draw): string {
  const lines = text.split('\n');
  lines.splice(draw.integer(0, lines.length - 1), 0, `${number} poison`);
  return lines.join('\n');
}

/** The outcome of a poisoned job: bad records are skipped, a retry succeeds, or the job fails. */
export type PoisonOutcome = 'skipped' | 'at first' | 'map' | 'reduce' | 'partition' | 'no input';

/**
 * The approximate limit on the number of map tasks. Lines are aligned with split boundaries only up to a split size
 * of `LONGEST_FORM`.
 */
const MAX_TASKS = 40;
const LONGEST_FORM = 800;

/** Builds the inputs and options of a drawn job. */
export function makeJob(draw: Draw, drawn: DrawnJob, outcome: PoisonOutcome = 'skipped'): JobOptions {
  const { app, form, repeats, ownWords, reduceTasks, memoryBytes, isPoisoned, usesDefaults } = drawn;
  const plain = drawInputs(draw, { ...drawn, files: Math.max(drawn.files, isPoisoned ? 1 : 0) });
  // Keep the number of tasks low, and the split size even.
  const bytes = plain.reduce((sum, { text }) => sum + text.length, 0);
  const splitBytes = Math.max(drawn.splitBytes, 2 * Math.ceil(bytes / 2 / MAX_TASKS));
  const more: Input[] =
    form === 'none'
      ? []
      : [{ path: 'in/form/été.txt', text: FORMS[form](Math.min(splitBytes, LONGEST_FORM)) }];
  // A line spans at most a dozen splits, because each split is a task.
  const words = Math.min(repeats, 4 * splitBytes);
  // With large splits, repeat the word so often that its values don't fit in one block.
  const lines = Array.from({ length: splitBytes > 10_000 ? 5 : 2 }, (_, i) => `${i}${' o'.repeat(words)}\n`);
  if (words > 0) more.push({ path: 'in/repeats', text: lines.join('') });
  if (ownWords > 0) more.push({ path: 'in/own-words', text: `1 ${ownWordsOf(drawn).join(' ')}\n` });
  const job = { reduceTasks, ...(usesDefaults ? {} : { splitBytes }) };
  if (!isPoisoned) return { app, inputs: [...plain, ...more], memoryBytes, usesDefaults, job };
  const inputs = plain.map(({ path, text }, i) => ({
    path,
    text: i % 2 === 0 ? withPoison(text, i, draw) : text,
  }));
  const made = { inputs, memoryBytes, usesDefaults, job };
  switch (outcome) {
    case 'skipped':
      return { ...made, app: 'poisoned-corners', isBad, job: { ...job, skipBadRecords: true } };
    case 'map':
      return { ...made, app: 'poisoned-corners', isBad };
    case 'reduce':
      return { ...made, app: 'failing-reduce' };
    case 'partition':
      return { ...made, app: 'failing-partition', job: { ...job, reduceTasks: reduceTasks + 1 } };
    case 'at first':
      return { ...made, app: 'failing-at-first' };
    case 'no input':
      return { ...made, app, job: { ...job, inputs: [...inputs.map(({ path }) => path), 'in/none'] } };
  }
}

/** Counts the records of each map task. A record belongs to the split in which it starts. */
export function recordsOfMaps({ inputs, job }: JobOptions): number[] {
  const { splitBytes = DEFAULT_SPLIT_BYTES } = job ?? {};
  const bytesOf = (text: string): number => new TextEncoder().encode(text).length;
  return inputs.flatMap((input) => {
    const counts = Array.from({ length: Math.ceil(bytesOf(input.text) / splitBytes) }, () => 0);
    let at = 0;
    for (const line of recordsOf(input)) {
      const task = Math.floor(at / splitBytes);
      counts[task] = (counts[task] ?? 0) + 1;
      at += bytesOf(line) + 1;
    }
    return counts;
  });
}

/** The approximate duration of the longest map task and the longest reduce task, in ms. */
export const PACE = { mapMs: [0, 100, 700, 3_000], reduceMs: [0, 100, 700, 3_000] } as const;

/** The most time that all records or all keys may take, in ms. One worker may have to process all of them twice. */
const PHASE_MS = 20_000;

/** The virtual time limit of a run, in ms. A job's own deadline comes earlier. */
export const TIME_LIMIT_MS = 600_000;

/** Computes how long the application takes per record and per key. */
export function paceOf(
  made: JobOptions,
  drawn: DrawnJob,
  { mapMs, reduceMs }: Drawn<typeof PACE>,
): { readonly recordMs: number; readonly keyMs: number } {
  const records = made.inputs.flatMap(recordsOf).length;
  const { app, vocabulary, reduceTasks } = drawn;
  const all = app.startsWith('odd') ? ODD_KEYS : vocabulary + ownWordsOf(drawn).length;
  const keys = Math.ceil(all / reduceTasks);
  return {
    recordMs: Math.min(mapMs / Math.max(1, ...recordsOfMaps(made)), PHASE_MS / Math.max(1, records)),
    keyMs: Math.min(reduceMs / keys, PHASE_MS / (2 * all)),
  };
}
