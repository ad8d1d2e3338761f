import { violations } from '@lockstep/test-harness/suite';
import { HASHED_WORDS } from './hashed-words.ts';

const ENGLISH = {
  'one primary/address': "{node} took the service's address for epoch {epoch}, which it has not won",
  'one primary/never live': '{node} sent packet {number}, and has never been live',
  'one primary/live no more': '{node} sent packet {number}, and is live no more',
  'genuine state/foreign': '{node} restored a state in which no machine of the service has been',
  'genuine state/live': '{node} is live, and set its machine to another state',
  'genuine outputs/packet': '{node} sent as packet {number} what its guest has not sent: {packet}',
  'genuine outputs/request': '{node} had the storage execute a request {request} that its guest has not made',
  'deterministic replay/no input':
    '{node} was given {input} at {at} as input {number}, where the one it follows has had no further input',
  'deterministic replay/input':
    '{node} was given {input} at {at} as input {number}, where the one it follows had {other} at {there}',
  'deterministic replay/like input':
    '{node} was given {input} at {at} as input {number}, where the one it follows had another {other} at {there}',
  'deterministic replay/state': '{node} is in another state at {at} than the machine that it follows',
  'genuine inputs/timer': "{node} let the guest's timer fire {early} ms early",
  'genuine inputs/entropy': '{node} gave its guest a random word that its hardware has not drawn for it',
  'genuine inputs/packet': '{node} gave its guest a packet that was not delivered to it',
  'genuine inputs/disk': '{node} gave its guest a disk completion that the storage has not given it',
  'genuine inputs/clock back': "{node} let its guest's clock run back by {back} µs",
  'genuine inputs/clock off': "{node} told its guest a time that is {off} ms off; no server's clock is",
  'bounded lag/ahead': '{node} is {ahead} instructions ahead of its backup; {limit} are allowed',
  'no packet twice/again': '{node} sent packet {number} a second time',
  'no packet twice/late': '{node} sent packet {number} again, which was out {age} ms before it went live',
  'no packet lost/never seen':
    'the world has never seen packet {number} ({packet}), which the guest has sent',
  'output rule/too early': [
    '{node} sent packet {number} before {backup} can have said that it has what led to it (the Output Rule, ',
    '§2.2)',
  ],
  'output rule/written too early': [
    '{node} had the disk execute write {number} before {backup} can have said that it has what led to it (the Output ',
    'Rule, §2.2; §4.1)',
  ],
  // Why a successor's machine never sends a packet that is out.
  'single-machine equivalence/packet':
    'the world has seen packet {number} ({packet}), which the machine that is live now never sends: {why}',
  'left before the backup had it': 'it left before the backup had what led to it (the Output Rule, §2.2)',
  'sent by a past primary':
    '{from} sent it when {live} had won the next epoch, and had not won one itself (§2.3)',
  'left the log': [
    '{live} can have acknowledged it, and left the log at instruction {at}, before {sent}, where it is sent. A backup ',
    'replays all that it has acknowledged before it goes live, and acknowledges nothing once it claims an epoch (§2.3)',
  ],
  'did not wait': [
    '{from} did not wait for {live}, which had a copy of the machine. Either that was the backup by then, and had to ',
    'have what led to the packet (§2.2); or it was not, and may not go live (§3.1)',
  ],
  'left before it was known':
    'it left {from} before {live} can have known that the guest had come so far (the Output Rule, §2.2)',
  'single-machine equivalence/write':
    'the disk holds write {request} of a machine that is gone, and the live one never makes it (§4.1)',
  'single-machine equivalence/replay': '{node}: {difference}',
  'no input for it':
    'input {number} ({input} at {at}) is none for a machine with the inputs before it: {why}',
  'other state': 'its state at {at} is not that of a machine with the same inputs',
  'stands elsewhere': 'a machine with its inputs stands still at {at}, not at {expected}',
  'other packet': 'a machine with its inputs does not send packet {number} as it did',
  'one disk/sector': 'sector {sector} of the disk does not hold what one machine would have left there',
  'one disk/read': 'the disk guest has read {count} words that it had not written',
  'one machine/key': 'the key {key} holds "{value}" where one machine would hold "{expected}"',
  'one machine/new': '{live} went live, and has nothing of the service',
  // What the tests say.
  'availability/nobody live': '{before} is gone, and nobody else goes live in {limit} ms',
  'availability/mistaken': [
    '{before} is gone, and nobody else goes live in {limit} ms: {server} takes itself for the primary of epoch ',
    '{epoch}, which it has not won (§2.3), and is no spare for others',
  ],
  'availability/fast again':
    '{before} is gone, and {server} does not go live, though its machine is fast again',
  'availability/client': 'client {client} has had no answer for {waited} ms: {destination}',
  'address of': 'the service’s address is that of {server}',
  'address of one that is down': 'the service’s address is that of {server}, which is down',
  'availability/packet': 'the guest has not answered packet {number} for {waited} ms: {destination}',
  'availability/answered': 'the guest has answered {count} of {total} packets',
  'availability/given nothing': 'the guest is given nothing for {waited} ms, while its disk is busy',
  'availability/live': 'the guest has not answered for {waited} ms, though its server is live',
  'disk requests/reads nothing': 'the disk guest reads nothing',
  'availability/takes no packets': 'n1 takes no packets',
  'redundancy/no copy': 'no machine is copied to the spare',
  'availability/silent guest': 'the guest does not answer',
  'availability/stands still': 'the primary does not go on without its backup',
  'disk requests/asks for nothing': 'the disk guest asks for nothing',
  'disk requests/never completed': 'a disk request was never completed',
  'availability/not within a second': 'the guest’s answer does not leave within a second',
  'availability/no address': 'the backup does not take the service’s address',
  'availability/not done': '15 s for work that takes the backup 2, and the guest is not done',
  'stability/went on': '{live} went on without the other server, though none had failed',
  'stability/went live': '{live} went live, though nothing had failed for seconds',
  'disk requests/no answer': 'the disk guest does not answer: {destination}',
  'disk requests/waits':
    'the disk guest does not answer: on {server} it waits for the {operation} that it asked for',
  'replay/behind':
    "the primary's machine is at {primary}, and half a second later the backup's is at {backup}",
  'timers/key': 'a key that lives for {ttl} ms is there {waited} ms after the failover',
  'redundancy/not copied': 'the machine is not copied to {server}',
  // What servers, their machines and devices do.
  is: 'is {held}',
  role: '{role} in epoch {epoch}',
  primary: 'primary',
  backup: 'backup',
  spare: 'spare',
  'guest gets': 'guest gets {what} at {count}',
  packet: 'packet {packet}',
  saved: 'machine saved at {count}',
  restored: 'machine restored at {count}',
  sends: 'sends packet {number}: {packet}',
  'up to': 'up to {number}',
  'has the address': 'has the service’s address (epoch {epoch})',
  address: 'the service’s',
  wins: 'wins epoch {epoch}',
  holds: 'holds epoch {epoch}',
  'lost to': 'lost to {winner}',
  'cut off': '{server} is cut off',
  'cannot send': '{server} cannot send',
  'calls lost': '{server} is cut off: its calls are lost',
  'answers lost': '{server} is cut off: its answers are lost',
  connected: '{server} is connected',
  'answered late': 'client {client} is answered after {waited} ms',
  'no replica': 'the factory in primary-backup.ts gave {given} instead of a replica',
} as const;

/** All that this lab says of a run. */
export const PRIMARY_BACKUP = violations('primary-backup', ENGLISH, HASHED_WORDS);

export const { broken, say } = PRIMARY_BACKUP;
