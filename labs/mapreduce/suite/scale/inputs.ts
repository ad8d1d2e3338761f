import type { JobOptions } from '../../src/job-options.ts';
import { COUNTED, FLAKY, LISTED, MAP_POISON, REDUCE_POISON } from '../../src/scaled-apps.ts';
import type { SizedJob } from './plan.ts';

/** Returns the key that comes last in the application's order. Its call of reduce takes two worker timeouts. */
export function lastKeyOf({ style }: SizedJob): string {
  return style.app === 'scaled' ? 'zz' : 'AA';
}

const MAX_BAD_KEYS = 34;

/** The position of a late bad record. Every attempt has to map the earlier records again. */
const LATE_RECORD = 1_100;

/** The memory limit of a job with many spills. Each of its large records emits about this much. */
const SPILL_BYTES = 256;

/** Approximate limits on the number of data blocks in a job, and on the number of pieces of map output. */
const MAX_BLOCKS = 150;
const MAX_PIECES = 3_000;

/** The fields of a record after its number. See `scaled-apps.ts`. */
type Line = readonly [key: string, copies: number, text?: string];

const times = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i));

/**
 * Returns a text of about `bytes` bytes. It has multi-byte characters, and its pattern doesn't line up with any block
 * size.
 */
function filler(bytes: number): string {
  return 'abcdefghijklmnopqrstuvwxyzé01234567'.repeat(Math.floor(bytes / 36)) + 'x'.repeat(bytes % 36);
}

function bulkyLine(bulk: SizedJob['style']['bulk'], i: number): Line {
  if (bulk === 'key') return [`${filler(SPILL_BYTES)}${i % 50}`, 1];
  return ['bulk', 0, `${bulk === 'list' ? LISTED : ''}${i}${filler(SPILL_BYTES)}`];
}

/** Returns the lines of each input file. */
function filesOf(drawn: SizedJob): (readonly Line[])[] {
  const { sizes, style } = drawn;
  const { records = 0, values = 0, recordBytes = 0, keyBytes = 0, counters = 0 } = sizes;
  const { files = 0, splits = 0, reduceTasks = 2, spills = 0, badRecords = 0 } = sizes;
  // Don't use flaky records if bad records are skipped, because a record that failed on two machines would be skipped
  // too.
  const flaky = style.trouble === 'flaky' && badRecords === 0 && splits === 0 ? FLAKY : '';
  const late = style.trouble === 'late' ? Math.min(records - 1, LATE_RECORD) : -1;
  return [
    [
      ['constructor', 1, COUNTED],
      [lastKeyOf(drawn), 1],
      ...times(Math.min(reduceTasks, 30), (i): Line => [`k${i}`, 1]),
    ],
    ...times(files + 1, (i): Line[] => [[`k${i % 7}`, 1, i < 12 ? flaky : '']]),
    times(records, (i): Line => [`k${i}`, 1, i === late ? MAP_POISON : '']),
    values === 0 ? [] : [['k0', values]],
    recordBytes === 0
      ? []
      : [
          ['k1', 1],
          ['k1', 0, filler(recordBytes)],
          ['k2', 1],
        ],
    keyBytes === 0 ? [] : times(2, (i): Line => [`${filler(keyBytes - 1)}${i}`, 1]),
    times(counters, (i): Line => [`counter-${i}`, 0, COUNTED]),
    times(Math.ceil(splits / 60), (i): Line => [`k${i}`, 0, filler(52)]),
    times(spills, (i) => bulkyLine(style.bulk, i)),
    badRecords === 0 ? [] : [['k0', 1], ...times(badRecords, (): Line => ['k0', 1, MAP_POISON]), ['k1', 1]],
    // With two reduce tasks, both partition functions put all these keys in the same task.
    times(Math.min(badRecords, MAX_BAD_KEYS), (i): Line => [`${REDUCE_POISON}${i}-${i}.`, 1]),
  ].filter((lines): lines is Line[] => lines.length > 0);
}

/** A job's options, and the amounts that its limits are derived from. */
export interface BuiltJob {
  readonly options: JobOptions & Required<Pick<JobOptions, 'blockBytes'>>;
  /** The size of the intermediate data, if each pair is stored by itself. */
  readonly pairBytes: number;
  readonly longestLineBytes: number;
  readonly badRecords: number;
  readonly badKeys: number;
  /** The maximum number of attempts in which the application throws. */
  readonly failures: number;
}

/** True for the records and keys on which the application always throws. */
export const isBad = (record: string): boolean =>
  record.endsWith(MAP_POISON) || record.startsWith(REDUCE_POISON);

/** Builds the inputs and options of a job. */
export function buildJob(drawn: SizedJob): BuiltJob {
  const { sizes, style, blockBytes } = drawn;
  const files = filesOf(drawn);
  const inputs = files.map((lines, file) => ({
    path: file === 0 ? 'in/a b,c:d.txt' : `in/${file}`,
    text: lines.map(([key, copies, text = ''], i) => `${i} ${key} ${copies} ${text}\n`).join(''),
  }));
  const all = files.flat();
  const sum = (of: (line: Line) => number): number => all.reduce((total, line) => total + of(line), 0);
  const pairBytes = sum(([key, copies, text = '']) => (copies + 1) * (key.length + 16) + text.length);
  const badRecords = sum(([, , text]) => Number(text === MAP_POISON));
  const badKeys = sum(([key]) => Number(isBad(key)));
  const { splits = 0, spills = 0, reduceTasks = 2 } = sizes;
  const largest = Math.max(...inputs.map(({ text }) => text.length));
  const isLarge = sizes.records !== undefined;
  const pieces = isLarge ? style.pieces : splits;
  const memoryBytes = isLarge && style.fills > 0 ? Math.ceil(pairBytes / style.fills) : undefined;
  // Every attempt reads its input again.
  const leastBlock = Math.ceil(Math.max(pairBytes, largest * badRecords, splits * 16) / MAX_BLOCKS);
  return {
    options: {
      app: style.app,
      inputs,
      isBad,
      longCalls: [[lastKeyOf(drawn), 2 * style.workerTimeoutMs]],
      ...(spills > 0 ? { memoryBytes: SPILL_BYTES } : memoryBytes === undefined ? {} : { memoryBytes }),
      blockBytes: {
        shared: Math.max(blockBytes.shared, leastBlock),
        local: Math.max(blockBytes.local, leastBlock),
      },
      job: {
        reduceTasks: Math.min(reduceTasks, Math.ceil(MAX_PIECES / (files.length + splits + spills))),
        workerTimeoutMs: style.workerTimeoutMs,
        backupTasks: false,
        ...(pieces > 0 ? { splitBytes: Math.max(1, Math.round(largest / pieces)) } : {}),
        ...(badRecords > 0 ? { skipBadRecords: true } : {}),
      },
    },
    pairBytes,
    longestLineBytes: all.reduce(
      (most, [key, , text = '']) => Math.max(most, 2 * (key.length + text.length) + 16),
      0,
    ),
    badRecords,
    badKeys,
    failures: 2 * (badRecords + badKeys) + style.workers * sum(([, , text]) => Number(text === FLAKY)),
  };
}
