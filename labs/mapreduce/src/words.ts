import { violations } from '@lockstep/test-harness/suite';
import { HASHED_WORDS } from './hashed-words.ts';

const ENGLISH = {
  'atomic commit/append': '{path} was committed by {first}, and now {node} writes into it',
  'atomic commit/remove': '{path} was committed by {first}, and now {node} removes it',
  'atomic commit/rename': '{path} was committed by {first}, and now {node} replaces it',
  'atomic commit/half': '{node} writes into {path} itself: whoever reads it sees half of an output',
  'atomic commit/foreign': '{node} removes {path}, which is none of its files',
  'completion/early exit': '{node} is finished, but the job is not over yet',
  'completion/output missing': 'the job has succeeded without {path}',
  'completion/too early':
    'the coordinator counts reduce tasks as done whose outputs are not there: {done} are done, {count} committed',
  'contract/progress': "the coordinator's progress() is wrong: {what}",
  'too many done': '{done} of {total} {phase} tasks are done',
  'too many backups': 'more {phase} backups than attempts',
  'too much input': 'more input is done than there is',
  'other input': '{done} of {total} map tasks are done, but {bytes} of {all} bytes of input',
  'no reason': 'the job has failed, and nothing says why',
  'too many running': '{running} {phase} tasks are running, of {total}',
  'done unbegun': '{done} {phase} tasks are done, which is more than were begun',
  'forgotten attempts': 'there are fewer attempts, or backups, than before',
  undone: '{before} reduce tasks were done, and now {done} are: what is committed stays',
  'changed its end': 'a job that has {before} is {state}',
  'reduce tasks missing':
    'the job has succeeded, so reduce.done and reduce.total must be {expected}; they are {done} and {total}',
  'map tasks missing': 'it has {total} map tasks, but the inputs have {expected} splits',
  'counters/wrong': 'the job has counted {count} {name}; a sequential run counts {expected}',
  'output/foreign': "{path} is none of the job's outputs",
  'output/differs':
    '{path} has {given} in line {line}, where a sequential run has {wanted} ({lines} lines; {expected} expected)',
  'output/misplaced': '{path} has "{given}" in line {line}, which a sequential run has in {home}',
  'output/mixed':
    '{path} mixes two executions of map on record {record} of {file}: no sequential run gives that',
  'output/nowhere': [
    '{path} lacks "{line}", and no other output has it: {lacking} of {lines} lines of the job are missing. {why}',
  ],
  'hashes below 0':
    'They are those of all keys whose hash is below 0: its sign does not count in the default partition.',
  'mapped from':
    'Map gave its key for {files and }: all pairs of a map task are to be stored before it is done.',
  nothing: 'nothing',
  'whole records/foreign': 'map is called for {path}, which is no input of the job',
  'whole records/cut': 'map is called with "{line}", which is no line of {path}',
  // What the tests say.
  'map calls beyond one for each record/again': [
    '{second} began a map task of {path} at {secondMs} ms that {first} had begun at {firstMs} ms: ',
    '{count} records were mapped again, though nothing had failed and nothing was slow (§3.6)',
  ],
  'job failure/unsaid': 'The application throws on each attempt; the job is "{state}", for "{failure}".',
  'job completion/failed':
    'The coordinator says that the job has failed ({failure}); nothing is wrong with it.',
  'job completion/late': 'The job is not over after {waited} ms. {progress}',
  'job completion/never': '{what} did not come about within {waited} ms. {progress}',
  'job completion/lines': 'map was called with {count} of the {total} lines of in/0',
  'worker exit/late': 'The job has been over for {waited} ms; still at work: {workers and }.',
  'maps done': 'that {count} map tasks are done',
  'maps undone': 'that the map tasks of a lost machine are not done any more',
  'outputs committed': '{count} committed outputs',
  'no answer': 'The coordinator does not answer.',
  progress: '{phases; }; known workers: {workers}.',
  phase: '{done} of {total} {phase} tasks are done, {running} are running ({attempts} attempts)',
  // What happens.
  job: '{job}: {app}, {maps} map tasks, {reduces} reduce tasks',
  'job is': 'says that the job is {state}',
  counts: 'counts {done} of {total} {phase} tasks as done',
  'phase as held': '{done} of {total} done, {running} running',
  finished: 'is finished',
  // Answers that the contract rules out.
  'another contract': 'mapreduce.ts exports another contract than this lab\'s, which is "{contract}"',
  'no function': 'the default export of mapreduce.ts has no function {role}',
  'no method': 'what {role} in mapreduce.ts gave has no method {method}()',
  'shape of progress': 'progress(): {what}',
} as const;

/** All that this lab says of a run. */
export const MAPREDUCE = violations('mapreduce', ENGLISH, HASHED_WORDS);

export const { broken, say } = MAPREDUCE;
