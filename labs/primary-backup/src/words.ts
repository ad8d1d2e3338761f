import { violations, type PropertyName } from '@lockstep/test-harness/suite';
import { HASHED_WORDS } from './released/index.ts';

const PROPERTIES = {
  availability: { headline: 'service unavailable', expected: 'the service keeps answering its clients' },
  'bounded lag': { headline: 'primary too far ahead' },
  'deterministic replay': {
    headline: 'backup diverges',
    expected: "the backup gets the primary's inputs at the same instructions",
  },
  'disk requests': {
    headline: 'disk request stuck',
    expected: "each of the guest's disk requests completes",
  },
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
  'deterministic replay/no input': [
    '{node} injected {input} at instruction {at} as input {number}, but the primary never got that input. ',
    '{why}',
  ],
  'deterministic replay/input': [
    '{node} injected {input} at instruction {at} as input {number}, but the primary injected {other} at ',
    '{there}. {why}',
  ],
  'deterministic replay/like input': [
    "{node} injected {input} at instruction {at} as input {number}, but the primary's {other} at {there} had ",
    'a different value. A backup must take every input from the log. {why}',
  ],
  'deterministic replay/state': "at instruction {at}, the state of {node} differs from the primary's. {why}",
  'two inputs': 'The guest got {other} on the primary, but {own} on {node}.',
  'injected early': [
    "It's the right input, but too early. Run the machine up to an entry's instruction count before you ",
    'inject it.',
  ],
  'injected twice': '{node} had already injected the same input as input {number}.',
  'from an old log': '{former} got that input as the primary of another epoch.',
  'ran past': [
    '{node} ran its guest past instruction {at} without {what}, which {primary} had injected there at ',
    '{time}. A backup may run its guest up to an instruction only if it has every log entry up to that point.',
  ],
  'genuine inputs/timer': "{node} fired the guest's timer {early} ms early",
  'genuine inputs/halted': [
    '{node} tried to inject an input ({input}), but its guest had halted at instruction {at}. A halted ',
    'machine rejects every input, so a primary must stop logging and injecting inputs once its guest ',
    'halts.',
  ],
  'genuine inputs/entropy': "{node} gave its guest a random word that didn't come from its hardware. {why}",
  'genuine inputs/packet': '{node} gave its guest a packet that it never received. {why}',
  'skipped in the takeover': [
    'That input comes from later in the log of {primary}. {node} skipped {what} at instruction {at}. A ',
    'backup must keep and replay every entry that it has acknowledged, however many there are.',
  ],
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
  'no packet twice/again': '{node} sent packet {number} a second time. {why}',
  'first sent': 'The first copy had gone out at {at}, and there was no failover in between.',
  'made during the copy': [
    'The guest produced that packet at {made}, after the snapshot that {node} restored was taken ({saved}), ',
    'so the replay produces it again.',
  ],
  'no packet twice/late': [
    '{node} sent packet {number} again, although it had gone out {age} ms before {node} went live. A primary ',
    'must tell its backup which packets have gone out, so that the backup can discard them.',
  ],
  'no packet lost/never seen':
    'the guest sent packet {number} ({packet}), but no server ever put it on the network. {why }',
  'never tried': '{node} never called network.send for it.',
  'tried once': "{node} called network.send for it once, at {at}. The call failed, and {node} didn't retry.",
  'tried often':
    '{node} called network.send for it {count} times, most recently at {at}, and each call failed.',
  'made before the copy': [
    'The guest produced the packet at {made}. {live} started from a later snapshot ({saved}) and went live ',
    'at {won}, so it never replayed that packet. A copy must include every packet that may not have gone ',
    "out, whether it's still held back or its send hasn't succeeded.",
  ],
  'made in a replay': [
    'The guest on {live} produced the packet at {made} while replaying the log, and {live} went live at ',
    '{won}. A backup must keep each packet until the primary reports that it has gone out, and send the rest ',
    'when it goes live.',
  ],
  'made while live': [
    'The guest produced the packet at {made} on {live}, which is still live. A primary must send every ',
    'packet, and retry a send that fails.',
  ],
  'output rule/too early': [
    '{node} sent packet {number} before {backup} had acknowledged the log up to that packet (the Output ',
    'Rule, §2.2)',
  ],
  'output rule/written too early': [
    '{node} issued disk write {number} before {backup} had acknowledged the log up to that write (the Output ',
    'Rule, §2.2; §4.1)',
  ],
  // These sentences explain why a client got a packet that the new primary never sends.
  'single-machine equivalence/packet':
    'packet {number} ({packet}) went out, but the machine that is live now never sends it: {why}',
  'left before the backup had it':
    'the packet was sent before the backup had the log entries that led to it (the Output Rule, §2.2)',
  'sent by a past primary': [
    '{from} sent the packet after {live} had won the next epoch (§2.3). {claim} A primary may stop waiting ',
    'for its backup only if it wins that epoch itself.',
  ],
  'left the log': [
    'the primary sent it after a reply from {live}. The guest produces the packet at instruction {sent}, but ',
    '{live} stopped replaying at {at}. Before a backup goes live, it must replay everything that it has ',
    'acknowledged. It must also stop acknowledging entries once it claims an epoch (§2.3)',
  ],
  'replayed for': [
    "{why}. {live} won its epoch at {won}, and took the service's address {gap} later, when its guest had only ",
    'reached instruction {count}',
  ],
  'did not wait': [
    '{live} went live from a copy of the machine, and {from} had sent the packet without an ',
    "acknowledgement from {live}. Either {from} should have waited for one (§2.2), or {live} wasn't the ",
    "backup yet and shouldn't have gone live (§3.1)",
  ],
  'left before it was known':
    '{from} sent the packet before {live} could know that the guest had run that far (the Output Rule, §2.2)',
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
  'one disk/sector':
    'sector {sector} of the disk differs from what a single machine would have written. {why}',
  'one disk/read': "the guest read {count} words from its disk that it hadn't written there. {why}",
  'stale write': [
    'At {at}, write {id} from {node} overwrote sector {sector}, which already held the data of the later ',
    'write {newer}. Reissue only the requests that the guest is still waiting for (machine.pendingDisk).',
  ],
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
  'no backup made': 'A primary without a backup must copy its machine to a spare (§3.1).',
  'still a backup': "{server} is a backup, but hasn't won the next epoch.",
  'old primary': '{server} still reports that it is the primary of an earlier epoch.',
  'availability/mistaken': [
    '{before} is gone, and no other server went live within {limit} ms. {server} is acting as the primary of ',
    "epoch {epoch}, although it didn't win that epoch (§2.3). That keeps it from serving as a spare. {claim}",
  ],
  'availability/fast again':
    "{before} is gone, but {server} hasn't gone live, although its machine is fast again",
  'availability/client': 'client {client} has been waiting {waited} ms for an answer: {destination}',
  'primary down': 'the last primary, {live}, has crashed. {claims}',
  'primary silent': "the primary, {live}, hasn't handled any event since {at}. {claims}",
  'no successor yet': 'No server has won epoch {epoch}. {fates }',
  alone: [
    '{work} {live} has no backup that it can reach, and a primary must win the next epoch before it drops ',
    'its backup. {claims}',
  ],
  'work and cause': '{work} {why}',
  // Only stored failures use the next two sentences.
  'address of': "the service's address points to {server}",
  'address of one that is down': "the service's address points to {server}, which is down",
  'availability/packet': "the guest hasn't answered packet {number} after {waited} ms: {destination}",
  'availability/held while busy':
    "the guest's answer to its first request hasn't gone out after {waited} ms. The guest is busy with the second.",
  'availability/answered': 'the guest answered only {count} of {total} packets',
  'availability/not interrupted': [
    "a packet arrived {waited} ms ago, but the guest still hasn't received it. To interrupt a running guest, ",
    'call machine.stop(), wait for run to return, and inject the packet.',
  ],
  'availability/spinning': [
    '{node} called machine.run {runs} times in a row, and its guest stayed at instruction {at}. A guest ',
    "can't continue if it has halted, waits for an input, or has reached the count that you passed.",
  ],
  'availability/given nothing': 'the guest got no input for {waited} ms while its disk was busy',
  'availability/live': "the guest hasn't answered for {waited} ms, although its server is live: {why}",
  'disk requests/reads nothing': 'the disk guest never reads from the disk',
  'availability/takes no packets': "n1 doesn't take packets from its network card",
  'redundancy/no copy': "the primary didn't copy its machine to the spare in time",
  'availability/silent guest': "the guest doesn't answer",
  'availability/stands still': "the primary doesn't continue after losing its backup",
  'disk requests/asks for nothing': 'the disk guest makes no disk requests',
  'disk requests/never completed': 'a disk request never completed. {fates }',
  'availability/not within a second': "the guest's answer wasn't sent within a second",
  'availability/no address': "the backup doesn't take over the service's address",
  'availability/not done':
    "the guest hasn't finished after 15 s, although the backup needs only 2 s for the same work",
  'stability/went on':
    '{live} dropped the other server and continued alone, although neither had failed. {why}',
  'stability/went live': '{live} went live, although nothing had failed for several seconds. {why}',
  'from a client': "a client's packet of {bytes} bytes",
  'won at': '{live} won epoch {epoch} at {at}.',
  'disk requests/no answer': "the disk guest doesn't answer: {destination}",
  'disk requests/waits':
    "the guest on {server} doesn't answer, because it's still waiting for its disk. {fates }",
  'replay/behind':
    'the primary reached instruction {primary}, but 0.5 s later the backup is only at {backup}. {why}',
  'replay/inputs':
    "the primary's guest got {primary} inputs, but 0.5 s later the backup's guest has only {backup}. {why}",
  'timers/never fired': [
    'a key still exists {waited} ms after it should have expired. The guest deletes it when you inject the ',
    'interrupt for its timer (machine.timer).',
  ],
  'timers/key': [
    'a key that should expire after {ttl} ms still exists {waited} ms after the failover. The guest deletes ',
    'it when its timer (machine.timer) fires.',
  ],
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
  'no successor': 'no server has won epoch {epoch}. {fates }',
  'no address': "{live} is live, but hasn't taken the service's address. {fate}",
  'won, not live':
    "{live} has won epoch {epoch}, but doesn't report that it's the primary of that epoch. {claim}",
  'slow claims': [
    '{node} has called storage.testAndSet for that epoch {count} times, and an answer takes {ms} ms. Wait ',
    'for the answer, however long it takes.',
  ],
  'packets unsent': "{live} hasn't sent {count} of the guest's packets. {fate}",
  'packets untaken': [
    "{live} isn't taking packets from the switch with network.receive ({count} waiting), although its guest ",
    'is idle.',
  ],
  'packets ungiven': '{live} took {count} packets from its network card, but never gave them to its guest',
  'disk pending': 'the guest on {live} is still waiting for its disk. {fates }',
  'guest stopped': "{live} isn't running its guest, although the guest has work to do.",
  'backup behind': "the backup's machine hasn't caught up with {live}. {why }",
  'no request': "the guest on {live} isn't getting the clients' requests.",
  'redundancy/none':
    '{live} has no backup, although a spare has been available for at least {waited} ms. {why }',
  'nothing restored':
    'Other servers that are up: {servers, }. None of them restored a copy of the machine in that time.',
  'waiting since': '{server} booted at {at}, and reports the role {role}.',
  'copied in vain': [
    "{server} restored a snapshot at {at} (restores since it booted: {times}), but didn't keep up with ",
    'the primary afterward.',
  ],
  'restored again': 'In {repeats} of those restores, the snapshot was the same as the one before.',
  'timers/late': 'a key that should expire after {ttl} ms still exists {waited} ms after it was due',
  // Why a server is stuck.
  'deterministic replay/skipped':
    '{node} skipped an input, and injected a later one ({input}) at instruction {at}. {why}',
  'never got': 'The guest on {node} never got {what}, which the guest on {primary} got at instruction {at}.',
  'input during the copy': [
    'The guest on {node} never got {what}, which the guest on {primary} got at instruction {at} ({time}). ',
    'That was after the snapshot was taken ({saved}) and before {node} restored it ({restored}). A new ',
    "backup's log must start at the snapshot.",
  ],
  'not run further': "The guest on {node} has had every input so far, but {node} doesn't run it any further.",
  'stopped before': [
    'The guest on {node} has stopped at instruction {count}. Its next input should be {what}, which the guest ',
    'on {primary} got at instruction {at}.',
  ],
  'a completion': 'the completion of disk request {id}',
  'an input: packet': 'the packet {value}',
  'an input: timer': 'the timer interrupt',
  'an input: clock': 'the clock value {value}',
  'an input: entropy': 'the random word {value}',
  read: 'read {id}',
  write: 'write {id}',
  'fate of requests': 'For {first}: {fate} The same goes for {others, }.',
  'fate of a packet': 'For packet {number}: {fate}',
  'never called': '{node} never called {method}.',
  'never called again':
    '{earlier} had called {method} before the failover, but {node} never repeated the call.',
  'call pending': "{node} called {method} at {at} ms, and the call hasn't returned yet.",
  'call failed':
    "{node} called {method} at {at} ms (attempt {count}), but the device was unreachable. {node} hasn't retried since.",
  'call lost':
    "{method} took effect at {at} ms, but {node} was cut off and got an error. {node} hasn't retried since.",
  'call done': '{method} returned its result to {node} at {at} ms.',
  'call refused': '{method} returned won: false to {node} at {at} ms.',
  'call fenced': "{method} returned `fenced` at {at} ms, because {node} doesn't hold the newest epoch.",
  'call completed': '{method} returned the completion at {at} ms, but {node} never injected it.',
  'fate of a request': 'For {first}: {fate}',
  'deterministic replay/rejected': '{node} skipped an input, so its machine rejected a later one. {why}',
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
  'bound/too much buffered data/packets off the card that the guest did not have': [
    'The primary took {value} packets from its network card without delivering them to the guest, but ',
    'maxWaitingPackets is {limit}.',
  ],
  'bound/too slow/ms that a client waited during the copy': [
    'A client waited {value} ms while the primary copied its machine to a new backup. The limit is {limit} ',
    'ms. The guest must keep running and sending packets during a copy (§3.1).',
  ],
  'bound/too slow/ms to answer a client':
    'A client request took {value} ms on average. The limit is {limit} ms.',
  'bound/too much traffic/messages of an idle second':
    'While the guest was idle, the servers sent {value} messages per second. The limit is {limit}.',
  'bound/too much traffic/bytes of an idle second':
    'While the guest was idle, the servers sent {value} bytes per second. The limit is {limit}.',
  'bound/too much traffic/bytes on the channel for one of the log':
    'The logging channel carried {value} bytes per byte of log. The limit is {limit}.',
  'bound/too much traffic/bytes to make a new backup':
    'The servers sent {value} bytes to create a new backup. The limit is {limit}.',
} as const;

/** This lab's sentences for violations and timelines. */
export const PRIMARY_BACKUP = violations('primary-backup', ENGLISH, HASHED_WORDS, PROPERTIES);

export const { broken, isAbout, say } = PRIMARY_BACKUP;
