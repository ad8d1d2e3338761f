import { sentences } from '@lockstep/test-harness/explain';

/** The sentences of this lab's explainers. */
export const MAPREDUCE_EXPLAIN = sentences('mapreduce-explain', {
  // Names.
  'map task': 'map {number}',
  'reduce task': 'reduce {number}',
  attempt: '{task}, attempt {number}',
  'some attempt': 'an attempt',
  // Summaries.
  'wrong line': '{node} called map with a copy of line {number} of {path} that {difference}.',
  'part of a line': '{node} called map with only a part of line {number} of {path}.',
  'line skipped': 'No worker called map for line {number} of {path}, which belongs to {task}.',
  'empty lines skipped':
    'No worker called map for the empty lines of {path}, although an empty line is a record too.',
  'line unfinished': 'Reduce went ahead before {task} had mapped line {number} of {path}.',
  'line in two tasks': 'Line {number} of {path} belongs to {task}, but {other} mapped it too.',
  'two writers': 'Two attempts wrote to the same file {name}: first {other}, and then {attempt}.',
  'failed append': 'An append to {name} failed during {attempt}, but the file was used anyway.',
  'read too early': 'A worker read {name} before {attempt} had finished writing it.',
  'never stored': 'Map emitted the key {key} in {task}, but that task never wrote it to a file.',
  'never read': 'The pairs of {task} for {key} were in {name} on {node}, but {reducer} never read that file.',
  'partly read':
    'The pairs of {task} for {key} were in {name} on {node}, but {reducer} never got that part of the file.',
  'two attempts read': 'For the key {key}, {reducer} read the output of two attempts at {task}.',
  'reduced twice': 'In {attempt}, reduce was called twice for {key}, instead of once with all values.',
  'out of order': 'In {attempt}, reduce was called for {first} before {key}, which is the wrong order.',
  'never reduced': 'Map emitted the key {key}, but {attempt} never called reduce for it.',
  'wrong values': 'In {attempt}, reduce got {count} values for {key}, but map emits {expected}.',
  'wrong combination': 'In {attempt}, the values that the combiner made for {key} gave a wrong result.',
  'right values':
    "Reduce got the right number of values for {key} in {attempt}, but {path} doesn't have the right result.",
  wrapped: 'The counter "{name}" is {count}, which is the right value {expected} cut to a 32-bit integer.',
  'keeps throwing':
    'The job keeps retrying {argument}, although the application has failed on it {count} times.',
  'assignment lost':
    "The reply that gave {task} to {node} didn't arrive in time, and the task was never handed out again.",
  'never begun': 'The job is stuck at {task}, for which no worker ever called the application.',
  'never ended': '{node} began {attempt}, but no attempt at that task ever finished.',
  'crashed during': '{node} crashed before {attempt} was done, and no worker began that task again.',
  'maps not counted':
    'Every line has been mapped, but the coordinator counts only {done} of {total} map tasks as done.',
  'outputs not counted':
    "All outputs exist, but the job isn't over: the coordinator counts {done} of {total} reduce tasks as done.",
  'output lost': [
    '{to} lost the output of {attempt} with its disk, but that task never ran again, and {from} keeps ',
    'asking for it.',
  ],
  'keeps fetching': '{from} keeps calling {to} for its input, but no task gets any further.',
  'ran again': [
    "The task {task} ran again, although its worker {node} hadn't crashed or been silent for the timeout ",
    'of {timeout}.',
  ],
  unreachable: 'The task {task} ran again after a call to its worker {node} had failed.',
  'first heartbeat late':
    'After it got {task}, {node} sent nothing for the whole worker timeout of {timeout}, and the task ran again.',
  silent:
    '{node} sent the coordinator nothing for the whole worker timeout of {timeout}, and its task {task} ran again.',
  unheard: [
    'No message from {node} reached the coordinator for the whole worker timeout of {timeout}, and its ',
    'task {task} ran again.',
  ],
  // Evidence.
  began: '{node} began {attempt}{input}.',
  split: ' ({path} from byte {start})',
  line: 'Line {number} runs from byte {start} to byte {end}{place}.',
  cut: ', and the copy was cut at byte {cut}',
  'first of a split': ', and starts exactly where its split starts',
  'last of a file': ", and is the file's last line",
  mapped: '{node} called map for line {number}.',
  unreturned: "{node} called the application for {argument}, and that call threw or didn't end.",
  values: 'Reduce got {count} values for {key} in {attempt}. Map emits {expected}.',
  'all read': 'That attempt read the key in the output of each map task that emits it.',
  'no task twice': 'No task ran twice.',
  'counter changed': 'The counter went from {before} to {after}.',
  'disk lost': 'The test destroyed the disk of {node}.',
  crashed: '{node} crashed.',
  refused: '{node} ended with {name}({path}), which failed with {error}',
  'fewer workers': "The coordinator's count of live workers dropped to {after}.",
  'fewer maps': "The coordinator's count of finished map tasks dropped from {before} to {after}.",
  // Rules.
  'rule/byte order mark':
    'That is a byte order mark, which `new TextDecoder()` drops unless you set `ignoreBOM`.',
  'rule/whole characters':
    'A block can end inside a character, so assemble each line as bytes before you decode it.',
  'rule/splits': 'A whole line belongs to the split that contains its first byte.',
  'rule/no trimming': "Only a newline ends a line, so don't trim anything.",
  'rule/own files': 'Each attempt needs files of its own, also if an earlier attempt is still running.',
  'rule/own partition':
    'This application has a partition function, which replaces the default for every key (§4.1).',
  'rule/top bit': "This key's hash has its top bit set, which the default partition function ignores.",
  'rule/bytes of the key':
    "The default partition function hashes a key's UTF-8 bytes, and this key isn't plain ASCII.",
  'rule/own order':
    'This application has a compare function, which both the sort and the merge must use (§4.2).',
  'rule/skip': 'This job sets skipBadRecords, so skip a record or key after its second failure (§4.6).',
  'rule/fail': 'If the application throws in {limit} attempts at one task, the job must fail.',
});

export const { say } = MAPREDUCE_EXPLAIN;
