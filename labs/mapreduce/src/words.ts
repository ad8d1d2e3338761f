import { violations, type PropertyName } from '@lockstep/test-harness/suite';

const PROPERTIES = {
  'atomic commit': {
    headline: 'output not committed atomically',
    expected: 'an output file appears complete, and never changes',
    blame: true,
  },
  completion: {
    headline: 'job ends too early',
    expected: 'the job and its workers end only when all output is complete',
  },
  counters: { headline: 'wrong counter' },
  'job completion': { headline: "job doesn't finish", expected: 'the job succeeds in time' },
  'job completion/idle task withheld': { headline: 'worker gets no task' },
  'job completion/lines': { headline: 'map not called' },
  'job completion/no task after a restart': { headline: 'worker gets no task' },
  'job failure': { headline: 'job failure not reported' },
  output: { headline: 'wrong output' },
  'whole records': {
    headline: 'wrong input to map',
    expected: "map gets whole lines of the job's inputs",
    blame: true,
  },
  'worker exit': { headline: "workers don't exit" },
} as const;

/** The name of one of this lab's properties. */
export type Property = PropertyName<typeof PROPERTIES>;

const ENGLISH = {
  'atomic commit/append': '{node} wrote to {path} after {first} had committed it',
  'atomic commit/remove': '{node} removed {path} after {first} had committed it',
  'atomic commit/rename': '{node} replaced {path} after {first} had committed it',
  'atomic commit/half': [
    '{node} wrote directly to {path}, so a reader could see a partial output. Write a temporary file and ',
    'rename it.',
  ],
  'atomic commit/foreign': "{node} removed {path}, which doesn't belong to this job",
  'completion/early exit': [
    "{node} reports that it's finished, but the coordinator's progress() hasn't reported the end of the job. ",
    'A worker may finish only after that, even if there is no task for it or a call fails.',
  ],
  'completion/untold': [
    "{node} reports that it's finished, but it can't know that the job is over, because it was cut off before ",
    'the job ended',
  ],
  'completion/output missing': "the coordinator reports success, but {path} doesn't exist. {why}",
  'empty output': 'This task has nothing to write, and must still commit an empty file.',
  'completion/too early':
    'the coordinator counts {done} reduce tasks as done, but only {count} outputs are committed',
  'contract/progress': "the coordinator's progress() is wrong: {what}",
  'too many done': '{phase}.done is {done}, but {phase}.total is only {total}',
  'too many backups': 'it reports more {phase} backup tasks than attempts',
  'too much input': 'it reports more processed input than the job has in total',
  'other input': "{done} of {total} map tasks are done, which doesn't match {bytes} of {all} input bytes",
  'no reason': 'the job has failed, but no reason is given',
  'too many running': '{running} {phase} tasks are running, but there are only {total}',
  'done unbegun': '{done} {phase} tasks are done, which is more than were started',
  'forgotten attempts': 'the number of attempts or backups went down',
  undone: [
    'the number of finished reduce tasks went from {before} down to {done}, but a committed output stays ',
    'committed',
  ],
  'changed its end': "the job's state changed from {before} to {state}",
  'reduce tasks missing':
    'the job has succeeded, so reduce.done and reduce.total must be {expected}; they are {done} and {total}',
  'map tasks missing': 'it reports {total} map tasks, but the inputs have {expected} splits',
  'no map tasks': [
    "the job has succeeded with {total} map tasks, but the inputs have {expected} splits. Don't hand out ",
    'tasks until you have the sizes of all inputs.',
  ],
  'counters/other': 'the counter "{name}" is {count}, but a sequential run counts {expected}',
  'output/foreign': "{path} isn't one of the job's outputs",
  'output/wrong line': 'Line {number} of {path} is {given}, but a sequential run has {wanted}',
  'output/wrong file': '{path} has the line {line}, which belongs in {home}',
  'output/mixed': '{path} mixes the output of two different map calls for record {record} of {file}',
  'output/lacks': '{path} lacks {count} of its {total} lines, including {line}',
  'whole records/foreign': "map was called for {path}, which isn't an input of the job",
  'whole records/no line': "{node} called map with {line}, which isn't a line of {path}",
  // Failures that the tests report.
  held: [
    'On {node}, map emitted {pairs} pairs, but the worker wrote none of them to deps.local. The latest pairs ',
    'came from {path} (earlier writes: {writes}). Write the buffer to disk whenever it reaches ',
    'deps.memoryBytes, which is {memoryBytes}.',
  ],
  'job failure/no input': 'An input is missing, so the job must fail. Instead, its state is "{state}".',
  'job failure/unsaid': [
    "The application throws on every attempt, so the job must fail and give a reason. Instead, the job's ",
    'state is "{state}", with the reason "{failure}".',
  ],
  'job completion/failed':
    'The coordinator reports that the job failed ({failure}), but it should have succeeded.',
  'job completion/late': "The job still isn't over after {waited} ms. {progress}",
  'job completion/too many attempts':
    "The job still isn't over after {attempts} attempts at its tasks, so the test stopped waiting. {progress}",
  'job completion/never': 'Timed out after {waited} ms waiting for {what}. {progress}',
  'job completion/idle task withheld': [
    'n3 has been up for {waited} ms without a task, although nobody is running one of the map tasks. Only n2 is ',
    'busy, and progress() reports map.running = {running}. A duplicate request must not be given a task.',
  ],
  'job completion/no task after a restart': [
    "n1 restarted {waited} ms ago, and hasn't begun a task since. ",
    "A new boot's requests aren't duplicates of the old boot's.",
  ],
  'job completion/lines':
    'after {waited} ms, map has been called for only {count} of the {total} lines of in/0',
  'worker exit/late': "The job ended {waited} ms ago, but these workers haven't finished: {workers, }.",
  'undone/boot': "the coordinator still hasn't started",
  'undone/job': "the job still isn't over: {phases; }",
  'undone/success': "every output is committed, but the coordinator hasn't reported success: {phases; }",
  'undone/exit': "{node} hasn't exited, although the job has succeeded",
  'undone/exit after failure': "{node} hasn't exited, although the job has failed",
  'undone/workers': 'progress() still reports workers = {counted}, but it can be at most {present}',
  'mappers started': '{count} workers to begin mapping',
  'taken by a duplicate': [
    "n3 got the task that n2 was still running, just after n2's old requests had arrived again. ",
    'A late duplicate must change nothing.',
  ],
  'committed before the loss': [
    "That key's output was already in the shared file system when {victim} was lost. ",
    'A finished reduce task stays done.',
  ],
  'reduce calls': '{count} calls of reduce',
  'map calls': '{count} calls of map',
  'maps done': '{count} finished map tasks',
  'maps undone': 'the coordinator to reset the finished map tasks of a lost machine',
  'outputs committed': '{count} committed outputs',
  'no answer': "The coordinator isn't running.",
  counted: 'The coordinator counts {phases; }; workers: {workers}.',
  phase: '{done} of {total} {phase} tasks done, {running} running (attempts: {attempts})',
  // Timeline events.
  job: '{job}: {app}, {maps} map tasks, {reduces} reduce tasks',
  'job is': "reports the job's state: {state}",
  counts: 'counts {done} of {total} {phase} tasks as done',
  'phase as held': '{done} of {total} done, {running} running',
  finished: 'is finished',
  // Answers that the contract forbids.
  'another contract': 'mapreduce.ts exports the wrong contract; this lab needs "{contract}"',
  'no function': 'the default export of mapreduce.ts has no function {role}',
  'no method': 'the object returned by {role} in mapreduce.ts has no method {method}()',
  'bytes modified':
    'the bytes that were appended to {path} were modified afterward, but the store still refers to them',
  'shape of progress': 'progress(): {what}',
  'bad record': [
    '{node} first called map for "{record}" at {at}. A single failure may be the machine\'s fault, so skip a ',
    'record after its second failure (§4.6).',
  ],
  'two jobs': [
    'The first job took {without}. The test then restarted all nodes at {at}, and the second job took {took}. ',
    '{slow} is the slow machine. The coordinator reports {maps} backup tasks for map and {reduces} for reduce.',
  ],
  // Missed bounds, as `bound/LABEL/NAME`.
  'bound/repeated work/input bytes read': 'The job read {value} bytes of input. The limit is {limit}.',
  'bound/too much buffered data/bytes of buffered map output':
    'A worker held {value} bytes of intermediate data in memory. The limit is {limit}.',
  'bound/repeated work/map calls per record':
    'Map was called {value} times per record on average. The limit is {limit}.',
  'bound/repeated work/reduce calls per key':
    'Reduce was called {value} times per key on average. The limit is {limit}.',
  'bound/repeated work/map calls after the loss of a machine':
    'Map was called {value} times in a job that lost a machine. The limit is {limit}.',
  'bound/repeated work/repeated map calls':
    'Map was called more than once for the same record (extra calls: {value}).',
  'bound/repeated work/repeated reduce calls':
    'Reduce was called more than once for the same key (extra calls: {value}).',
  'bound/repeated work/reduce calls for committed keys': [
    'Reduce was called again for keys whose output was already committed (extra calls: {value}). After a ',
    'restart, the coordinator must look for committed outputs before it assigns reduce tasks.',
  ],
  'bound/repeated work/unnecessary backup tasks':
    'The coordinator started backup tasks that the job did not need ({value} in all).',
  'bound/repeated work/unrequested backup tasks':
    'The coordinator started backup tasks ({value} in all), although the job turns them off.',
  'bound/repeated work/extra task attempts':
    'The coordinator started tasks more than once (extra attempts: {value}). The limit is {limit}.',
  'bound/too slow/ms for a job on several machines':
    'The job took {value} ms on several machines. The limit is {limit} ms.',
  'bound/too slow/ms to map with two workers': [
    'The job took {value} ms with two workers, which should run map tasks in parallel. ',
    'The limit is {limit} ms.',
  ],
  'bound/too slow/ms to reduce with two workers': [
    'The job took {value} ms with two workers, which should run reduce tasks in parallel. ',
    'The limit is {limit} ms.',
  ],
  'bound/too slow/percent of the time without backup tasks':
    'With backup tasks, the job took {value}% of the time that it took without them. The limit is {limit}%.',
  'bound/too much traffic/percent of the traffic without a combiner':
    "The job's traffic with the combiner was {value}% of its traffic without one. The limit is {limit}%.",
  'bound/too many calls/calls': 'The coordinator and the workers made {value} calls. The limit is {limit}.',
  'bound/too many calls/calls in an idle second':
    'The nodes made {value} calls in a second in which no task started or ended. The limit is {limit}.',
  'bound/too many calls/calls while workers wait for one task':
    'The nodes made {value} calls while the workers waited for a single task. The limit is {limit}.',
  'bound/wrong count/calls on a bad record':
    'The number of attempts at a bad record was {value}, but it must be exactly {limit}.',
  'bound/wrong count/calls on a bad key':
    'The number of attempts at a bad key was {value}, but it must be exactly {limit}.',
  'bound/wrong count/workers': 'progress() reports workers = {value}, but it should be {limit}.',
  'bound/wrong count/workers after a crash':
    'progress() still counts crashed workers. It reports workers = {value}, but the limit is {limit}.',
  'bound/wrong count/map tasks': 'progress() reports map.total = {value}, but it should be {limit}.',
  'bound/wrong count/running map tasks':
    'progress() reports map.running = {value}, but it should be {limit}.',
  'bound/wrong count/map tasks that are done':
    'progress() reports map.done = {value}, but it should be {limit}.',
  'bound/wrong count/map attempts': 'progress() reports map.attempts = {value}, but it should be {limit}.',
  'bound/wrong count/map backups': 'progress() reports map.backups = {value}, but it should be {limit}.',
  'bound/wrong count/input bytes': 'progress() reports inputBytes.total = {value}, but it should be {limit}.',
  'bound/wrong count/input bytes done':
    'progress() reports inputBytes.done = {value}, but it should be {limit}.',
  'bound/wrong count/input bytes done after the job':
    'After the job, progress() reports inputBytes.done = {value}, but it should be {limit}.',
  'bound/wrong count/records and keys skipped':
    'progress() reports skipped = {value}, but the number of bad records and keys is {limit}.',
  'bound/too little parallelism/concurrent map workers':
    'No more than {value} of the {limit} workers ran map at the same time.',
  'bound/too little parallelism/concurrent reduce workers':
    'No more than {value} of the {limit} workers ran reduce at the same time.',
} as const;

/** This lab's sentences for violations and timelines. */
export const MAPREDUCE = violations('mapreduce', ENGLISH, PROPERTIES);

export const { broken, isAbout, say } = MAPREDUCE;
