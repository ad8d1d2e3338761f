import { sentences } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';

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
  'mapped twice': 'Map was called twice for line {number} of {path}, and not because a task ran again.',
  'combined too much': [
    'In {attempt}, combine got {surplus} for {key}, which was merged already, or which no successful ',
    'call of map had emitted.',
  ],
  'combined too little':
    'In {attempt}, map emitted {missing} for {key}, which neither combine nor reduce ever got.',
  'not written':
    'In {attempt}, map emitted {key} after the last write to the local disk, and reduce lacks those values.',
  'wrong file': 'The files of {attempt} should hold {due} for {key}, but they hold {found}.',
  'wrong delivery': "The map tasks' files hold {due} for {key}, but {attempt} fetched {found}.",
  'never fetched':
    'In {attempt}, reduce lacks the values for {key} from {source}, whose output it never fetched.',
  'fetched twice':
    'In {attempt}, reduce got the values for {key} from {source} twice, after it had fetched them twice.',
  'began before the map ended':
    'In {attempt}, reduce lacks values for {key}, and the attempt began while {source} was still writing.',
  'wrong grouping': 'For {key}, {attempt} fetched {due}, but called reduce with {given}.',
  'fetched in vain': 'For {key}, {attempt} fetched {due}, but never called reduce.',
  'right arguments': 'In {attempt}, reduce got the right values for each key, but the output is wrong.',
  'foreign key': 'In {attempt}, reduce was called for {key}, which belongs to another reduce task.',
  'reduced twice': 'In {attempt}, reduce was called twice for {key}, instead of once with all values.',
  'out of order': 'In {attempt}, reduce was called for {first} before {key}, which is the wrong order.',
  'never reduced': 'Map emitted the key {key}, but {attempt} never called reduce for it.',
  'never emitted': 'In {attempt}, reduce was called for {key}, which no successful call of map emitted.',
  'other values': 'In {attempt}, reduce got {given} for {key}, instead of {due}.',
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
  // Stages.
  'stage/input': 'The pairs first went wrong at the input stage, before the call of map.',
  'stage/map':
    "The pairs first went wrong at the map stage, on their way from the application to the map task's files.",
  'stage/combine': 'The pairs first went wrong at the combine stage, between emit and the call of combine.',
  'stage/fetch':
    "The pairs first went wrong at the fetch stage, on their way from the map task's worker to the reduce task.",
  'stage/reduce': 'The pairs first went wrong at the reduce stage, after they had reached the reduce task.',
  'stage/after input':
    "Map got the right lines. The record doesn't show at which later stage the pairs went wrong.",
  'stage/after map':
    "The map tasks' files hold the right values, so they went wrong at the fetch or the reduce stage.",
  // Evidence.
  'many values': '{count} values [{start},…]',
  'called map': '{node} called map for {line} in {attempt}',
  emitted: 'On {node}, {attempt} had emitted {values} for {key}',
  'called combine': '{node} called combine for {key} with {values}, and got {result}',
  'wrote key': '{node} wrote {name}, which contains `{text}`',
  'last write': '{node} made the last write of {attempt}',
  'got bytes': '{node} fetched {count} bytes from {name}, which has {size}',
  'got no file': '{node} fetched nothing of the output of {source}.',
  'called reduce': '{node} called reduce for {key} with {values}',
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

/** Says at which stage the pairs first went wrong. */
export function stage(name: 'input' | 'map' | 'combine' | 'fetch' | 'reduce'): Sentence {
  return say(`stage/${name}`, {});
}
