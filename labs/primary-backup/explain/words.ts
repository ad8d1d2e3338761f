import { sentences } from '@lockstep/sentences';

/** The sentences of this lab's explainers. */
export const PRIMARY_BACKUP_EXPLAIN = sentences('primary-backup-explain', {
  // Summaries.
  'never got': 'The guest on {node} never got {what}, which {primary} injected at instruction {due}.',
  'other kind': [
    '{node} tried to inject an input of kind "{kind}", but the next input of {primary} was {what}, ',
    'at instruction {due}.',
  ],
  'ran past':
    '{node} ran its guest past instruction {due} without {what}, which {primary} had injected there.',
  'stopped before':
    'The guest on {node} has only reached instruction {count}, and its next input is {what} at {due}.',
  'not run further': 'The guest on {node} has had every input, but has only reached instruction {count}.',
  'injected twice': '{node} injected {what} a second time.',
  'too early': '{node} injected {what} at instruction {count}, but the primary did so only at {due}.',
  'other input': '{node} gave its guest {what} where {primary} had injected {other}.',
  'gave up': "{node} gave up on {peer} after {silence} without a message, although {peer} hadn't failed.",
  'never sent': "The primary {live} has the guest's packet {number}, but has never sent it successfully.",
  'lost in a copy': [
    "Packet {number} hadn't gone out when the machine was copied to {live}, and {live} didn't send it ",
    'after taking over.',
  ],
  'lost in a takeover':
    "The old primary never sent packet {number}, and {live} replayed it but didn't send it after taking over.",
  'sent by a past primary': [
    "{from} sent packet {number} after {live} had won the next epoch, and the guest on {live} doesn't ",
    'produce that packet.',
  ],
  unacknowledged: [
    '{from} sent packet {number} before {live} had acknowledged the log up to it, and then {live} took ',
    'over without it.',
  ],
  'not claimed': "{node} released {what} without {backup}'s acknowledgement, and hadn't won epoch {epoch}.",
  'won without a copy':
    '{live} took over without a copy of the machine, although {from} had won epoch {epoch} and gone on alone.',
  'left the log': [
    '{from} sent packet {number} from instruction {due} after hearing from {live}, but {live} took over ',
    'at instruction {count}.',
  ],
  'stale write':
    '{node} issued the old write {id}, which overwrote the data of the later write {newer} in sector {sector}.',
  'no takeover': 'The primary {node} stopped, and no other server won epoch {epoch}.',
  'won, not live':
    "{node} holds epoch {epoch}, but its status() doesn't report it as the primary of that epoch.",
  'no address': "{node} won epoch {epoch}, but doesn't have the service's address, so no request reaches it.",
  'held without a backup':
    "{node} hasn't sent packet {number}, and has no running backup whose acknowledgement it could wait for.",
  held: "{node} hasn't sent packet {number}, although its backup {backup} has kept up with the inputs.",
  'sent late': '{node} held packet {number} for {time} after its guest had produced it.',
  'disk pending': 'The guest on {node} is still waiting for the completion of disk {operation} {id}.',
  'not saved': "{node} needs a new backup, but hasn't taken a snapshot for one.",
  'not restored': '{node} took a snapshot for a new backup, but no running spare has restored it.',
  'backup spoke': "{node} used the clients' network, although it's the backup.",
  spins: '{node} calls machine.run in a busy loop, although its guest cannot advance.',
  'fired early': "{node} fired the guest's timer before it was due.",
  // Evidence.
  armed: 'The guest on {node} armed its timer for {ms} ms.',
  'not taken': "{node} hasn't taken that packet with network.receive.",
  'taken while running':
    '{node} took a packet, and its guest is still running without it. Call machine.stop(), and inject after the run.',
  'taken while stopped': "{node} took a packet, but hasn't injected it, although its guest isn't running.",
  'ran in vain': '{node} kept calling machine.run, which returned at once, still at instruction {count}.',
  'called inject': '{node} injected {what} at instruction {count}',
  'called run': '{node} called machine.run({until}) at instruction {count}',
  packet: 'packet {number}',
  'disk write': 'disk write {number}',
  'no answer': 'A call from {node} to {backup} failed, and no message came from {backup} after that.',
  made: 'The guest on {node} produced packet {number} at instruction {count}.',
  requested: 'The guest on {node} asked for disk {operation} {id}.',
  read: 'read',
  write: 'write',
  'request arrived': "{node} got the client's request that led to this output.",
  'called snapshot': '{node} took a snapshot at instruction {count}',
  'called restore': '{node} restored that snapshot',
  restores: '{node} restored {count} snapshots under this primary, and {repeats} of them were repeats.',
  copies: '{node} took yet another snapshot; it has begun a copy {count} times since it went live.',
  'calls itself backup':
    '{node} reported the role "backup", but it counts as one only while its guest keeps up.',
  claimed: '{node} claimed the next epoch.',
  won: '{node} won epoch {epoch}.',
  role: 'From here on, {node} reported the role "{role}" in epoch {epoch}.',
  crashed: '{node} crashed.',
  called: '{node} called {name} for number {number}{count}{outcome}',
  'last of': ' (the last of {count} calls)',
  returned: ', and got {result}',
  failed: ', and the call failed',
  open: ", and the call hasn't returned",
  'never called': '{node} never called {name} for number {number}.',
  'nothing sent': '{node} sent no request to {to} after that input.',
  'never delivered': 'No request that reached {to} contained {entry}.',
  overtook: '{to} got a later request first, which was sent at {sent}.',
  'arrived late': '{to} got the request that was sent at {sent}.',
  'both silent': 'After that, neither {node} nor {peer} sent a request.',
  'last reply': '{node} got the reply to its request of {sent}, the last message before the output.',
  'reply too old': '{node} got the reply to its request of {sent}, which is too old to cover the output.',
  // Rules.
  'rule/mute': "Only the primary talks to clients, so a backup doesn't send its guest's packets (§2).",
  'rule/timer': "Only the guest's latest timer may fire, and only after its whole delay.",
  'rule/whole log':
    'A backup must stop its guest at each of the inputs, so it may run only as far as its log is complete (§2.1).',
  'rule/copy':
    'A new backup needs every input after its snapshot, even if the input arrives during the copy (§3.1).',
  'rule/unsent': 'A copy must include every packet that may not have gone out.',
  'rule/keep': [
    'A primary reports a packet as sent only after it has gone out. Its backup keeps all other packets, ',
    'and sends them when it goes live.',
  ],
  'rule/retry':
    'Until a call of network.send has succeeded, the primary retries it, and its backup or copy keeps the packet.',
  'rule/alone': 'A primary may stop waiting for its backup only if it wins the next epoch itself (§2.3).',
  'rule/output': 'An output waits until the backup has acknowledged the log up to it (§2.2).',
  'rule/output or promotion':
    'A copy may take over only once the primary holds its outputs for that copy (§2.2, §3.1).',
  'rule/drain':
    'A primary sends only what its backup has acknowledged, and the backup replays that before going live (§2.3).',
  'no copy': 'No primary has taken a snapshot of its machine, so no spare could become a backup.',
});

export const { say } = PRIMARY_BACKUP_EXPLAIN;
