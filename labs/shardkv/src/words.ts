import { violations, type PropertyName } from '@lockstep/test-harness/suite';

const PROPERTIES = {
  atomicity: {
    headline: 'partial transaction',
    expected: 'a transaction takes effect completely or not at all',
  },
  configurations: {
    headline: 'wrong configuration',
    expected: 'each change makes one configuration, the same on all servers',
  },
  'leader election': { headline: 'no leader', expected: 'a connected majority elects a leader in time' },
  'only the owner serves': {
    headline: 'wrong group serves a shard',
    expected: "only a shard's owner answers for its keys",
  },
} as const;

/** The name of one of this lab's properties. */
export type Property = PropertyName<typeof PROPERTIES>;

const ENGLISH = {
  'leader election/none': 'None of {servers, } became leader within {limit} s',
  'only the owner serves/others':
    'A server answered for shard {shards, }, which should have been unavailable: {why}',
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
  // Quiet periods.
  'undone/leader': 'none of {servers, } has become leader',
  'undone/handover': [
    "group {group} still doesn't have all of shards {shards, }, which it owns in configuration {number}. The ",
    'data is still in group {holder}',
  ],
  'undone/deletion': [
    '{server} still stores {bytes} bytes, including a shard that group {group} no longer owns in configuration ',
    '{number}. The new owner has that shard, so the old copy must be deleted',
  ],
  'recovery/probe': '{what}{advice}',
  'probe/not handed over': [
    'After {seconds} s without faults or requests, the handover of shards {shards, } for configuration {number} ',
    "wasn't over. The test then partitioned the groups from each other, and the new owner couldn't serve both shards.",
  ],
  'probe/blocked': [
    "After the faults had ended, a client read only group {group}'s keys, and got no answer for {seconds} s. The ",
    'groups must finish their handovers and transactions even if no client calls them.',
  ],
  'idle leader': [
    " {leader} has submitted nothing since its election, so it can't commit the entries of earlier terms. A new ",
    'leader must submit a no-op.',
  ],
  told: 'gets an answer ({what})',
  // Answers that the contract forbids.
  'no number': '{operation}() returned {given}; expected a configuration number, an integer from 1',
  'no configuration':
    'query() must return a configuration with its number, its groups, and a numeric owner for all {shards} shards',
  'no servers': "query() returned a group {group} whose servers aren't a list of names",
  // Configurations.
  'configurations/too many': 'Configuration {number} exists, but only {changes} changes were requested.',
  'configurations/known before':
    'A {operation} returned configuration {number}, but configuration {before} already existed before the call',
  'configurations/made twice': 'Two operations both claim to have created configuration {number}',
  'configurations/later than asked':
    'query({asked}) returned configuration {number} instead of configuration {asked}.',
  'configurations/not the latest': [
    'query({asked}) returned configuration {number} as the latest, but configuration {before} already existed. ',
    'A query must see every change that finished before it began.',
  ],
  'configurations/two contents':
    'Two queries disagree about configuration {number}. In the first answer, {one}. In the second, {other}.{later}',
  'later groups':
    ' Group {group} joined only in configuration {joined}, so that join changed an older configuration.',
  'no groups': 'there are no groups',
  members: 'the groups are {parts, }',
  member: '{group} ({servers })',
  'configurations/not empty': 'Configuration 0 must be empty, but it is {content}',
  'configurations/wrong':
    'Configuration {number} {complaint}. Before {operation}: {before}. A later query returned: {after}.',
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
  'bound/too much stored data/bytes on the disks of all groups':
    "Together, the groups' disks hold {value} bytes. The limit is {limit}.",
  'bound/too much stored data/bytes of Raft state on disk':
    "Raft's log takes up {value} bytes on one server. The limit is {limit}.",
  'bound/too much stored data/bytes left by finished requests': [
    'The data on disk grew by {value} bytes, although the requests had finished and should have left ',
    'nothing behind. The limit is {limit}.',
  ],
  'bound/too much stored data/bytes on a server with no shards':
    'A server whose group owns no shards still stores {value} bytes. The limit is {limit}.',
  'bound/too slow/ms per operation on an unmoved shard':
    "An operation took {value} ms, although its shard wasn't moving. The limit is {limit} ms.",
  'bound/too slow/ms per operation after a handover': [
    "A get took {value} ms, although nothing had failed, and its shard's handover should have been over ",
    'before it began. The limit is {limit} ms.',
  ],
  'bound/too many calls/calls per second while a group is down': [
    "While a group was down, a server made {value} calls per second, not counting Raft's. The limit is ",
    '{limit}, however many handovers and transactions are waiting.',
  ],
  'bound/too many calls/calls per second after shards have moved': [
    "With no shards left to move, a server made {value} calls per second, not counting Raft's. ",
    'The limit is {limit}.',
  ],
  'bound/too many calls/calls per second by an idle server':
    "An idle server made {value} calls per second, not counting Raft's. The limit is {limit}.",
  'must be served': 'the contract requires an answer in that time',
} as const;

/** This lab's sentences for violations and timelines. */
export const SHARDKV = violations('shardkv', ENGLISH, PROPERTIES);

export const { broken, isAbout, say } = SHARDKV;
