import { idleRaft } from './run-cli.ts';

/** A path that a command writes to. */
export interface Output {
  /** `OUT` stands for the path, and `PORT` for a server of the test's that hangs up. */
  readonly command: string;
  /** Files or folders that the command reads, from {@link FILES}. */
  readonly inputs: readonly string[];
  /** For a folder: paths in it that the command needs for itself. */
  readonly needs?: readonly string[];
  /** The command's refusals, if it words them itself. */
  readonly says?: RegExp;
  /** Why the command has no `--force`. */
  readonly unforced?: string;
  /** Why the table doesn't run the command to its end, and which test does. */
  readonly slow?: string;
}

/** The user's files, before each command. */
export const FILES = {
  'history.jsonl': '{"client":1,"op":"get","key":"a","out":"","call":1,"ret":2}\n',
  'mine/raft.ts': idleRaft(),
  'code/ann/raft.ts': idleRaft(),
  'raft/bob/raft.ts': idleRaft(),
  'grading.yaml':
    'version: lockstep-grading/1\nseeds: 1\nlabs:\n  raft: { tests: [raft/A/initial-election] }\n',
  'gradebook.csv': 'Student,ID,Lab\n',
  'failure.json': '{}',
  'survivors.json': '{ "version": "lockstep-mutants/1", "lab": "raft", "seeds": [], "mutants": [] }',
  password: 'sesame\n',
  'text/a.txt': 'one two two\n',
};

const ONE_TEST = 'raft/A/initial-election';
const TEST = `test raft --impl mine --test ${ONE_TEST} --seed 1 --jobs 1`;
const NEEDS_CLUSTER = 'It needs real servers, which the tests of tools/cluster and tools/chaos start.';
const GRADE = 'grade code raft --config grading.yaml --jobs 1';

/** Each output, by its command and its option or argument. A key may go on after a colon. */
export const OUTPUTS: Readonly<Record<string, Output>> = {
  'check --html': { command: 'check history.jsonl --html OUT', inputs: ['history.jsonl'] },
  'test --json': { command: `${TEST} --json OUT`, inputs: ['mine/raft.ts'] },
  'test --junit': { command: `${TEST} --junit OUT`, inputs: ['mine/raft.ts'] },
  'view --out': { command: `view ${ONE_TEST} --impl mine --out OUT`, inputs: ['mine/raft.ts'] },
  'view --out: of a file': {
    command: 'view failure.json --out OUT',
    inputs: ['failure.json'],
    slow: 'The row above writes the same page.',
  },
  'submit --out': { command: 'submit raft mine --out OUT', inputs: ['mine/raft.ts'] },
  'mutants --json': {
    command: 'mutants raft --again survivors.json --json OUT',
    inputs: ['survivors.json'],
    slow: 'interruptions.full.test.ts repeats it.',
  },
  'autograder --to': {
    command: 'autograder --config grading.yaml --to OUT',
    inputs: ['grading.yaml'],
    slow: "The editions' interruptions.full.test.ts repeats it.",
  },
  'results export --to': {
    command: 'results export csv --from graded --roster gradebook.csv --to OUT',
    inputs: ['gradebook.csv', 'graded/results.json'],
  },
  'grade --out': {
    command: `${GRADE} --out OUT`,
    inputs: ['.'],
    needs: ['results.json', 'report.html', 'code/a.json', 'failures/a.txt', 'runs/a.txt', 'unfinished/a.txt'],
  },
  'grade --sources': { command: `${GRADE} --dry-run --sources OUT`, inputs: ['.'], needs: ['raft/info.csv'] },
  'compare --pages': {
    command: 'compare raft --seeds 1 --pages OUT',
    inputs: [],
    needs: ['index.html', 'raft.html'],
    slow: 'interruptions.full.test.ts repeats it.',
  },
  'site --out': {
    command: 'site --labs raft --with-solutions --out OUT',
    inputs: [],
    needs: ['index.html', 'service-worker.js', 'assets/app-0123456789ab.js'],
    slow: 'interruptions.full.test.ts repeats it.',
  },
  'course folder': {
    command: 'course OUT --labs raft',
    inputs: [],
    needs: ['README.md'],
    says: /is not empty|is a file/,
    unforced: 'It fills only an empty folder.',
    slow: 'A repeat needs --update, which the tests of the editions cover.',
  },
  'new folder': {
    command: 'new raft OUT --step 1',
    inputs: [],
    needs: ['raft.ts'],
    says: /already has code|is a file/,
    unforced: 'It only adds files.',
    slow: 'A repeat of --step is refused, because the folder has code.',
  },
  'mr input folder': {
    command: 'mr input OUT --files 1 --bytes 2000',
    inputs: [],
    needs: ['text-00.txt'],
    says: /--force|can't be written/,
  },
  'mr run --out': {
    command: 'mr run word-count text --sequential --reduce 1 --out OUT',
    inputs: ['text', '.'],
    needs: ['part-00000'],
    says: /input|theirs/,
    unforced: "A job's folder belongs to that job.",
    slow: 'The tests of tools/mr repeat it.',
  },
  'backup file': {
    command: 'backup OUT --port PORT --password-file password',
    inputs: ['password'],
    says: /is an input|--force|is not a regular file/,
    slow: NEEDS_CLUSTER,
  },
  'restore --data': {
    command: 'restore saved/kv.backup --data OUT',
    inputs: ['saved'],
    needs: ['notes.txt'],
    says: /is not empty|ENOTDIR/,
    unforced: 'It fills only an empty folder.',
    slow: 'A repeat is refused, because the folder has data.',
  },
  'standby --data': {
    command: 'standby --port PORT --data OUT',
    inputs: [],
    needs: ['cluster.json', 'restored-000000001.backup', 'code/kv.cjs'],
    says: /theirs/,
    unforced: "It never replaces a store's data.",
    slow: NEEDS_CLUSTER,
  },
  'run --data': {
    command: 'run kv --port PORT --data OUT',
    inputs: [],
    needs: ['cluster.json', 'code/kv.cjs', 'n1.sock'],
    says: /theirs/,
    unforced: "It never replaces a store's data.",
    slow: NEEDS_CLUSTER,
  },
  'chaos --out': {
    command: 'chaos kv --seconds 1 --out OUT',
    inputs: ['.'],
    needs: ['notes.txt', 'history.jsonl', 'cluster/notes.txt'],
    says: /contains other files|is a file/,
    unforced: 'It clears its folder, which must have no other use.',
    slow: NEEDS_CLUSTER,
  },
};

/** The options and arguments whose path is only read, in any command. */
export const READ_EVERYWHERE = [
  '--config',
  '--from',
  '--impl',
  '--password-file',
  '--patch',
  '--queue-password-file',
  '--secret-file',
  '--suite',
  '--with',
];

/** The other paths that are only read. */
export const READ = [
  'check history',
  'grade --compare',
  'grade --examples',
  'grade --expect',
  'grade --hardest-first',
  'grade path',
  'guest run file.elf',
  'mr run app',
  'mr run input',
  'mutants --again',
  'mutants --explained',
  'mutants --file',
  'replay failure.json',
  'restore file',
  'results export --roster',
  'submit folder',
  'view failure.json',
];
