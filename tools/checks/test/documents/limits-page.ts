/* Generates docs/limits.md from the constants that the code enforces. */
import { MAX_BUNDLE_CHARS } from '../../../../test-harness/runner/src/bundle/build-request.ts';
import { OTHER_LIMITS } from '../../../../test-harness/runner/src/submission/other-files.ts';
import { INGEST_LIMITS } from '../../../../test-harness/runner/src/submission/sources.ts';
import { BACKUP_LIMITS } from '../../../cluster/src/backup/header.ts';

type Row = readonly [what: string, limit: string];

/** The rows of each input. */
const INPUTS: Readonly<Record<string, readonly Row[]>> = {
  'a submission': [
    ['an archive', bytes(INGEST_LIMITS.archiveBytes)],
    ['a compressed tar, unpacked', bytes(INGEST_LIMITS.unpackedBytes)],
    ['files and folders of any kind', count(INGEST_LIMITS.entries)],
    ['source files', count(INGEST_LIMITS.files)],
    ['one source file', bytes(INGEST_LIMITS.fileBytes)],
    ['all source files', bytes(INGEST_LIMITS.totalBytes)],
    ['the code and its imports, bundled', count(MAX_BUNDLE_CHARS, 'characters')],
    ['one data file that Go code reads', bytes(OTHER_LIMITS.fileBytes)],
    ['all data files that Go code reads', bytes(OTHER_LIMITS.totalBytes)],
    ['nested folders', count(INGEST_LIMITS.depth, 'levels')],
    ["a file's name", count(INGEST_LIMITS.nameCharacters, 'characters')],
    ["a file's path", count(INGEST_LIMITS.pathCharacters, 'characters')],
  ],

  'the record of a failed run': [],

  'a Redis client': [],

  'a store': [],

  'a backup': [
    ['the data of one group', bytes(BACKUP_LIMITS.groupBytes)],
    ['groups, including removed ones', count(BACKUP_LIMITS.groups)],
    ['the header', bytes(BACKUP_LIMITS.headerBytes)],
  ],

  'a MapReduce job': [],
};

function count(amount: number, unit = ''): string {
  return `${amount.toLocaleString('en-US')} ${unit}`.trim();
}

/** Uses the largest unit that keeps the number whole. */
function bytes(amount: number): string {
  const units = ['bytes', 'KiB', 'MiB', 'GiB'];
  const power = units.findLastIndex((_, i) => amount % 1024 ** i === 0);
  return count(amount / 1024 ** power, units[power]);
}

/** Returns the text of the page. */
export function limitsPage(): string {
  const rows = Object.entries(INPUTS).flatMap(([input, limits]) =>
    limits.map(([what, limit], i) => `| ${i === 0 ? `**${input}** ` : ''}| ${what} | ${limit} |`),
  );
  return `# Limits

Lockstep refuses an input that is past one of these limits, and names the limit, unless the row says otherwise.
The limits that a lab's tests set on messages and time are in its handout. This page is generated from the code.

| input | what is limited | limit |
|---|---|--:|
${rows.join('\n')}
`;
}
