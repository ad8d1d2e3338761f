import { violations } from '@lockstep/test-harness/suite';

const PROPERTIES = {
  completion: {
    headline: 'job ends too early',
    expected: 'the job and its workers end only when all output is complete',
  },
  'full disk': { headline: 'full disk' },
  'job completion': { headline: "job doesn't finish", expected: 'the job succeeds in time' },
  'leftover file': { headline: 'leftover file' },
  'no parallelism': { headline: 'no parallelism' },
  output: { headline: 'wrong output', expected: 'the output equals that of a sequential run' },
  'repeated work': { headline: 'repeated work' },
  'worker exit': { headline: "workers don't exit" },
} as const;

const ENGLISH = {
  'not implemented/Worker': 'Worker returned without sending an RPC, as the skeleton does',
  'no crash/process': '{node} {what}',
  'job completion/late': "Done() still hadn't returned true {when}. {what}",
  'job completion/circles': [
    'The job keeps repeating its work. Workers have called Map {maps} times for {inputs} inputs, called ',
    'Reduce {reduces} times for {keys} keys, and opened files {opens} times.',
  ],
  'output/at exit': 'The output is wrong when the coordinator exits. {what}',
  'output/at the end': 'The output is wrong at the end of the job. {what}',
  'leftover file/read':
    "MIT's script reads every file whose name starts with mr-out, so give temporary files other names. {what}",
  'completion/exit': '{node} exited before the output was right. {what}',
  'worker exit/running': '{node} was still running {seconds} s after the coordinator had exited',
  'no parallelism/workers': 'The two workers were never inside {name} at the same time',
  'repeated work/maps': 'Map ran {count} times for {inputs} inputs, although no call took more than 5 s',
  'full disk/bytes':
    'The simulated disk was full when {node} wrote to {name}. It holds {mib} MiB, and the inputs are below 1 MiB.',
  'full disk/files':
    'The job had already created {count} files when {node} created {name}. It needs about 100.',
  'after the start': '{seconds} s after the start',
  'after the fault': '{seconds} s after the last fault',
  'difference/complete': 'The output is complete.',
  'difference/none': "The workers' folder has no file mr-out-X.",
  'difference/missing': 'The output lacks {missing} of its {total} lines, including the line for {key}.',
  'difference/twice': 'The line for {key} appears twice, in {names and }.',
  'difference/wrong': 'The line {found} in {names and } should be {expected}.',
  'difference/foreign': "The line {found} in {names and } doesn't start with a key and a space.",
  'next job': 'Another job starts, with new processes and an empty folder.',
  Map: 'calls Map({argument}) with {count} bytes',
  Reduce: 'calls Reduce({argument}) with a list of {count}',
  done: 'returns true from Done()',
  'returns/worker': 'returns from Worker() and exits',
  'returns/coordinator': 'exits',
  exits: 'exits with status {status}',
  'exits after': 'prints {line} and exits with status {status}',
  dies: 'ends with {error}',
  killed: 'is killed by the test',
  crashes: 'is killed by the test {where}',
  stall: 'is held up by the test {where}',
  freeze: 'is paused by the test {where}',
  continues: 'continues',
  inside: 'inside {name}({argument})',
  'before/call': 'before it calls {name}',
  'before/open': 'before it opens {name}',
  'before/create': 'before it opens {name} for writing',
  'before/write': 'before a write to {name}',
  'before/truncate': 'before it truncates {name}',
  'before/rename': 'before it renames {name}',
  'before/link': 'before it links {name}',
  'before/remove': 'before it removes {name}',
  'before/mkdir': 'before it creates the folder {name}',
  'file/open': 'opens {name}, which has {size} bytes',
  'file/create': 'creates {name}',
  'file/reopen': 'opens {name} for writing, and keeps its {size} bytes',
  'file/write': 'starts writing to {name}',
  'file/truncate': 'truncates {name} from {oldSize} to {size} bytes',
  'file/rename': 'renames {name} to {to}, with {size} bytes',
  'file/replace': 'renames {name} to {to}, which replaces {oldSize} bytes with {size}',
  'file/link': 'links {name} to {to}',
  'file/remove': 'removes {name}',
  'file/mkdir': 'creates the folder {name}',
  'file/missing': 'fails to {operation} {name}: no such file or directory',
  'file/failed': 'fails to {operation} {name}: {error}',
  'gob/lower case': "RPCs don't carry the field {field}, because its name isn't capitalized.",
  'gob/kept':
    "{field} kept its old value, because gob doesn't send a field that is zero. Use a new reply for each call.",
  'call failed': 'A call of {method} returned the error {error}.',
  deed: '{node} {what}',
  'call closed': '{node} called {method}, but the other process had ended.',
  'ended early': 'Before the job is over, {node} {what}.',
  'never redone':
    'The test stopped {node} during {name}({argument}), and no worker ever ran that task again.',
  'data lost': 'A file loses data that is still needed: {node} {what}.',
  'data lost in a crash': '{node} {what}, and is killed before it has written the data again.',
  'wrong name': '{node} called Map with the name {name}, but the coordinator got names such as {example}.',
  'wrong contents': "{node} called Map for {name} with something other than that file's {size} bytes.",
  'input not mapped': 'No worker ever called Map for the input {name}.',
  'no reduces': 'Map was called for every input, but no worker ever called Reduce.',
  'key not reduced': 'Map returned the key {key}, but no worker ever called Reduce for it.',
  'key not written': 'Map returned {key} for {name}, but that task wrote it to no file.',
  'other values':
    "Reduce got {count} values for {key}, which aren't the {expected} values that Map returned.",
  'value missing': 'Reduce got {count} values for {key} instead of {expected}, without the one from {name}.',
  'value repeated':
    'Reduce got {count} values for {key} instead of {expected}, and the one from {name} more than once.',
  'result not written': 'Reduce got the right values for {key}, but no worker wrote the result to a file.',
  'result damaged':
    "Reduce got the right values for {key}, but the output doesn't have its result exactly once.",
} as const;

/** The sentences about a MapReduce job in Go. */
export const GO_MAPREDUCE = violations('go-mapreduce', ENGLISH, {}, PROPERTIES);

export const { broken, isAbout, say } = GO_MAPREDUCE;
