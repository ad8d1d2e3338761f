import { violations } from '@lockstep/test-harness/suite';
import { HASHED_WORDS } from './hashed-words.ts';

const ENGLISH = {
  'integrity/foreign': '{node} returned "{value}" for {key}, but no client wrote that value to that key.',
  'causality/twice': '{node} returned {value} twice for {key}. One write creates one version.',
  'causality/seen': [
    '{node} returned both {replaced} and {value} for {key}. The client that wrote {value} had already seen ',
    '{replaced}, so the older value should be gone.',
  ],
  'size of metadata/context': [
    '{node} returned a context of {bytes} bytes for {key}. The limit is {enough} bytes for each of the ',
    '{servers} servers.',
  ],
  'no resurrection/removed':
    '{node} returned {value} for {key}, although a client had read that value and removed it.',
  'no resurrection/replaced':
    '{node} returned {value} for {key}, although a client had read that value and replaced it with {successor}.',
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
  'counter/wrong': [
    '{node} returned {count} for the counter {key}, but the increments add up to {expected}. Check whether an ',
    "increment is counted in two subtotals, or whether one server's update overwrites another's.",
  ],
  'copies on disk': [
    'The current values take {size} bytes, and each belongs on {copies} of the servers. Check that other servers ',
    'delete their copies after handing them off, and that replaced versions are deleted.',
  ],
  'announced to one server': [
    'The test announced the membership change only to {node}, which must pass it on. Servers that disagree ',
    'about the membership keep sending each other keys. Once they agree, only keys that have a new owner may ',
    'move.',
  ],
  'quiet during an outage': [
    'The total traffic was {all} bytes, but only the messages among {servers} count. These servers should be ',
    'in sync by now. Check whether they keep sending each other hints or tombstones meant for an absent server.',
  ],
  range: '{least} to {most}',
  'set/lacking':
    '{node} is missing "{member}" from the set {key}, although that member was inserted and wasn\'t erased afterward.',
  'set/foreign': [
    '{node} has "{member}" in the set {key}. Either that member was never inserted, or it was erased on a ',
    'server that had seen all of its inserts.',
  ],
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
    '{node} confirmed a write to {key} too early. The quorum is {quorum}, but {node} could only have known of ',
    '{count} with the write on disk.',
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
  'boot/late': 'Some servers are still booting {waited} ms after the last fault.',
  'availability/no answer':
    "{node} didn't answer {what} within {limit} ms, although it could reach enough servers (including itself).",
  'availability/alone': [
    "{node} didn't answer {what} within {limit} ms. The quorum is 1, so {node} must answer even if it can't reach ",
    'any other server.',
  ],
  after: '{operation} after reading {seen}',
  confirmed: '{operation}: confirmed',
  nothing: 'nothing',
  lacks: 'the object returned by the factory in dynamo.ts has no {method}() method',
  // Missed bounds, as `bound/LABEL/NAME`.
  'bound/too much traffic/bytes sent to make ten keys equal':
    'The servers sent {value} bytes to synchronize ten keys. The limit is {limit}.',
  'bound/too much traffic/bytes sent by equal copies':
    'The servers sent {value} bytes, although their replicas were already in sync. The limit is {limit}.',
  'bound/too much stored data/bytes on all disks, by those of the values':
    'Together, the disks hold {value} times the size of the values. The limit is {limit}.',
  'bound/uneven load/fullest disk, by the mean of all':
    'The fullest disk holds {value} times as much as the average disk. The limit is {limit}.',
  'bound/too many calls/calls per second to each server while a request waits':
    'Each waiting request caused {value} calls per second to each server. The limit is {limit}.',
  'bound/wrong result/members that a set gives twice': 'A set returned duplicate members ({value} in all).',
} as const;

/** This lab's sentences for violations and timelines. */
export const DYNAMO = violations('dynamo', ENGLISH, HASHED_WORDS);

export const { broken, say } = DYNAMO;
