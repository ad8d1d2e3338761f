import { violations } from '@lockstep/test-harness/suite';
import { HASHED_WORDS } from './released/index.ts';

const ENGLISH = {
  'leader election/none': 'None of {servers, } became leader within {limit} s',
  'only the owner serves/others':
    'A server answered for shard {shards, }, which should have been unavailable: {why}',
  'answers need a majority/cut off':
    '{leader} answered while it was cut off from the other controller servers',
  'knows its groups': 'only the controller was unreachable, and the clerk had already used every shard',
  'knows these shards': [
    'only the controller and one server of each group were unavailable, and the clerk had already used these ',
    'shards',
  ],
  'one server isolated': 'only one server of each group and of the controller was cut off from its peers',
  'behind a stalled handover': [
    'only group 3 was down, and this shard was moving between groups 1 and 2. A group that is down may block ',
    'only its own shards, even if earlier configurations assigned other shards to it',
  ],
  'behind other operations': [
    "only group {group} was unreachable, and these operations don't need it. The same clerk had {count} other ",
    "operations waiting for that group. A clerk's operations must not wait for each other",
  ],
  'transactions know their groups': [
    'only the controller was down, and the clerk had already used every shard. Such transactions must work ',
    'without the controller',
  ],
  'progress/needs the controller': [
    '{client} finished operations on other groups only once it could reach the controller again. It already knew ',
    'where those shards were. An operation that waits for the controller must not hold up the others.',
  ],
  told: 'gets an answer ({what})',
  // Answers that the contract forbids.
  'no number': '{operation}() returned {given}; expected a configuration number, an integer from 1',
  'no configuration':
    'query() must return a configuration with its number, an owner for each of the {shards} shards, and the groups',
  'no servers': "query() returned a group {group} whose servers aren't a list of names",
  // Configurations.
  'configurations/too many': 'Configuration {number} exists, but only {changes} changes were requested.',
  'configurations/known before':
    'A {operation} returned configuration {number}, but configuration {before} already existed before the call',
  'configurations/made twice': 'Two operations both claim to have created configuration {number}',
  'configurations/later than asked':
    'query({asked}) returned configuration {number} instead of configuration {asked}.',
  'configurations/not the latest':
    'query({asked}) returned configuration {number} as the latest, but configuration {before} already existed.',
  'configurations/two contents':
    'Two queries disagree about configuration {number}. In the first answer, {one}. In the second, {other}.{later}',
  'later groups':
    ' Group {group} joined only in configuration {joined}, so that join changed an older configuration.',
  'no groups': 'there are no groups',
  members: 'the groups are {parts, }',
  member: '{group} ({servers })',
  'configurations/not empty': 'Configuration 0 must be empty, but it is {content}',
  'configurations/wrong':
    'Configuration {number} {complaint}. Before {operation}: {before}. After it: {after}.',
  owners: '{parts; }',
  'group with shards': 'group {group} has shards {shards, }',
  'group with a shard': 'group {group} has shard {shards, }',
  'groups without shards': 'groups without a shard: {count}',
  'no owners': 'no shard is assigned',
  'configurations/made by none':
    'No operation could have produced configuration {number}: {before} became {after}',
  'past group': 'still has group {group}, which has left',
  'lacking group': 'is missing group {group}',
  'other servers': 'lists the servers {given } for group {group}, but that group joined with {joined }',
  'moved elsewhere': 'assigns shard {shard} to group {group} instead of {expected}',
  'foreign group': "assigns shard {shard} to group {group}, which doesn't exist",
  unbalanced: 'has a group with {most} shards and one with {fewest}',
  'needless moves': 'moves {moved} shards, although {fewest} would be enough',
  configuration: 'configuration {number}',
  'configuration with its shards': 'configuration {number}: {shards }',
  // Transactions.
  'atomicity/sum':
    '{client} read all accounts in one transaction {span}, and they add up to {sum} instead of {total}: {why}',
  'half seen': [
    'the read saw {key} = {value} but not {missing} = {unseen}, although {client} wrote both values in one ',
    'transaction {span}. {advice}',
  ],
  'seen after it': 'That transaction had returned before the read began.',
  'seen during it': 'The two transactions overlapped.',
  'changed since they were opened':
    'the following balances have changed since the accounts were opened: {changes, }',
  'changed since':
    'the following balances have changed since {client} read the correct total {span}: {changes, }',
  change: '{account} from {before} to {now}',
  nothing: 'nothing',
  // Missed bounds, as `bound/LABEL/NAME`.
  'bound/too much stored data/bytes of Raft state on disk': [
    "Raft's log takes up {value} bytes on one server. The limit is {limit}. Both the groups and the controller must ",
    'take a snapshot whenever the log reaches maxLogBytes.',
  ],
  'bound/too much stored data/bytes kept of what is over': [
    'The data on disk grew by {value} bytes, although the requests had finished and should have left ',
    'nothing behind. The limit is {limit}.',
  ],
  'bound/too much stored data/bytes on the disk of a server that has no shard':
    'A server whose group owns no shards still stores {value} bytes. The limit is {limit}.',
  'bound/too slow/ms for an operation on a shard that does not move':
    "An operation took {value} ms, although its shard wasn't moving. The limit is {limit} ms.",
  'bound/too many calls/calls a second of a server, while a group is down': [
    "While a group was down, a server made {value} calls per second, not counting Raft's. The limit is ",
    '{limit}, however many handovers and transactions are waiting.',
  ],
  'bound/too many calls/calls a second of a server, with everything in place': [
    "With no shards left to move, a server made {value} calls per second, not counting Raft's. ",
    'The limit is {limit}.',
  ],
  'bound/too many calls/calls of a server in a second at rest':
    "An idle server made {value} calls per second, not counting Raft's. The limit is {limit}.",
  // Explanations.
  'must be served': 'the contract requires an answer in that time',
  group: 'group {id}',
  'no group': 'no group',
  skipped:
    "Group {id}'s log has configuration {number} at index {index}, without configuration {previous} before it.",
  'shard log': "The last entries about shard {shard} in group {id}'s log: {parts; }.",
  'log line': 'index {index} ({at}) {what}',
  assigns: 'configuration {number}, which assigns it to {owner}',
  'that write': 'that write',
  command: '{command}{notes}',
  'same as': ', a copy of index {index}',
  'with the value': ', with the missing value',
  'without the value': ', without the missing value',
  'not the owner': [
    '{node} served {key} at {at}, although its log already had configuration {number} (index {index}), which ',
    'assigns shard {shard} to {owner}.',
  ],
  'arrived before': 'The request had arrived at {at}, before that configuration was applied.',
  arrived: "Shard {shard} had reached group {id}'s log with {value}, at index {index} ({at}).",
  'arrived too late': [
    'Group {id} answered before it had that data: shard {shard} reached its log with {value} only at index ',
    '{index} ({at}).',
  ],
  'its data': 'That entry is {data}.',
  'never arrived': 'Group {id} answered for shard {shard}, but no entry in its log contains {value}.',
  'last transfer': 'At {at}, {node} had sent {data} to {to}{note}.',
  'owners of a key': '{key} is in shard {shard}, which went {parts, then }.',
  'owner since': 'to {owner} in configuration {number}',
  'outdated client':
    'The last configuration that {node} received is number {number}. It last called the controller at {at}.',
  'all current': "Every group's log has the latest configuration, {latest}.",
  lagging: 'The controller has reached configuration {latest}, but {parts; }.',
  'no configuration yet': "group {id}'s log has no configuration",
  'stuck at': "group {id}'s log has none after {number} (logged at {at})",
  'stuck at a move': "group {id}'s log has none after {number} (logged at {at}), which moves {moves and }",
  move: 'shard {shards, } from {from} to {to}',
  'group leader': '{node} has led group {id} since {at}.',
  inspected: 'inspect() on {node} shows {fields, }.',
  'calls between groups': 'Calls from the groups since {at}: {parts; }.',
  'no calls between groups': 'No group has called another since {at}.',
  'keeps calling': '{node} sent {method} {request}: {outcomes, }',
  'last call': 'The last call about this shard was at {at}, when {call}.',
  'from a time': 'from {at}, {call}',
  'transaction calls': 'Calls to and from group {id} about that transaction: {parts; }.',
  'not in the snapshot':
    "That snapshot replaces index {index}, but doesn't contain that entry's value {value}.",
  'last committed': 'The last operation that finished on {key} was {operation}, which committed at {at}.',
  'last aborted': 'The last operation that finished on {key} was {operation}, which aborted at {at}.',
  sources: 'Who answered: {parts; }.',
  source: '{node} (up since {boot}) returned configuration {number} at {at}',
  'last changes': "The last changes in the controller's log: {parts; }.",
  'change twice': "The controller's log has the same change at indexes {first} and {again}: {command}.",
} as const;

/** This lab's sentences for violations and timelines. */
export const SHARDKV = violations('shardkv', ENGLISH, HASHED_WORDS);

export const { broken, say } = SHARDKV;
