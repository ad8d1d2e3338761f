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
  'line unfinished': 'The job went ahead before {task} had mapped line {number} of {path}.',
  'two writers': 'Two attempts wrote to the same file {name}: first {other}, and then {attempt}.',
  unflushed: 'The file {name} has only full blocks of {size} bytes, and ends in the middle of a line.',
  'never read': 'A map task wrote {key} to {name}, but no worker had read that part of the file.',
  'began too early':
    'A map task finished {name} after {attempt} had begun, and no worker read {key} from it.',
  'wrong combination': 'In {attempt}, reduce was called for every key, but a combined result is wrong.',
  'right values': 'In {attempt}, each key had the right number of values, but the output is wrong.',
  'foreign key': 'In {attempt}, reduce was called for {key}, which belongs to another reduce task.',
  'reduced twice': 'In {attempt}, reduce was called twice for {key}, instead of once with all values.',
  'out of order': 'In {attempt}, reduce was called for {first} before {key}, which is the wrong order.',
  'never reduced': 'Map emitted the key {key}, but {attempt} never called reduce for it.',
  'wrong values': 'In {attempt}, reduce got {count} values for {key}, but map emits {expected}.',
  'wrong type':
    'In {attempt}, a value for {key} has the type {type}, but map emits only these types: {types, }.',
  'keeps throwing': "The job keeps retrying {argument}, although {count} calls for it threw or didn't end.",
  'assignment lost': "The job is stuck at {task}, whose last assignment didn't reach {node} in time.",
  'never begun': 'The job is stuck at {task}, for which no worker ever called the application.',
  'never ended': 'The job is stuck after {node} began {attempt}.',
  'maps not counted': 'Map has seen every line, but only {done} of {total} map tasks count as done.',
  'outputs not counted': 'All outputs exist, but the job goes on, with {done} of {total} reduce tasks done.',
  'output lost': '{to} lost the output of {attempt} with its disk, but {from} keeps calling {to}.',
  'keeps fetching': '{from} keeps calling {to} until the job runs out of time.',
  'ran again': 'The task {task} ran {count} times.',
  'taken away':
    "The coordinator handed out {task} again while {node} was still running it, and hadn't timed out.",
  silent: '{node} sent the coordinator nothing for a worker timeout ({timeout}), and {task} ran again.',
  // Evidence.
  began: '{node} began {attempt}.',
  answered: "{node} answered {from}'s {method} with {reply}.",
  'not begun': 'No worker has called reduce for {task}, which writes that output.',
  'not renamed': 'That output belongs to {attempt}, whose rename has not succeeded.',
  empty: ", and is empty, but it's still a record",
  line: 'Line {number} runs from byte {start} to byte {end}{place}.',
  'input unread': 'No worker read any part of {path}.',
  cut: ', and the copy was cut at byte {cut}',
  'first of a split': ', and starts exactly where its split starts',
  'last of a file': ", and is the file's last line",
  unreturned: '{node} called the application for {argument}, and had no result when the run ended.',
  changed: "In the coordinator's progress(), {name} went from {before} to {after}.",
  'disk lost': 'The test destroyed the disk of {node}.',
  crashed: '{node} crashed.',
  refused: '{node} ended with {name}, which failed with {error}',
  // Rules.
  'rule/byte order mark': '`new TextDecoder()` drops a byte order mark unless you set `ignoreBOM`.',
  'rule/whole characters': 'A block can end inside a character, so decode only whole lines.',
  'rule/splits': 'A whole line belongs to the split that contains its first byte.',
  'rule/timeout': 'A worker keeps its task until {timeout} have passed since its latest message.',
  'rule/flush': 'Before a task ends, it must write everything that is still buffered, and flush its writer.',
  'rule/own files': 'Each attempt needs files of its own, also if an earlier attempt is still running.',
  'rule/own partition': "This application's partition function replaces the default for every key (§4.1).",
  'rule/default partition':
    "By default, a key's partition is the 32-bit FNV-1a hash of its UTF-8 bytes, without the top bit, modulo R.",
  'rule/own order': 'This application has a compare function, which every sort and merge must use (§4.2).',
  'rule/skip': 'This job sets skipBadRecords, so skip a record or key after its second failure (§4.6).',
  'rule/fail': 'If the application throws in {limit} attempts at one task, the job must fail.',
  'no backups': 'No task of the job ran a second time, so no backup task was started.',
});

export const { say } = MAPREDUCE_EXPLAIN;
