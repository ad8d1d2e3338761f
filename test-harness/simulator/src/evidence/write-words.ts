/** The sentences of `words.ts` that explain a repeated or a missed write. */
export const WRITE_WORDS = {
  // A request that took effect twice.
  'arrived again': [
    '{from} sent {value} in two {method} requests. One reached {first} at {firstAt}, and the other reached ',
    '{node} at {at}.',
  ],
  'delivered again':
    'The network delivered the {method} request with {value} from {from} to {node} twice, at {firstAt} and {at}.',
  'forwarded late': [
    '{from} sent {value} to {node} in a {method} request at {sent}, and the client got its answer at {returned}. A ',
    'copy of that request arrived at {at}, and {node} stored it. Check that servers ignore late requests for work ',
    'that has finished.',
  ],
  'stored the duplicate': [
    'The write of {other} arrived in between, and {node} then stored the second copy. Check that servers ignore late ',
    'requests for work that has finished, even after a restart or a move.',
  ],
  'different groups':
    '{first} and {node} are in different groups, so check that your duplicate-detection state moves with the data.',
  'replicated between': [
    'The server received that copy at {at}{trigger}. Check that every replica records a request when it applies it, ',
    'not just the server that answers the client.',
  ],
  'arrived once':
    'Only one request with {value} arrived (at {node}), so the servers must have duplicated it.',
  'knew it': 'By then, {node} had the first copy on disk in "{key}".',
  'restarted between':
    '{node} had restarted at {at}, so check that it still remembers earlier requests after a restart.',
  'saved record':
    'When {node} restarted at {at}, "{key}" had this for {from} (id {id}): {record}. The retry was {request}.',
  'same record':
    'That record was the same before "{key}" contained {value}. Check that you update it along with the data.',
  'check the record':
    'Check that the saved record includes the request for {value}, and that the server restores it from "{key}".',
  'retry differs':
    'The retry has {after} where the first request had {before}, so it may look like a new write.',
  'still pending':
    "{node} hadn't answered the first request yet, so check for duplicates when you apply a write.",
  'already answered': "{node} had already answered the first request and hadn't restarted since.",
  'many between': [
    'Between the two copies, the servers answered {count} other {method} requests. If your code limits how many ',
    'clients or requests it remembers, it may have forgotten this one.',
  ],
  // A read that missed a value.
  'read with it':
    '{node} answered that operation at {at}. It had written {value} to "{key}" on its disk at {since}.',
  'read without it': '{node} answered that operation at {at}, and did not have {value} on disk.',
  'had it before': '{node} used to have {value}: {stored}. Then it dropped the value: {dropped}.',
  'restarted in between': '{node} had restarted in between, at {at}.',
  'elected in between': '{node} had become the leader in between, at {at}.',
  'compacted into it':
    'The value was probably removed by a log entry that this disk write compacted: {parts; }.',
  'restored state':
    'Before that, {node} had restored its state from "{key}", so check that it restores every part of it.',
  'compacted without it': [
    'At that time it also wrote "{key}", without the value. Check that a snapshot includes the last entry that it ',
    "replaces, and that the write wasn't mistaken for a duplicate of another client's request.",
  ],
  'key set to': '"{key}" = {content}',
  'restarted with it': '{node} restarted after that, at {at}, so check that it restores all of its state.',
  'in another group':
    '{other} acknowledged the write at {at}, but the group of {node} ({group, }) never stored {value}.',
  'two owners':
    'Either {other} accepted the write after it had sent the data away, or {node} answered from an old copy.',
  'acknowledged, then crashed': [
    '{other} acknowledged the write at {at} and crashed at {crashed}. Check that it remembers its decision after a ',
    'restart.',
  ],
  'acknowledged by a replica': 'Its replica {other} had acknowledged the write at {at}.',
  'not applied yet': [
    "{node} hadn't applied that write (index {index}) when it answered. Check that a server answers only after it ",
    'has applied every committed entry.',
  ],
  'applied already': [
    'The log had already delivered that write (index {index}) to {node}, at {at}. So either {node} was still ',
    'processing it, or {node} and {other} got different results from the same log. That happens if a server changes ',
    'any of its state outside the log, for example when it gets a reply.',
  ],
  'applied through a snapshot': [
    'At {at}, {node} had received a snapshot that covers that write (index {index}). Check that the snapshot ',
    'includes the write, and that {node} restores the snapshot before it answers.',
  ],
  'applied before': 'Before that write, {node} had applied only these entries: {earlier; }.',
  'applied nothing before': '{node} had applied no command before that write.',
  'applied entry': 'index {index}, {command}',
  'and similar calls': '{what} ({count} such calls, the last at {at})',
  'between write and read': 'Between the write and the read: {parts; }.',
  'calls about it': 'Calls between servers about that write: {parts; }.',
} as const;
