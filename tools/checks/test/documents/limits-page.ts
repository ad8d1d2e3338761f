/* Generates docs/limits.md from the constants that the code enforces. */
import { MAX_BUNDLE_CHARS } from '../../../../test-harness/runner/src/bundle/build-request.ts';
import { OTHER_LIMITS } from '../../../../test-harness/runner/src/submission/other-files.ts';
import { INGEST_LIMITS } from '../../../../test-harness/runner/src/submission/sources.ts';
import { BACKUP_LIMITS } from '../../../cluster/src/backup/header.ts';
import { HISTORY_LIMITS } from '../../../../libs/linearizability/src/history-limits.ts';
import { RUN_FILE_LIMITS } from '../../../../test-harness/simulator/src/failure/run-file-limits.ts';
import { JEPSEN_LIMITS } from '../../../cli/src/histories/jepsen/entries.ts';
import { MAX_JEPSEN_MB } from '../../../cli/src/histories/read-history.ts';
import { TEACHERS_FILE_LIMIT } from '../../../grader/src/formats/tables.ts';
import { MAX_DATE_CHARACTERS } from '../../../grader/src/time/date-times.ts';
import { MARKDOWN_LIMITS } from '../../../handouts/src/markdown.ts';
import { HANDOUT_LIMIT } from '../../../handouts/src/steps.ts';
import { LINK_LIMITS } from '../../../site/src/shared-run.ts';
import * as REDIS from '../../../cluster/src/redis/limits.ts';
import { MR_LIMITS } from '../../../mr/src/limits.ts';
import { MAX_DETAIL } from '../../../../test-harness/simulator/src/trace/detail.ts';
import {
  MAX_COMPARED_PARTS,
  MAX_SHOWN_PARTS,
} from '../../../../test-harness/simulator/src/trace/read-budget.ts';
import { MAX_RECORDING_MS } from '../../../runs/src/failures/recording-time.ts';
import { SHARING_LIMITS } from '../../../../libs/api/src/part-count.ts';
import { MAX_VALUE_DEPTH } from '../../../../libs/api/src/value.ts';
import { MAX_MEMORY_BYTES } from '../../../../libs/guest-machine/src/memory.ts';
import { BUG_FILE_LIMIT } from '../../../../test-harness/runner/src/submission/read-bug.ts';
import { MAX_COPY_BYTES } from '../../../../test-harness/simulator/src/world/copy.ts';
import { IMAGE_LIMIT } from '../../../cli/src/commands/guest/guest.ts';
import { EXPLAINED_LIMIT } from '../../../cli/src/commands/mutants/mutants.ts';
import { LOCK_LIMIT } from '../../../cli/src/grading/lock-file.ts';
import { CLASS_ZIP_LIMITS } from '../../../grader/src/read/download/class-archive.ts';
import { MAX_TEST_RESULTS } from '../../../grader/src/grade/grade-folder.ts';
import { MAX_YAML_DEPTH } from '../../../grader/src/formats/yaml-depth.ts';
import { MAX_JSON_DEPTH, RESULTS_LIMIT } from '../../../runs/src/read-json.ts';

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

  'a value that code sends or stores': [
    ['its size in the simulator', bytes(MAX_COPY_BYTES)],
    ['nested arrays and objects', count(MAX_VALUE_DEPTH, 'levels')],
    [
      `fields and items, if shared parts or array holes make its copy over ${SHARING_LIMITS.growth} times as large ` +
        `(${SHARING_LIMITS.textPerPart} characters or bytes count as one)`,
      count(SHARING_LIMITS.parts),
    ],
  ],

  "a teacher's files": [
    ['settings, a roster, a gradebook or another list', count(TEACHERS_FILE_LIMIT.mib, 'MiB')],
    ['nested lists and maps in YAML', count(MAX_YAML_DEPTH, 'levels')],
    [
      "a class's zip (a larger one is taken for a submission, so unpack it)",
      count(CLASS_ZIP_LIMITS.size.mib, 'MiB'),
    ],
    ["files and folders in a class's zip (the same)", count(CLASS_ZIP_LIMITS.entries)],
    ["a class's zip, unpacked", count(CLASS_ZIP_LIMITS.size.mib, 'MiB')],
    ['`results.json`, expected scores, or the results of `mutants`', count(RESULTS_LIMIT.mib, 'MiB')],
    ['results in one output folder: one for each submission and test', count(MAX_TEST_RESULTS)],
    ['a lock file', count(LOCK_LIMIT.mib, 'MiB')],
    ['nested arrays and objects in results or a lock file', count(MAX_JSON_DEPTH, 'levels')],
    ['a bug file', count(BUG_FILE_LIMIT.mib, 'MiB')],
    ['a list of explained mutants', count(EXPLAINED_LIMIT.mib, 'MiB')],
    ["a date; a longer text isn't read as one", count(MAX_DATE_CHARACTERS, 'characters')],
    ['a handout', count(HANDOUT_LIMIT.mib, 'MiB')],
    ['nested lists, quotes and emphasis in a handout', count(MARKDOWN_LIMITS.depth, 'levels')],
    [
      "a handout's paragraph, list or table, apart from pictures",
      count(MARKDOWN_LIMITS.paragraphCharacters, 'characters'),
    ],
  ],

  'a history': [
    ['the file', count(HISTORY_LIMITS.characters, 'characters')],
    ['operations', count(HISTORY_LIMITS.operations)],
    ['one operation', count(HISTORY_LIMITS.operationCharacters, 'characters')],
    ['nested lists and objects in a value', count(HISTORY_LIMITS.depth, 'levels')],
    ['a Jepsen history', count(MAX_JEPSEN_MB, 'MB')],
    ["a Jepsen history's lines", count(JEPSEN_LIMITS.lines)],
    ['a keyword, symbol or number in EDN', count(JEPSEN_LIMITS.wordCharacters, 'characters')],
  ],

  'a failure file or a shared run': [
    ['the file', count(RUN_FILE_LIMITS.size.mib, 'MiB')],
    ['JSON values', count(RUN_FILE_LIMITS.values)],
    ['nested arrays and objects', count(RUN_FILE_LIMITS.depth, 'levels')],
    ['a link', count(LINK_LIMITS.mib, 'MiB')],
    ['a link, unpacked', count(LINK_LIMITS.unpackedMib, 'MiB')],
  ],

  'the record of a failed run': [
    ['fields and items read to show one value (the rest is cut)', count(MAX_SHOWN_PARTS)],
    ['the text of one value (the rest is cut)', count(MAX_DETAIL, 'characters')],
    ["fields and items compared for one change (a field's history marks the gap)", count(MAX_COMPARED_PARTS)],
    [
      'CPU time for all failures of a submission in a lab (the others replay, but have no timeline)',
      count(MAX_RECORDING_MS.typeScript / 1000, 's'),
    ],
    ['the same in Go', count(MAX_RECORDING_MS.go / 1000, 's')],
  ],

  'a Redis client': [
    ['a key or value', bytes(REDIS.MAX_STRING_BYTES)],
    ['a command or transaction', bytes(REDIS.MAX_REQUEST_BYTES)],
    ['the arguments of a command or transaction', count(REDIS.MAX_ARGUMENTS)],
    ['an inline command, as typed into `telnet`', bytes(REDIS.MAX_LINE_BYTES)],
    ['the values in a reply', bytes(REDIS.MAX_REPLY_BYTES)],
    ['the values that a command or transaction reads, in `shardkv`', bytes(REDIS.MAX_REPLY_BYTES)],
    ['connections to one node', count(REDIS.MAX_CLIENTS)],
  ],

  'a backup': [
    ['the data of one group', bytes(BACKUP_LIMITS.groupBytes)],
    ['groups, including removed ones', count(BACKUP_LIMITS.groups)],
    ['the header', bytes(BACKUP_LIMITS.headerBytes)],
  ],

  'a guest program': [
    ['the image', count(IMAGE_LIMIT.mib, 'MiB')],
    ['`--memory`', bytes(MAX_MEMORY_BYTES)],
  ],

  'a MapReduce job': [
    ['map tasks: one for each file, or for each `--split` of it', count(MR_LIMITS.mapTasks)],
    ['`--reduce`', count(MR_LIMITS.reduceTasks)],
    ['`--workers`', count(MR_LIMITS.workers)],
    ['`--words` of `mr input`', count(MR_LIMITS.words)],
  ],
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
