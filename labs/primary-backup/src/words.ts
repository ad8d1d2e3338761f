import { violations, type PropertyName } from '@lockstep/test-harness/suite';

const NO_INPUT = { headline: 'packet not delivered', expected: 'a busy guest still gets its packets' };

const PROPERTIES = {
  availability: { headline: 'service unavailable', expected: 'the service keeps answering its clients' },
  'availability/given nothing': NO_INPUT,
  'availability/not interrupted': NO_INPUT,
  'bounded lag': { headline: 'primary too far ahead', isLimit: true },
  'deterministic replay': {
    headline: 'backup diverges',
    expected: "the backup gets the primary's inputs at the same instructions",
  },
  // A wrong state shows long after its cause, but a wrong input shows in the call of `inject`.
  'deterministic replay/other input': {
    headline: 'backup diverges',
    expected: "the backup gets the primary's inputs at the same instructions",
    blame: true,
  },
  'disk requests': {
    headline: 'disk request stuck',
    expected: "each of the guest's disk requests completes",
  },
  'disk requests/no read': { headline: 'no disk request' },
  'disk requests/none': { headline: 'no disk request' },
  'genuine inputs': {
    headline: 'wrong input to the guest',
    expected: "the guest's inputs come from the devices",
    blame: true,
  },
  'genuine outputs': {
    headline: 'invented output',
    expected: 'each output comes from the guest',
    blame: true,
  },
  'genuine state': {
    headline: 'wrong state restored',
    expected: 'only a spare restores a machine, from a real snapshot',
    blame: true,
  },
  'no packet lost': { headline: 'lost packet', expected: "each of the guest's packets goes out" },
  'no packet twice': { headline: 'packet sent twice' },
  // Clients tolerate duplicates after a failover (§2.2), so an old one is only wasteful.
  'no packet twice/late': { headline: 'packet sent twice', isLimit: true },
  'one disk': {
    headline: 'wrong data on the disk',
    expected: 'the disk holds what a single machine would have written',
  },
  'one machine': { headline: 'wrong answer' },
  'one primary': {
    headline: 'split brain',
    expected: 'only the winner of the latest epoch acts as the primary',
    blame: true,
  },
  'output rule': {
    headline: 'output released too early',
    expected: "an output waits for the backup's acknowledgement",
    blame: true,
  },
  redundancy: { headline: 'no new backup', expected: 'a spare becomes the backup in time' },
  replay: { headline: 'backup falls behind', expected: 'the backup catches up with the primary' },
  'replay/no log': { headline: 'log not sent', expected: 'the primary sends each input to its backup' },
  'single-machine equivalence': {
    headline: 'outputs contradict each other',
    expected: 'the service behaves like a single machine',
  },
  stability: { headline: 'needless failover', expected: 'healthy servers keep their roles' },
  timers: {
    headline: "guest's timer is late",
    expected: "the guest's timer fires on time, also after a failover",
  },
} as const;

/** The name of one of this lab's properties. */
export type Property = PropertyName<typeof PROPERTIES>;

const ENGLISH = {
  'one primary/address': "{node} took the service's address for epoch {epoch} without winning that epoch",
  'one primary/never live': '{node} sent packet {number}, but it has never been live',
  'one primary/live no more': "{node} sent packet {number}, but it's no longer live",
  'genuine state/foreign': "{node} restored a state that none of the service's machines has ever been in",
  'genuine state/live': "{node} replaced its machine's state while it was live",
  'genuine outputs/packet':
    "{node} sent packet {number} with contents that its guest didn't produce: {packet}",
  'genuine outputs/request':
    '{node} sent disk request {request} to the storage, but its guest never made that request',
  'deterministic replay/other input':
    "{node} injected {what} at instruction {count}, but the primary's next input had another content or count",
  'deterministic replay/other state': "the state of {node} differs from the primary's at instruction {count}",
  'genuine inputs/timer': "{node} fired the guest's timer {early} ms early",
  'genuine inputs/halted': [
    '{node} tried to inject an input ({input}), but its guest had halted at instruction {at}. A halted ',
    'machine rejects every input, so a primary must stop logging and injecting inputs once its guest ',
    'halts.',
  ],
  'genuine inputs/again': '{node} injected {what} again. Each input from a device may be injected only once.',
  'genuine inputs/foreign word': "{node} gave its guest a random word that didn't come from its hardware",
  'genuine inputs/foreign packet': '{node} gave its guest a packet that it never received',
  'genuine inputs/disk': "{node} gave its guest a disk completion that didn't come from the storage. {why}",
  'not completed': "The storage hasn't completed request {id} for {node}.",
  'completion changed':
    'The storage did complete request {id}, but with different data. Inject each completion once, unchanged.',
  'result changed': [
    "The storage completed request {id} with ok: {real}, but {node} injected ok: {given}. Pass the storage's ",
    'result to the guest unchanged.',
  ],
  'genuine inputs/disk twice': [
    '{node} issued disk request {id} more than once, and got {count} completions. The guest accepts only ',
    "one. Repeat a request only if the call has failed, not if it's slow.",
  ],
  'genuine inputs/clock back': "{node} set its guest's clock back by {back} µs. {why}",
  'clock from the log': [
    "The guest's previous clock value came from the log. The servers' clocks differ, so {node} must never ",
    'give its guest an earlier time than the last one that it replayed.',
  ],
  'clock before the copy': [
    "The guest last read the clock on {other}, before the snapshot that {node} restored. The servers' clocks ",
    'differ, so a copy must include the last clock value, and {node} must continue from it.',
  ],
  'genuine inputs/clock off':
    "{node} gave its guest a time that is off by {off} ms. No server's clock is that far off.",
  'bounded lag/ahead': '{node} is {ahead} instructions ahead of its backup; the limit is {limit}',
  'no packet twice/repeated': '{node} sent packet {number} a second time, with no failover in between',
  'no packet twice/late': [
    '{node} sent packet {number} again, although it had gone out {age} ms before {node} went live. A new ',
    'primary may resend only the packets that were still in doubt at the failover.',
  ],
  'no packet lost/never out': 'the guest produced packet {number}, but no server ever sent it',
  'output rule/too early': [
    '{node} sent packet {number} before {backup} had acknowledged the log up to that packet (the Output ',
    'Rule, §2.2)',
  ],
  'output rule/written too early': [
    '{node} issued disk write {number} before {backup} had acknowledged the log up to that write (the Output ',
    'Rule, §2.2; §4.1)',
  ],
  'single-machine equivalence/other packet':
    "Packet {number} went out, but the machine that is live now doesn't produce it",
  'single-machine equivalence/write': [
    'the disk holds write {request} from a previous primary, but the live machine never makes that ',
    'write. Like a packet, a disk write must wait until the backup has acknowledged the log up to it ',
    '(§4.1)',
  ],
  'single-machine equivalence/replay': '{node}: {difference}',
  'no input for it':
    'after replaying the earlier inputs, a fresh machine rejects input {number} ({input} at {at}): {why}',
  'other state':
    'at instruction {at}, its state differs from that of a fresh machine that was given the same inputs',
  'stands elsewhere': 'given the same inputs, a fresh machine stops at instruction {at}, not at {expected}',
  'other packet': 'given the same inputs, a fresh machine sends different data in packet {number}',
  'one disk/wrong sector':
    'sector {sector} of the disk differs from what a single machine would have written',
  'one disk/old write':
    "{node} issued write {id} again, although its guest had already got that write's result",
  'one disk/words': "the guest read {count} words from its disk that it hadn't written there",
  'one machine/key': 'the key {key} holds "{value}", but a single machine would hold "{expected}"',
  'one machine/new': [
    "{live} went live without any of the service's state. A server that has rebooted is a spare, and must ",
    'wait for a copy of the machine.',
  ],
  // Failures that the tests report.
  'availability/none took over':
    '{before} is gone, and no other server went live within {limit} ms. {others }',
  'server is down': '{server} is down.',
  'still a spare': "{server} is a spare, so it can't take over.",
  'no backup made': 'If the primary had no backup, it had to copy its machine to a spare (§3.1).',
  'still a backup': "{server} is a backup, but hasn't won the next epoch.",
  'old primary': '{server} still reports that it is the primary of an earlier epoch.',
  'availability/unearned':
    '{server} acts as the primary of epoch {epoch} without having won it, so no server takes over (§2.3)',
  'availability/fast again':
    "{before} is gone, but {server} hasn't gone live, although its machine is fast again",
  'availability/client': 'client {client} has been waiting {waited} ms for an answer: {destination}',
  'availability/packet': "the guest hasn't answered packet {number} after {waited} ms: {destination}",
  'availability/held while busy':
    "the guest's answer to its first request hasn't gone out after {waited} ms. The guest is busy with the second.",
  'availability/held while the log grows': [
    "{sent} of the guest's {made} answers went out, and one has waited {waited} ms while the log kept growing. ",
    'An output must not wait for entries that come after it.',
  ],
  'output rule/not replayed': [
    'n1 sent an answer that depends on {needed} packets, but after the crash n2 could replay only {replayed}. An ',
    'output must wait until the backup has every earlier entry, with no gap (§2.2).',
  ],
  'availability/not interrupted': "a packet arrived {waited} ms ago, but the guest still hasn't received it",
  'availability/spinning': [
    '{node} called machine.run {runs} times in a row, and its guest stayed at instruction {at}. A guest ',
    "can't continue if it has halted, waits for an input, or has reached the count that you passed.",
  ],
  'availability/never sleeps':
    '{node} handled {events} events in {ms} ms, although its guest was idle. Sleep after an idle exit.',
  'availability/given nothing': 'the guest got no input for {waited} ms while its disk was busy',
  'availability/live': "the guest hasn't answered for {waited} ms, although its server is live: {why}",
  'redundancy/no copy': "the primary didn't copy its machine to the spare in time",
  'disk requests/stuck': 'a disk request never completed',
  'availability/no output': 'the test waited {waited} ms for the guest to produce an answer: {why}',
  'availability/not taken':
    'the test waited {waited} ms for the primary to take a packet from its network card: {why}',
  'availability/unanswered':
    'the guest has answered only {count} of {total} packets after {waited} ms: {why}',
  'availability/not alone':
    'the test waited {waited} ms for the primary to continue without its backup, but no server has won epoch 2',
  'disk requests/none': 'the test waited {waited} ms for the guest to have a disk request pending: {why}',
  'disk requests/no read': 'the test waited {waited} ms for the guest to have a disk read pending: {why}',
  'availability/no claim':
    'the backup has had no message for {waited} ms, but no server has won the next epoch',
  'availability/no address': "the backup doesn't take over the service's address",
  'stability/went on needlessly':
    '{live} dropped the other server and continued alone, although neither had failed',
  'stability/went live needlessly': '{live} went live, although nothing had failed for several seconds',
  'from a client': "a client's packet of {bytes} bytes",
  'disk requests/no answer': "the disk guest doesn't answer: {destination}",
  'replay/lags': 'the primary reached instruction {primary}, but 0.5 s later the backup is only at {backup}',
  'replay/no log':
    "the primary's guest got a packet, but {waited} ms later the primary hasn't sent its backup a message",
  'replay/fewer inputs':
    "the primary's guest got {primary} inputs, but 0.5 s later the backup's guest has only {backup}",
  'timers/never fired': [
    'a key still exists {waited} ms after it should have expired. The guest deletes it when you inject the ',
    'interrupt for its timer (machine.timer).',
  ],
  'timers/key': [
    'a key that should expire after {ttl} ms still exists {waited} ms after the failover. The guest deletes ',
    'it when its timer (machine.timer) fires.',
  ],
  'redundancy/not asked':
    "the primary has had no backup for {waited} ms, but hasn't reached the spare {server}",
  'redundancy/not copied': 'the machine was never copied to {server}',
  'availability/stalled': 'the service has made no progress for {waited} ms: {why}',
  'availability/after a fault': "the service isn't back at work {limit} ms after the last fault ended: {why}",
  'availability/after a crash': "the service isn't back at work {limit} ms after the primary crashed: {why}",
  trap: 'next fault: {fault}, counting from {when}',
  'trap/lost': 'message {nth} is lost',
  'trap/late': 'message {nth} is {lateMs} ms late',
  'trap/again': 'message {nth} arrives again after {lateMs} ms',
  'trap/one way': 'message {nth} and all later ones in its direction are lost',
  'trap/both ways': 'message {nth} and all later ones on its link are lost',
  'trap/switch': 'call {nth} to the switch fails',
  'trap/storage': 'call {nth} to the storage fails',
  'trap/steady': 'now',
  'trap/failure': 'the next failure',
  'trap/won': 'the next epoch',
  'trap/copying': 'the start of the next copy',
  'trap/restored': 'the end of the next copy',
  'copy fault/requests': "next fault: a new backup misses the messages that carry clients' requests",
  'copy fault/random': "next fault: a new backup misses half of the primary's messages",
  'copy fault/spare': 'next fault: one spare crashes whenever a copy is sent to it',
  'awaited/successor': 'no server has won epoch {epoch}.',
  'awaited/address': "{live} is live, but hasn't taken the service's address.",
  'awaited/role': "{live} has won epoch {epoch}, but doesn't report that it's the primary of that epoch.",
  'awaited/packets': "{live} hasn't sent {count} of the guest's packets.",
  'packets untaken': [
    "{live} isn't taking packets from the switch with network.receive ({count} waiting), although its guest ",
    'is idle.',
  ],
  'packets ungiven': '{live} took {count} packets from its network card, but never gave them to its guest',
  'awaited/disk': 'the guest on {live} is still waiting for its disk.',
  'guest stopped': "{live} isn't running its guest, although the guest has work to do.",
  'awaited/backup': "the backup's machine hasn't caught up with {live}.",
  'no request': "the guest on {live} isn't getting the clients' requests.",
  'redundancy/no backup':
    '{live} has no backup that keeps up with it, although a spare has been available for at least {waited} ms',
  'timers/late': 'a key that should expire after {ttl} ms still exists {waited} ms after it was due',
  // What a quiet period left undone.
  'undone/successor': '{live} is gone, and its backup has not won epoch {epoch}',
  'undone/alone': '{live} has lost its backup, but has not won epoch {epoch} to continue alone',
  'undone/address': "{live} holds the latest epoch, but has not taken the service's address",
  'undone/packets': "{live} has not sent {count} of the guest's packets",
  'undone/disk': 'the guest on {live} is still waiting for {count} of its disk requests',
  'undone/guest': '{live} is not running its guest, although the guest has work to do',
  'undone/untaken':
    '{live} is not calling network.receive, although its guest is idle and packets are waiting at the switch ({count})',
  'undone/ungiven': '{live} has not given its guest {count} of the packets that it took from the switch',
  'undone/timer': "{live} has not fired the guest's timer, whose delay is {delay} ms",
  'undone/replay':
    "the guest on {live} is idle at instruction {count}, but the backup's machine is only at {reached}",
  'undone/redundancy': '{live} has no backup that has caught up with it, although it can reach {others, }',
  'trouble/lost entries': "the primary's messages are lost",
  'trouble/lost replies': 'the messages to the primary are lost',
  'trouble/late messages': 'messages overtake each other',
  'trouble/slow backup': "the backup's machine is slow",
  'trouble/full inbox': 'more packets arrive than the primary may buffer',
  'trouble/failed disk requests': 'every other disk request fails',
  'trouble/no switch': 'no server can send to the switch',
  'trouble/no storage': 'no server can reach the storage',
  'a completion': 'the completion of disk request {id}',
  'an input: packet': 'the packet {value}',
  'an input: timer': 'the timer interrupt',
  'an input: clock': 'the clock value {value}',
  'an input: entropy': 'the random word {value}',
  // Events of servers, machines and devices.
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
  'has the address': "takes the service's address (epoch {epoch})",
  address: 'the service’s',
  wins: 'wins epoch {epoch}',
  holds: 'holds epoch {epoch}',
  'lost to': 'lost to {winner}',
  'cut off': '{server} is cut off',
  'cannot send': '{server} cannot send',
  'calls lost': '{server} is cut off: its calls are lost',
  'answers lost': '{server} is cut off: its answers are lost',
  connected: '{server} is connected',
  'answered late': 'client {client} gets its answer after {waited} ms',
  'no replica': 'the factory in primary-backup.ts returned {given} instead of a replica',
  'most waiting':
    'The backlog on {live} reached that size at {at}. Once the limit is reached, leave further packets on the card.',
  'guest traffic':
    'During these requests, the guest received {inputs} bytes of input and sent {outputs} bytes in packets.',
  'outputs in the log':
    "{traffic} The backup's guest produces the same packets, so the log doesn't need them (§2.1).",
  // Missed bounds, as `bound/LABEL/NAME`.
  'bound/too much buffered data/packets waiting for the guest': [
    'The primary took {value} packets from its network card without delivering them to the guest, but ',
    'maxWaitingPackets is {limit}.',
  ],
  'bound/too slow/ms of client delay during the copy': [
    'A client waited {value} ms while the primary copied its machine to a new backup. The limit is {limit} ',
    'ms. The guest must keep running and sending packets during a copy (§3.1).',
  ],
  'bound/too slow/ms to answer a client':
    'A client request took {value} ms on average. The limit is {limit} ms.',
  'bound/too much traffic/messages per second while idle':
    'While the guest was idle, the servers sent {value} messages per second. The limit is {limit}.',
  'bound/too much traffic/bytes per second while idle':
    'While the guest was idle, the servers sent {value} bytes per second. The limit is {limit}.',
  'bound/too much traffic/channel bytes per byte of log':
    'The logging channel carried {value} bytes per byte of log. The limit is {limit}.',
  'bound/too much traffic/bytes to make a new backup':
    'The servers sent {value} bytes to create a new backup. The limit is {limit}.',
} as const;

/** This lab's sentences for violations and timelines. */
export const PRIMARY_BACKUP = violations('primary-backup', ENGLISH, PROPERTIES);

export const { broken, isAbout, say } = PRIMARY_BACKUP;
