import { violations } from '@lockstep/test-harness/suite';
import { HASHED_WORDS } from './hashed-words.ts';

const ENGLISH = {
  'atomic commit/append': '{node} wrote to {path} after {first} had committed it',
  'atomic commit/remove': '{node} removed {path} after {first} had committed it',
  'atomic commit/rename': '{node} replaced {path} after {first} had committed it',
  'atomic commit/half': [
    '{node} wrote directly to {path}, so a reader could see a partial output. Write a temporary file and ',
    'rename it.',
  ],
  'atomic commit/foreign': "{node} removed {path}, which doesn't belong to this job",
  'completion/early exit': "{node} reports that it's finished, but the job isn't over yet",
  'completion/untold': [
    "{node} reports that it's finished, but it can't know that the job is over, because it was cut off before ",
    'the job ended',
  ],
  'completion/output missing': "the coordinator reports success, but {path} doesn't exist",
  'completion/too early':
    'the coordinator counts {done} reduce tasks as done, but only {count} outputs are committed',
  'contract/progress': "the coordinator's progress() is wrong: {what}",
  'too many done': '{done} of {total} {phase} tasks are done',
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
  'counters/wrong': 'the counter "{name}" is {count}, but a sequential run counts {expected}',
  'output/foreign': "{path} isn't one of the job's outputs",
  'output/differs':
    '{path} has {given} in line {line}, but a sequential run has {wanted} ({lines} lines; {expected} expected)',
  'output/other pairs': [
    '{path} has {given} in line {line}, but a sequential run has {wanted} ({lines} lines; {expected} ',
    'expected). The keys are in the right file and in the right order, so reduce probably got the wrong ',
    'pairs. Check that each record is mapped once. Also check that reduce reads all the output of every map ',
    'task, including tasks that had to run again. If there is a combiner, check that you treat its result ',
    'like any other value.',
  ],
  'output/repeated key': [
    '{path} has {count} lines for the key "{key}", but a sequential run has one. Reduce must get all values of a key ',
    'in one call, so check that the pairs are sorted before you merge and group them. Also check that each attempt ',
    'starts with an empty file.',
  ],
  'output/unmapped': [
    '{path} was committed, but map was never called for "{record}", which is {where} of {file}. Records that ',
    "weren't mapped: {count}. Check how a split finds its first and last line, and that reduce waits for all ",
    'map tasks.',
  ],
  'reduce input/count':
    '{node} called reduce for "{key}" with values.length = {count}, but in a sequential run it is {expected}. {where}',
  'values lost': [
    'Reduce needs all values of a key in one call. Trace the missing values from emit through partitioning, ',
    'the intermediate files and the merge.',
  ],
  'values repeated': "A record was mapped twice, or a map task's output was read twice.",
  'last line': 'the last line',
  'some line': 'line {line}',
  'output/misplaced': '{path} has "{given}" in line {line}, but that line belongs in {home}',
  'output/key misplaced':
    '{path} has a line for the key "{key}", but that key belongs in {home}. Check your partition function.',
  'output/mixed': [
    "{path} mixes the output of two different map calls for record {record} of {file}. That can't happen in a ",
    'sequential run.',
  ],
  'output/nowhere': [
    '"{line}" is missing from {path} and from every other output. In all, {lacking} of the job\'s {lines} ',
    'lines are missing. {why}',
  ],
  'hashes below 0':
    'The missing keys are exactly those with a negative hash. The default partition function ignores the sign.',
  'mapped from':
    "Map emitted this key for {files, }. A map task must store all its pairs before it reports that it's done.",
  nothing: 'nothing',
  'whole records/foreign': "map was called for {path}, which isn't an input of the job",
  'whole records/cut': 'map was called with "{line}", which isn\'t a line of {path}{cause}',
  'cut to nothing':
    '. The worker probably started reading at a line break, or took the end of the file for a line.',
  'cut at the start':
    '. That text is the end of a line. If a split starts inside a line, that line belongs to the previous split.',
  'cut at the end':
    '. That text is the start of a line. Read past the end of the split or block until the line ends.',
  // Failures that the tests report.
  'map calls beyond one for each record/again': [
    '{second} started a map task of {path} at {secondMs} ms, but {first} had already started it at {firstMs} ',
    'ms. {count} records were mapped again, although no worker had failed or slowed down (§3.6).',
  ],
  'mapped again': [
    'The first task to run twice reads {path}: {first} ran it at {firstMs} ms, and {second} ran it again at ',
    '{secondMs} ms. {first} is up now.',
  ],
  'mapped again, down': [
    'The first task to run twice reads {path}: {first} ran it at {firstMs} ms, and {second} ran it again at ',
    '{secondMs} ms. {first} is down now.',
  ],
  held: [
    'On {node}, map emitted {pairs} pairs, but the worker wrote none of them to deps.local. The latest pairs ',
    'came from {path} (earlier writes: {writes}). Write the buffer to disk whenever it reaches ',
    'deps.memoryBytes, which is {memoryBytes}.',
  ],
  'job failure/unsaid': [
    "The application throws on every attempt, so the job must fail and give a reason. Instead, the job's ",
    'state is "{state}", with the reason "{failure}".',
  ],
  'job completion/failed':
    'The coordinator reports that the job failed ({failure}), but it should have succeeded.',
  'job completion/late': "The job still isn't over after {waited} ms. {progress}",
  'job completion/never': 'Timed out after {waited} ms waiting for {what}. {progress}',
  'job completion/lines': 'map was called for {count} of the {total} lines of in/0',
  'worker exit/late': "The job ended {waited} ms ago, but these workers haven't finished: {workers and }.",
  'maps done': '{count} finished map tasks',
  'maps undone': 'the coordinator to reset the finished map tasks of a lost machine',
  'outputs committed': '{count} committed outputs',
  'no answer': "The coordinator isn't running.",
  progress: '{phases; }; known workers: {workers}.{stuck}',
  stuck:
    ' {node} called {phase} for "{of}" at {at} ms. That call never returned, and no worker has repeated it.',
  'stuck, down':
    ' {node} called {phase} for "{of}" at {at} ms and then crashed. No other worker has repeated that call.',
  phase: '{done} of {total} {phase} tasks done, {running} running ({attempts} attempts)',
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
} as const;

/** This lab's sentences for violations and timelines. */
export const MAPREDUCE = violations('mapreduce', ENGLISH, HASHED_WORDS);

export const { broken, say } = MAPREDUCE;
