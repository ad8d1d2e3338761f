import { violations, type PropertyName } from '@lockstep/test-harness/suite';
import type { Sentence, Violation } from '@lockstep/test-harness/suite';
import { shortKey } from './values.ts';

const PROPERTIES = {
  availability: { headline: 'service unavailable', expected: 'the service keeps answering its clients' },
  boot: { headline: 'slow boot' },
  causality: {
    headline: 'wrong versions',
    expected: 'a write replaces exactly the versions that its client had read',
  },
  convergence: {
    headline: "replicas don't converge",
    expected: 'connected replicas end up with the same data',
  },
  counter: { headline: 'wrong counter' },
  durability: { headline: 'lost write', expected: 'a write survives once a client has seen it' },
  integrity: { headline: 'wrong value', expected: 'a read returns the values that clients wrote' },
  'no resurrection': { headline: 'old value returns', expected: 'a deleted or replaced value stays gone' },
  quorum: {
    headline: 'answer without a quorum',
    expected: 'an operation returns only after enough replicas have replied',
  },
  register: { headline: 'wrong register value' },
  replication: { headline: 'too few replicas' },
  set: { headline: 'wrong set members' },
  'size of metadata': { headline: 'too much metadata', isLimit: true },
} as const;

/** The name of one of this lab's properties. */
export type Property = PropertyName<typeof PROPERTIES>;

const ENGLISH = {
  'integrity/foreign': '{node} returned "{value}" for {key}, but no client wrote that value to that key.',
  'causality/twice': '{node} returned {value} twice for {key}. One write creates one version.',
  'causality/seen': [
    '{node} returned both {replaced} and {value} for {key}. The client that wrote {value} had already seen ',
    '{replaced}, so the older value should be gone.',
  ],
  'size of metadata/context': [
    '{node} returned a context of {bytes} bytes for {key}. The limit is {enough} bytes per server, and the cluster ',
    "has {servers}. A context mustn't grow with the number of writes, clients or restarts.",
  ],
  'no resurrection/removed':
    '{node} returned {value} for {key}, although a client had read that value and removed it.',
  'no resurrection/replaced':
    '{node} returned {value} for {key}, although a client had read that value and replaced it with {successor}.',
  'no resurrection/outdated':
    "{node} still returns {value} for {key}. It's missing {successor}, the confirmed write that replaced that value.",
  'durability/lost': [
    '{node} is missing {value} for {key}. The write was confirmed, and no client that had seen it has ',
    'replaced it.',
  ],
  'convergence/differs':
    '{node} returned {given} for {key}, but {other} returned {before}. The replicas should have converged by now.',
  'convergence/no overlap': [
    '{node} returned {given} for {key}, but {other} returned {before}. The last write to that key was confirmed ',
    'at {at} ms. Some replicas may not have it yet, but every read quorum includes one that does, so both reads ',
    'must reflect it.',
  ],
  'counter/wrong': '{node} returned {count} for the counter {key}, but the increments add up to {expected}.',
  'subtotals missing': 'The result is what you get without the increments that were made on {nodes, }.',
  'large amounts': "Some increments don't fit in 32 bits.",
  'off by 32 bits': 'The error is a multiple of 2³².',
  'never inserted': 'No client ever inserted that member.',
  'erased after all inserts': 'A client erased that member on {node}, which had seen all of its inserts.',
  'other erases': 'Clients erased only other members.',
  'assigned later': 'That value was assigned on {first}. A client later assigned "{value}" on {second}.',
  'large value': 'The value is {length} characters long.',
  'long wait': 'The request had been waiting for {seconds} s.',
  'few members at first':
    'At first, the cluster was too small for that many copies (members: {count}), but it has grown since.',
  'use stand-ins': "Any server can stand in for a key's own servers, and counts toward the quorum.",
  'membership changes': 'The last membership changes were: {parts; }.',
  'change not stored':
    '{node} returned from {call} without writing anything to disk, although this change had the highest number.',
  'membership call': 'setMembers([{members, }], {change})',
  'membership change': 'setMembers([{members, }], {change}) on {node}',
  'only one server': 'This cluster has only one server.',
  'unknown keys':
    'The keys with "unknown" in their names were never written, only removed. They must disappear too.',
  sentences: '{parts }',
  'copies on disk': 'The current values take {size} bytes, and each belongs on {copies} of the servers.',
  'announced to one server':
    'The test announced the change only to {node}. Only the keys that the new server takes over need to move.',
  'quiet during an outage': [
    'The total traffic was {all} bytes, but only the messages among {servers} count. These servers should be ',
    'in sync by now.',
  ],
  range: '{least} to {most}',
  'set/lacking':
    '{node} is missing "{member}" from the set {key}, although that member was inserted and wasn\'t erased afterward.',
  'set/foreign': '{node} has "{member}" in the set {key}, but that member shouldn\'t be there.',
  'register/empty': '{node} returned no value for the register {key}, although a client assigned a value.',
  'register/foreign': '{node} returned "{value}" for the register {key}, but no client assigned that value.',
  'register/replaced': [
    '{node} returned "{value}" for the register {key}, but that value had been overwritten on a server that ',
    'had already seen it.',
  ],
  'set/unseen': [
    '{node} is missing "{member}" from the set {key}. That member was inserted on {other}, and every erase ',
    "ran on a server that couldn't have seen the insert.",
  ],
  'quorum/write': [
    '{node} confirmed a write to {key} too early. The quorum is {quorum}, but as far as {node} could tell, ',
    'at most {count} had the write on disk.',
  ],
  'quorum/replies': [
    '{node} answered a request for {key} too early. The quorum is {quorum}, but only {count} had responded, ',
    'including {node} itself.',
  ],
  'replication/too few': [
    'Each key must be stored on {copies} servers, but the disks hold only about {held} copies on average. One copy of ',
    'all current values takes {size} bytes, and all disks together hold {total} bytes.',
  ],
  'integrity/equal values': [
    '{node} returned {given} for {key} instead of {expected}. Each write creates its own version, even if its ',
    'value is empty or equal to another.',
  ],
  'availability/still waiting':
    "{node} can reach a quorum again, but hasn't answered its waiting requests within {limit} ms.",
  'boot/late': 'Timed out after {waited} ms waiting for {servers and } to finish booting.',
  'availability/no answer':
    "{node} didn't answer {what} within {limit} ms, although it could reach enough servers (including itself).",
  'availability/alone': [
    "{node} didn't answer {what} within {limit} ms. The quorum is 1, so {node} must answer even if it can't reach ",
    'any other server.',
  ],
  // What a quiet period has left undone.
  'undone replica': "{node}'s disk still lacks {value}, which a client wrote to {key} on {writer}",
  'undone copies': [
    "{value} hasn't reached all owners of {key}. It's on disk on {holders, }, and belongs on {copies} of the ",
    'members {members, }',
  ],
  'undone move': [
    "{value} hasn't moved, although {node} got membership change {change}. That value of {key} is on disk on ",
    '{holders, }, and now belongs on {copies} of the members {members, }',
  ],
  'undone handoff': [
    "a hint with {value} hasn't been deleted. That value of {key} was written on {writer}, and is on disk on ",
    '{holders, }. It belongs on only {copies} of them',
  ],
  'undone replacement':
    '{value} is still on disk on {holders, }. A client replaced or removed that value of {key} on {replacer}',
  'undone cleanup': [
    '{node} still stores tombstones or other data about removed keys. Its disk holds {bytes} bytes, and the limit ',
    'for an empty store is {limit}',
  ],
  after: '{operation} after reading {seen}',
  confirmed: '{operation}: confirmed',
  nothing: 'nothing',
  lacks: 'the object returned by the factory in dynamo.ts has no {method}() method',
  // Missed bounds, as `bound/LABEL/NAME`.
  'bound/too much traffic/bytes sent to sync ten keys':
    'The servers sent {value} bytes to synchronize ten keys. The limit is {limit}.',
  'bound/too much traffic/bytes sent between synced replicas':
    'The servers sent {value} bytes, although their replicas were already in sync. The limit is {limit}.',
  'bound/too much stored data/disk bytes per byte of data':
    'Together, the disks hold {value} times the size of the values. The limit is {limit}.',
  'bound/too much traffic/bytes sent when a sixth server joins':
    'The servers sent {value} bytes when a sixth server joined. The limit is {limit}.',
  'bound/too much traffic/bytes sent during an outage':
    'During an outage, the remaining servers sent each other {value} bytes. The limit is {limit}.',
  'bound/too much traffic/bytes sent to repair a difference':
    'The servers sent {value} bytes to synchronize the keys that had changed. The limit is {limit}.',
  'bound/too much stored data/bytes on all disks':
    'Together, the disks hold {value} bytes. The limit is {limit}.',
  'bound/too much stored data/bytes on disk for one key':
    'One key takes {value} bytes on disk after many writes. The limit is {limit}.',
  'bound/too much stored data/bytes on disk after 200 keys were removed': [
    'A disk still holds {value} bytes, long after all keys were removed. The limit is {limit}. The tombstones ',
    'should have been deleted by now.',
  ],
  'bound/too much stored data/bytes on disk after keys were removed': [
    'A disk still holds {value} bytes, long after keys were removed. The limit is {limit}. The tombstones should ',
    'have been deleted by now.',
  ],
  'bound/too much stored data/bytes on disk for a counter, a register and a set':
    'A counter, a register and a set take {value} bytes on one disk. The limit is {limit}.',
  'bound/too many disk writes/disk writes during reads':
    'A server wrote to its disk {value} times while clients were only reading. The limit is {limit}.',
  'bound/too many disk writes/disk writes during an outage':
    'An idle server wrote to its disk {value} times during an outage. The limit is {limit}.',
  'bound/uneven load/times the average disk usage':
    'The fullest disk holds {value} times as much as the average disk. The limit is {limit}.',
  'bound/too many calls/calls per second to each server while a request waits':
    'Each waiting request caused {value} calls per second to each server. The limit is {limit}.',
  'bound/wrong result/duplicate set members': 'A set returned duplicate members ({value} in all).',
} as const;

/** This lab's sentences for violations and timelines. */
export const DYNAMO = violations('dynamo', ENGLISH, PROPERTIES);

export const { say } = DYNAMO;

/** Creates a violation. Its key is abbreviated in the same way as in the timeline. */
export const broken: typeof DYNAMO.broken = (id, values, ...facts) => {
  const { key }: Readonly<Record<string, unknown>> = values;
  return DYNAMO.broken(id, typeof key === 'string' ? { ...values, key: shortKey(key) } : values, ...facts);
};

/** Adds further facts to a violation's message. */
export function withHints(violation: Violation, hints: readonly Sentence[]): Violation {
  if (violation.phrase === undefined || hints.length === 0) return violation;
  const phrase = say('sentences', { parts: [violation.phrase, ...hints] });
  return { ...violation, message: String(phrase), phrase };
}
