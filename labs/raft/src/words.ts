import { violations, type PropertyName } from '@lockstep/test-harness/suite';

const NO_SNAPSHOT = {
  headline: 'no snapshot received',
  expected: 'a leader discards the entries in its snapshot, and sends it to a follower that needs them',
};

const PROPERTIES = {
  agreement: { headline: 'no agreement', expected: 'a majority commits and applies each command in time' },
  'agreement/caught up without a snapshot': NO_SNAPSHOT,
  'agreement/no snapshot': NO_SNAPSHOT,
  'agreement/not restored': { headline: 'snapshot not restored' },
  'agreement/reads pending': { headline: "read doesn't end" },
  'agreement/reads rejected': { headline: 'read rejected' },
  'agreement/slow catch-up': { headline: 'slow catch-up' },
  'agreement/slow commit': { headline: 'slow agreement' },
  'agreement on the term': {
    headline: 'servers disagree on the term',
    expected: 'connected servers settle on one term',
  },
  'apply order': {
    headline: 'applied out of order',
    expected: 'a server applies its log in order, without gaps or repeats',
    blame: true,
  },
  // Terms that are out of order were already wrong in the log.
  'apply order/terms': {
    headline: 'applied out of order',
    expected: 'a server applies its log in order, without gaps or repeats',
  },
  'changed vote': { headline: 'changed vote' },
  'election safety': { headline: 'conflicting leaders', expected: 'each election has at most one winner' },
  'leader append-only': { headline: 'index used twice', expected: 'a leader only appends to its log' },
  'leader completeness/lacks': { headline: 'committed index reused' },
  'leader completeness': {
    headline: 'leader lacks a committed command',
    expected: 'a committed command survives each change of leader',
  },
  'leader election': { headline: 'no leader', expected: 'a connected majority elects a leader in time' },
  'leader election/no campaign': { headline: 'no election' },
  'leader election/no second vote': { headline: 'vote not repeated' },
  'leader election/no step down': { headline: "old leader doesn't step down" },
  'leader election/still booting': { headline: 'slow boot' },
  'leader stability/rejected': { headline: 'command rejected' },
  'leader stability': {
    headline: 'needless election',
    expected: 'a leader stays in office while it can reach a majority',
  },
  'linearizable reads': {
    headline: 'wrong read index',
    expected: 'a read sees all commands that were committed before it began',
  },
  'log indexes': { headline: 'wrong log index' },
  'log matching': { headline: 'logs diverge' },
  'snapshot kept': { headline: 'lost snapshot' },
  'state machine safety': {
    headline: 'state machines diverge',
    expected: 'all servers apply the same command at each index',
  },
  'term monotonicity': { headline: 'wrong term' },
  validity: { headline: 'wrong command applied', expected: 'a command is applied only where start() put it' },
  'validity/before others': {
    headline: 'wrong command applied',
    expected: 'a command commits only after a majority has stored it',
  },
  'wrong commit index': { headline: 'wrong commit index' },
} as const;

/** The name of one of this lab's properties. */
export type Property = PropertyName<typeof PROPERTIES>;

const ENGLISH = {
  // Violations that the judges report.
  'contract/onLeader twice':
    '{node} called onLeader({term}) twice; call it once for each term that the server wins',
  'contract/accepts in another term':
    '{node} accepted {command} in term {term}, but its status() says it leads term {other}',
  'contract/accepts as no leader':
    "{node} accepted {command} in term {term}, but its status() says it's in term {other} and isn't the leader",
  'contract/two leaders': '{node} claims to be the leader of term {term}, but its leaderHint names {leader}',
  'contract/no onLeader':
    "{node} claims to be the leader of term {term}, but hasn't called options.onLeader for that term",
  'contract/wrong hint': [
    '{node} gave {hint} as its leaderHint in term {term}, but {leader} leads that term. A hint is valid only in ',
    'the term in which the server learned it.',
  ],
  'contract/early onLeader': [
    '{node} called onLeader({term}) and then rejected a command, although it accepted a later command in that ',
    "term. Don't call onLeader until start() is ready to accept commands.",
  ],
  'linearizable reads/stale': [
    '{method}() on {node} returned index {index}, but {other} had applied index {last} before the read ',
    'started, so the read is stale',
  ],
  'linearizable reads/beyond':
    '{method}() on {node} returned index {index}, but no command has an index above {last}',
  'apply order/predecessor': [
    '{node} applied {command} (term {term}) at index {index}, after an entry of term {before}. The previous ',
    'command from the same leader was lost, so this one must be dropped too.',
  ],
  'contract/gap': [
    'start() returned index {index} for {command} on {node}, the leader of term {term}, right after index {last}. ',
    'Either that index is wrong, or Raft has added entries of its own, which it must not do.',
  ],
  'election safety/two leaders': [
    '{node} claims to be the leader of term {term}, but {leader} already won that term at {since} ms. ',
    'A term has at most one leader, so no server may vote twice in a term, even after a restart.{cause}',
  ],
  'restarted in the term': ' {nodes and } restarted during term {term}.',
  'election safety/kept': [
    '{node} led term {before} and still claims to be leader in term {term}, but {leader} leads that term. A ',
    'leader must step down when it moves to a later term.',
  ],
  'election safety/again': [
    '{node} leads term {term} again after a restart; it already led that term at {since} ms. A term has at ',
    'most one leader, so no server may vote twice in a term, even after a restart.',
  ],
  'term monotonicity/back':
    "{node} went back from term {before} to term {term}; a server's term never decreases",
  'term monotonicity/applied':
    '{node} is in term {term}, but has applied an entry of term {before}. A server must adopt any later term.',
  'term monotonicity/led': [
    '{node} restarted in term {term}, although it led term {before} earlier. Check that it saves currentTerm ',
    'before it starts an election, and reads it back when it boots.',
  ],
  'term monotonicity/first':
    'A leader was elected, but the servers are still in term {term}. A candidate must increment its term first.',
  'leader completeness/lacks': [
    'start() returned index {index} for {command} on {node}, the leader of term {term}, but {other} had already ',
    'applied index {last} in term {before}. Either start() computes a wrong index, ',
    "or this leader's log lacks committed entries.{cause}",
  ],
  'missing command': ' The committed commands include {command}.',
  'short log': ' That index implies a log that ended at {end}, although index {last} was already committed.',
  'leader append-only/back': [
    'start() returned index {index} for {command} on {node}, the leader of term {term}, after it had already ',
    'returned index {last}. Either that index is wrong, or the log has lost entries.',
  ],
  'leader append-only/after a snapshot': [
    'start() returned index {index} for {command} on {node}, the leader of term {term}, after it had already ',
    'returned index {last}. In between, at {at} ms, it took a snapshot up to index {snapshot}.{cause}',
  ],
  'tail dropped':
    ' The new command comes right after that snapshot, so check that you keep the entries that follow it.',
  'apply order/twice': '{node} applied index {index} twice; apply each entry once, in log order',
  'apply order/again':
    '{node} applied index {index} again after index {last}; apply each entry once, in log order',
  'apply order/behind a snapshot': [
    '{node} applied index {index} after it had restored a snapshot up to index {last}. After a snapshot, continue ',
    'with the entry that follows it.',
  ],
  'apply order/first': [
    '{node} applied index {index} first; expected index {next}. Since it booted, its service has received neither ',
    'the earlier entries nor a snapshot.',
  ],
  'apply order/gap': '{node} applied index {index} right after index {last}; expected index {next}',
  'apply order/terms': [
    '{node} applied an entry of term {term} at index {index}, after an entry of term {before}; terms in a ',
    'log never decrease',
  ],
  'apply order/restored': [
    '{node} restored a snapshot up to index {index} after it had applied index {last}, which rolls the ',
    'service back',
  ],
  'state machine safety/term': [
    '{node} applied {command} at index {index} with term {term}, but at {since} ms, {other} applied {before} ',
    'at that index with term {first}. An entry keeps the term in which a leader created it.',
  ],
  'state machine safety/different': [
    '{node} applied {command} (term {term}) at index {index}, but {other} applied {before} (term {first}) ',
    'there at {since} ms{restarted}.{cause}',
  ],
  'state machine safety/shifted': [
    '{node} applied {command} at index {index}, but that entry belongs at index {place}, where {other} applied it ',
    'at {since} ms.{cause}',
  ],
  'inside the snapshot': " {node}'s snapshot ends at index {last}, so it already covered the entry.",
  'expected command': ' The command at index {index} should be {command}.',
  'shared object': [
    " The test changes a command's object after passing it to start(), and after receiving it in apply. Keep your ",
    'own copy in the log, and pass another copy to apply.',
  ],
  'rule of reads':
    'Before it answers a read, a leader must confirm with a majority that it is still the leader.',
  'rule of leases': [
    'A lease must expire on the leader before its followers will vote for another server, however the clocks ',
    'drift within clockDriftBound.',
  ],
  'rule of first reads': [
    "{node} hadn't applied an entry of its own term yet. A new leader must commit one before it answers reads, ",
    "because until then it doesn't know what is committed.",
  ],
  'old term': [
    ' {node} applied that entry from term {term} during term {inTerm}, although no entry from term {inTerm} ',
    'was ever applied. A leader may count replicas only for entries of its own term (Figure 8, §5.4.2).',
  ],
  'state machine safety/snapshot of another index':
    '{node} restored a snapshot and gave its index as {index}, but the service took that snapshot at index {made}',
  'state machine safety/snapshot without data':
    "{node} restored a snapshot for index {index} without the service's data",
  'state machine safety/snapshot too early':
    '{node} restored a snapshot for index {index}, but no server has applied index {missing} yet',
  'state machine safety/snapshot differs': [
    '{node} restored a snapshot for index {index} that has {command} at index {place}, but at that index ',
    '{other} applied {before}{restarted}',
  ],
  'state machine safety/snapshot of another term':
    '{node} restored a snapshot for index {index} with term {term}, but the entry at that index has term {first}',
  restarted: ' and has restarted since',
  'validity/invented':
    '{node} applied {command} at index {index}, but no client proposed it. Raft must not add entries of its own.',
  'validity/changed': '{node} applied a command at index {index} that had changed since start().{cause}',
  'validity/refused':
    '{node} applied {command} at index {index}, although start() on {other} had rejected it',
  'validity/elsewhere': [
    '{node} applied {command} at index {index} (term {term}), but start() on {other} returned index ',
    '{answered} and term {before}. A command must never move.',
  ],
  'validity/other term': [
    '{node} applied {command} at index {index} (term {term}), but start() on {other} returned term {before}. ',
    'An entry must keep the term that start() returned.',
  ],
  'validity/before others': [
    '{node} applied {command} at index {index} before any other server could have stored it; {other} accepted ',
    'the command only a moment ago',
  ],
  'validity/before it heard': [
    '{node} applied {command} at index {index} before any message could have delivered it; {other} accepted ',
    'the command only a moment ago',
  ],
  applies: 'applies {command} at index {index}',
  // Events of a server and its service.
  takes: 'accepts {command} for index {index} in term {term}',
  'becomes leader': 'becomes leader of term {term}',
  'steps down': 'steps down; {role}',
  'enters term': 'enters term {term}',
  'enters term of a leader': 'enters term {term}, led by {leader}',
  follows: 'follows {leader} in term {term}',
  wins: 'wins the election of term {term}',
  'applies an entry': 'applies {command} at index {index} (term {term})',
  'hands over a snapshot': 'takes a snapshot up to index {index}',
  restores: 'restores the snapshot up to index {index} (term {term})',
  reads: '{method}() returns index {index}',
  // Violations that only inspect() reveals.
  'log matching/commands':
    'at index {index}, {node} has {command} but {other} has {before}, although both entries have term {term}',
  'log matching/changed': "{node}'s entry at index {index} (term {term}) changed from {before} to {command}",
  'log matching/term changed':
    "the term at index {index} of {node}'s log changed from {theirs} to {own}, although the next entry stayed",
  'log matching/before': [
    '{node} and {other} have the same entry at index {index} (term {term}), but their preceding entries have ',
    'different terms ({own} and {theirs})',
  ],
  'leader completeness/elected without': [
    '{node} became leader of term {term} without the entry at index {index} (term {before}), which {other} ',
    'had committed',
  ],
  'leader completeness/deleted':
    '{node} deleted its entry at index {index} (term {term}), which {other} had committed',
  'persistent state/committed too far':
    '{node} has committed up to index {index}, but its log ends at {last}',
  'persistent state/voted twice': '{node} changed its vote in term {term} from {before} to {now}',
  'persistent state/commit index': 'the commit index of {node} went back from {before} to {index}',
  nobody: 'nobody',
  // Answers that the contract forbids.
  'no default export': '{entry} has no default export; export a function that creates a Raft',
  'no Raft': 'the factory in {entry} returned {given} instead of a Raft object',
  'no method': 'the object returned by the factory in {entry} has no method {method}()',
  'apply in apply':
    'apply was called for index {index} while its promise for index {pending} was still pending',
  'term of onLeader': "onLeader was called with {term}; a leader's term must be a positive integer",
  'foreign snapshot': "apply got a snapshot for index {index} that the service didn't create: {why}",
  'no message': 'apply was called with something that is neither a command nor a snapshot',
  'index of apply': 'apply was called with index {index}; the first entry of a log has index 1',
  'term of apply': 'apply was called with term {term}; a term must be a non-negative integer',
  'answer of start':
    'start() returned {answer}; the index and the term must be integers, and indexes start at 1',
  'answer of status': 'status() returned {answer}; expected an integer and a boolean',
  'answer of status, with a hint':
    "status() returned {answer}; expected an integer, a boolean and a server's id",
  'leader refuses': 'start() rejected {command}, although status() says that this server is the leader',
  'changed command': 'apply got {command} at index {index}, but its data differs from what start() was given',
  'changed snapshot':
    'apply got a snapshot for index {index} whose data differs from what snapshot() was given',
  'answer of a read': '{method}() returned {index}; expected a log index',
  'read on a follower': "{method}() returned index {index}, although this server wasn't the leader",
  'lease without a bound': "leaseReadIndex() returned index {index}, although clockDriftBound isn't set",
  // Failures that the tests report.
  waited: 'Timed out after {waited} ms waiting for {awaited}. {servers; }',
  'waited for laggards': 'Timed out after {waited} ms waiting for {awaited}: {lag } {servers; }',
  behind: '{node} has been at index {index} since {at}, while {other} has applied up to index {last}.',
  'behind from the start': '{node} has applied nothing, while {other} has applied up to index {last}.',
  standstill: 'no connected server has advanced past index {index} since {at}.',
  'nothing applied': 'no connected server has applied anything.',
  'not accepted': 'no server accepted the command.',
  'not running': "{node} isn't running.",
  'index taken': 'another command was applied at its index, {index}.',
  'accepted more': 'The leader, {node}, has accepted commands up to index {index}.',
  'nobody leads': 'None of them claims to be leader.',
  'restarted at': '{node} restarted at {at}.',
  'restarted behind': '{node} restarted at {at}, and had applied up to index {index} before it crashed.',
  'reconnected at': '{node} was reconnected at {at}.',
  'undone/no leader': '{nodes and } still have no leader',
  'undone/term': '{leader} leads term {term}, but {node} is still in term {other}',
  'undone/accepted':
    'the leader {leader} has applied only up to index {last}, although it accepted {command} at index {index}',
  'undone/behind':
    '{node} has applied only up to index {index}, while its leader {leader} is at index {last}',
  'in term': 'in term {term}',
  server: '{id, }: {state}',
  crashed: 'crashed{link}',
  booting: 'still booting{link}',
  up: '{role}, applied up to {index}{link}',
  'cut off': ', cut off',
  leader: 'leader of term {term}',
  'no leader': 'no leader in term {term}',
  follower: 'follower of {leader} in term {term}',
  'a leader among one': 'a leader among the 1 connected server of {size}',
  'a leader among': 'a leader among the connected servers ({count} of {size})',
  'one server to apply': '1 server to apply {what}',
  'servers to apply': '{count} servers to apply {what}',
  index: 'index {index}',
  'to apply': '{node} to apply index {index}',
  'to commit': '{count} of the servers {nodes, } to apply {command}',
  'a leader despite slow services': 'a new leader while the services were still busy with earlier commands',
  'to catch up': '{nodes, } to catch up to index {index}',
  'one to apply': 'one of {nodes, } to apply index {index}',
  'a lasting leader': 'a leader that stays in office until all connected servers have applied {command}',
  'one to succeed': 'one of {nodes, } to become leader of a term after {term}',
  'one to lead': 'one of {nodes, } to become leader',
  'agreement/caught up without a snapshot': [
    'The test waited {waited} ms for {node} to receive a snapshot, but {node} caught up to index {index} from log ',
    'entries alone. {servers; }',
  ],
  'agreement/no snapshot':
    'Timed out after {waited} ms waiting for {node} to receive a snapshot: {lag } {servers; }',
  'agreement/not restored': [
    'Timed out after {waited} ms waiting for {node} to deliver its stored snapshot for index {index} after a ',
    'restart. {servers; }',
  ],
  'agreement/reads pending': [
    'Timed out after {waited} ms waiting for every readIndex() call on {node} to resolve or reject ({count} still ',
    'pending). {servers; }',
  ],
  'agreement/reads rejected':
    'The leader {node} rejected {count} of its readIndex() calls, although nothing had failed. {servers; }',
  'agreement/slow catch-up':
    '{node} caught up to index {index}, but took {took} ms. The limit is {limit} ms. {servers; }',
  'agreement/slow commit': [
    'All servers applied {command}, but only after {waited} ms. The limit is {limit} ms, because there was no ',
    'election. {servers; }',
  ],
  'leader election/no campaign': [
    'Timed out after {waited} ms waiting for {node} to start an election: it sent no request, although no ',
    'heartbeat has reached it since it stepped down. {servers; }',
  ],
  'leader election/no second vote': [
    "In {rounds} rounds, no candidate won after the test had dropped a voter's reply and delivered the request ",
    'again. A voter must grant its vote again to the same candidate. {servers; }',
  ],
  'leader election/no step down': [
    'Timed out after {waited} ms waiting for {node} to step down as leader of term {term} after seeing a later ',
    'term in the replies to its heartbeats. {servers; }',
  ],
  'leader election/still booting': [
    'Timed out after {waited} ms waiting for {node} to finish booting while its service was busy. The factory ',
    'must not wait for apply. {servers; }',
  ],
  'leader stability/idle':
    "{leader} didn't stay the leader of term {term} for {waited} ms, although nothing failed in that time. {servers; }",
  'leader stability/rejected': 'The leader {node} rejected a command, {why}. {servers; }',
  'rejected without a fault': 'although nothing had failed',
  'rejected when cut off': "although it couldn't know yet that it had lost its majority",
  'rejected often': 'and all {count} attempts to submit it ended that way',
  'election needs a majority/claims': [
    '{node} claims to be the leader of term {term} without a majority: only {count} of {size} servers are reachable. ',
    '{servers; }',
  ],
  'election needs a majority/of four':
    '{node} claims to be the leader of term {term}, but it can reach only one other server out of four',
  'commitment needs a majority/applied':
    '{node} applied index {index}, although no majority is reachable. {servers; }',
  'log indexes/elsewhere': [
    '{node} put {command} at index {index}; expected {expected or }. A leader appends right after its last ',
    'entry, and Raft must not add entries of its own.',
  ],
  'log indexes/first': [
    'Command number {number} was put at index {index}. The first entry of a log has index 1, and Raft must ',
    'not add entries of its own. If the service needs a no-op, it submits one itself when onLeader is called.',
  ],
  'leader stability/deposed': [
    '{leader} led term {term}, but two seconds later {successor} leads term {later}, although nothing ',
    'failed. {why}',
  ],
  'leader stability/ended': 'Term {term} ended, although {why}. {culprit}',
  'nothing failed': 'it had a leader and nothing failed',
  'majority stayed': 'its leader could reach a majority all the time',
  'one lost request': 'only one request was lost',
  'just voted':
    'it had only just begun. A server that has voted, even for itself, must restart its election timer',
  'leader began a term': [
    "At {at} ms, {node} started term {term} while it was leader. A leader doesn't start elections, and steps ",
    'down only when it sees a later term.',
  ],
  'follower began a term': 'At {at} ms, {node} started term {term}.',
  'with traffic': [
    "The test kept sending reads, and commands for followers to reject. Lease reads and rejected commands shouldn't ",
    'cause calls or disk writes.',
  ],
  'with lease reads': "The test kept calling leaseReadIndex(), which shouldn't cause calls or disk writes.",
  'slower than before': 'Commands were fast enough before the faults.',
  'without the snapshot': "The service's latest snapshot doesn't count toward this limit.",
  'snapshot kept/gone':
    'a server took a snapshot, but its disk is nearly empty; Raft must persist the snapshot',
  'snapshot kept/torn':
    '{node} crashed while it was storing a snapshot, and its disk has neither the snapshot nor the entries that it ' +
    'covers; store the snapshot and delete the entries in one write',
  // Missed bounds, as `bound/LABEL/NAME`.
  'bound/too much stored data/bytes of Raft state on disk':
    "A server's log and state take {value} bytes on disk. The limit is {limit}.",
  'bound/too much traffic/bytes in all messages': 'The servers sent {value} bytes. The limit is {limit}.',
  'bound/too many disk writes/disk writes in an idle second':
    'The idle cluster made {value} disk writes per second. The limit is {limit}.',
  'bound/too many disk writes/disk writes for 5 commands':
    'Five commands took {value} disk writes. The limit is {limit}.',
  'bound/too many calls/calls for reads': 'The reads took {value} calls. The limit is {limit}.',
  'bound/too many disk writes/disk writes for reads':
    'The reads took {value} disk writes. The limit is {limit}.',
  'bound/too many calls/calls per command':
    'The servers made {value} calls per command. The limit is {limit}.',
  'bound/too slow/ms per command': 'A command took {value} ms on average. The limit is {limit} ms.',
  'bound/too many calls/calls to elect a new leader':
    'The servers made {value} calls to elect a new leader. The limit is {limit}.',
  'bound/too slow/ms until a new leader takes over':
    'After the leader crashed, it took {value} ms for a new one to take over. The limit is {limit} ms.',
  'bound/too slow/ms until a new leader commits': [
    'The new leader committed its first command {value} ms after the old leader crashed. ',
    'The limit is {limit} ms.',
  ],
  'bound/too many calls/calls to catch up after a restart':
    'The servers made {value} calls while a restarted server caught up. The limit is {limit}.',
  'bound/too much traffic/bytes to catch up after a restart':
    'The servers sent {value} bytes while a restarted server caught up. The limit is {limit}.',
  'bound/too slow/ms to catch up after a restart':
    'A restarted server took {value} ms to catch up. The limit is {limit} ms.',
  'bound/too many calls/calls per command in a burst':
    'During a burst of commands, the servers made {value} calls per command. The limit is {limit}.',
  'bound/too many calls/calls to catch up':
    'The servers made {value} calls while a follower caught up. The limit is {limit}.',
  'bound/too many disk writes/disk writes to catch up':
    'It took {value} disk writes for a follower to catch up. The limit is {limit}.',
  'bound/too much traffic/bytes to catch up':
    'The servers sent {value} bytes while a follower caught up. The limit is {limit}.',
  'bound/too many calls/calls to elect the first leader':
    'The servers made {value} calls, including heartbeats, before the test saw a leader. The limit is {limit}.',
  'bound/too many calls/calls for 12 commands':
    'The servers made {value} calls to commit twelve commands. The limit is {limit}.',
  'bound/too many calls/calls in an idle second':
    'The idle cluster made {value} calls per second. The limit is {limit}.',
  'bound/too many calls/extra calls per idle second': [
    'The idle cluster makes {value} more calls per second than it did at the start of the test. ',
    'The limit is {limit}.',
  ],
  'bound/too many calls/calls per second without a majority':
    'While there was no majority, the servers made {value} calls per second. The limit is {limit}.',
  'bound/too many disk writes/disk writes per second without a majority':
    'While there was no majority, the servers made {value} disk writes per second. The limit is {limit}.',
  'bound/too much traffic/bytes sent after late rejections': [
    'The servers sent {value} bytes while delayed rejections arrived, although the follower had already ',
    'caught up. The limit is {limit}.',
  ],
  'bound/too much traffic/bytes sent after late replies': [
    'The servers sent {value} bytes while delayed replies arrived, although all thirty commands had ',
    'already been acknowledged. The limit is {limit}.',
  ],
} as const;

/** This lab's sentences for violations and timelines. Translations use the same ids. */
export const RAFT = violations('raft', ENGLISH, PROPERTIES);

export const { broken, isAbout, say } = RAFT;
