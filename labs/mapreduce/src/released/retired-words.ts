/** Sentences of earlier releases. Our suites have stopped using them, but a teacher's may not have. */
export const RETIRED_WORDS = {
  'counters/wrong': 'the counter "{name}" is {count}, but a sequential run counts {expected}. {why}',
  'output/differs': [
    '{path} has {given} in line {line}, but a sequential run has {wanted} (lines: {lines}; expected: {expected}).',
    ' {why}',
  ],
  'output/misplaced': '{path} has "{given}" in line {line}, but that line belongs in {home}. {why}',
  'output/nowhere': [
    '"{line}" is missing from {path} and from every other output. In all, {lacking} of the job\'s {lines} lines ',
    'are missing. {why}',
  ],
  'hashes below 0':
    'The missing keys are exactly those with a negative hash. The default partition function ignores the sign.',
  'mapped from':
    "Map emitted this key for {files, }. A map task must store all its pairs before it reports that it's done.",
  nothing: 'nothing',
  'whole records/cut': 'map was called with "{line}", which isn\'t a line of {path}{cause}',
  'map calls beyond one for each record/again': [
    '{second} started a map task of {path} at {secondMs} ms, but {first} had already started it at {firstMs} ms. ',
    '{count} records were mapped again, although no worker had failed or slowed down (§3.6).',
  ],
  progress: '{phases; }; known workers: {workers}.{stuck}',
  'output/other pairs': [
    '{path} has {given} in line {line}, but a sequential run has {wanted} (lines: {lines}; expected: {expected}).',
    ' All of its keys belong in that file and are in the right order. {why}',
  ],
  'keys missing': 'It lacks {count} of its {total} keys, such as {key}.',
  'check the combiner': 'This job has a combiner.',
  'output/repeated key': '{path} has {count} lines for the key "{key}", but a sequential run has one. {why }',
  'shared file': 'The file has the correct line, but more than once.',
  'not grouped': 'Reduce must get all values of a key in one call.',
  'own order': 'This application has a compare function, which both the sort and the merge must use.',
  'output/unmapped': [
    '{path} was committed, but map was never called for "{record}", which is {where} of {file}. Records that ',
    "weren't mapped: {count}. {why}",
  ],
  'check the splits':
    'Each line belongs to the split in which it starts, and must be mapped before reduce runs.',
  'skip one record': [
    "The map call for {record}, in the same file, didn't return normally. If you skip a bad record, you must ",
    'still map the rest of its split (§4.6).',
  ],
  'reduce input/count': [
    '{node} called reduce for "{key}" with values.length = {count}, but in a sequential run it is {expected}. ',
    '{where }',
  ],
  'reduce attempts/futile': [
    'the coordinator has started {count} reduce attempts since {since}, and no worker has called map or reduce in',
    ' that time.',
  ],
  'values lost': "Some pairs that map emitted didn't reach reduce.",
  'use one attempt':
    '{ran} Only one attempt of a task may count, and each attempt must start with an empty buffer and its own files.',
  'discard failed attempts': [
    'At {at}, {node} called map for {record}, and the task ran again before that call had returned normally. ',
    "Discard the pairs and counts of an attempt that fails or isn't used.",
  ],
  'last line': 'the last line',
  'some line': 'line {line}',
  'output/key misplaced': '{path} has a line for the key "{key}", but that key belongs in {home}. {why}',
  'own partition, empty key':
    "The key is the empty string. The application's partition function applies to it too (§4.1).",
  'default partition, bytes':
    "The key isn't plain ASCII. The default partition function hashes its UTF-8 bytes, not its characters.",
  'output/key missing': [
    'the output for the key {key} is missing from {path} and from every other file. Missing lines: {lacking} of ',
    '{lines}. {why }',
  ],
  'empty key': 'Reduce was never called for it. The empty string is a valid key.',
  'never reduced': 'Reduce was never called for it.',
  'store before reporting': "A map task must store all its pairs before it reports that it's done.",
  'reduced, not written': 'Reduce was called for it.',
  'cut to nothing': '. That file has no empty line.',
  'cut at the start':
    '. That text is the end of a line. If a split starts inside a line, that line belongs to the previous split.',
  'cut at the end':
    '. That text is the start of a line. Read past the end of the split or block until the line ends.',
  'cut in the middle':
    ". That text has {given} characters. It's a line of {length} characters with a piece missing from the middle.",
  'others crashed': [
    "{first} didn't crash. Only these machines did: {crashed, }. Rerun only the map tasks whose output was lost ",
    '(§3.3).',
  ],
  'none crashed': 'No machine crashed.',
  'workers dropped': "At {at}, the coordinator's count of live workers dropped from {from} to {to}.",
  'maps dropped': "At {at}, the coordinator's count of finished map tasks dropped from {from} to {to}.",
  'check the timeout':
    'A worker counts as failed only after {timeoutMs} ms without any message (job.workerTimeoutMs).',
  'check the fetch': [
    'The output was still on disk. It counts as lost only if fetches keep failing for {timeoutMs} ms ',
    '(job.workerTimeoutMs).',
  ],
  'check the assignment': [
    'A task may run again only if its worker sent nothing for {timeoutMs} ms. Check the gaps between that ',
    "worker's messages, and when the coordinator gives a task away.",
  ],
  'recent restarts': ' Restarts since the coordinator last booted: {counts, }.',
  'last worked': '{node} last ran a task at {at} ms, before restart {next} of {count}',
  'never worked': '{node} never ran a task (restarts: {count})',
  'stuck, down': [
    ' {node} called {phase} for "{of}" at {at} ms and then crashed. No other worker has repeated that call. ',
    "Either the coordinator didn't reassign that task (§3.3), or the new attempt never got that far.",
  ],
  'nothing assigned': ' No task is running, although these workers are up: {up, }.',
  'keeps throwing': ' None of the last {count} calls of {phase} for {item} returned normally. {rule}',
  'must skip':
    'This job sets skipBadRecords, so skip a record or key after it has thrown twice, however long that takes (§4.6).',
  'must fail':
    'If the application throws in {limit} attempts at one task, the job must fail, however long that takes.',
  'map repeats': ' Map tasks keep starting over.',
  'workers keep dropping': [
    " Map tasks keep starting over. The coordinator's count of live workers dropped {count} times, although no ",
    'worker restarted. {check}',
  ],
  'running in name only':
    ' No worker has called map or reduce since {at}, although the coordinator counts tasks as running.',
  'reduce repeats': [
    " Reduce tasks keep starting over, but no map task has run twice. If a reducer can't fetch a map task's ",
    'output, the coordinator must run that map task again (§3.3).',
  ],
  'reduce still repeats':
    ' Reduce tasks keep starting over without calling reduce, although map tasks have run again.',
  'values repeated': "A record was mapped twice, or a map task's output was read twice.",
  'mapped again': [
    'The first task to run twice reads {path}: {first} ran it at {firstMs} ms, and {second} ran it again at ',
    '{secondMs} ms. {first} is up now.',
  ],
  'mapped again, down': [
    'The first task to run twice reads {path}: {first} ran it at {firstMs} ms, and {second} ran it again at ',
    '{secondMs} ms. {first} is down now.',
  ],
} as const;
