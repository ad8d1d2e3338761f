/** Sentences of earlier releases. Our suites have stopped using them, but a teacher's may not have. */
export const RETIRED_WORDS = {
  'deterministic replay/no input':
    '{node} injected {input} at instruction {at} as input {number}, but the primary never got that input. {why}',
  'deterministic replay/input': [
    '{node} injected {input} at instruction {at} as input {number}, but the primary injected {other} at {there}. ',
    '{why}',
  ],
  'deterministic replay/like input': [
    "{node} injected {input} at instruction {at} as input {number}, but the primary's {other} at {there} had a ",
    'different value. A backup must take every input from the log. {why}',
  ],
  'deterministic replay/state': "at instruction {at}, the state of {node} differs from the primary's. {why}",
  'genuine inputs/entropy': "{node} gave its guest a random word that didn't come from its hardware. {why}",
  'genuine inputs/packet': '{node} gave its guest a packet that it never received. {why}',
  'no packet twice/again': '{node} sent packet {number} a second time. {why}',
  'no packet lost/never seen':
    'the guest sent packet {number} ({packet}), but no server ever put it on the network. {why }',
  'single-machine equivalence/packet':
    'packet {number} ({packet}) went out, but the machine that is live now never sends it: {why}',
  'left before the backup had it':
    'the packet was sent before the backup had the log entries that led to it (the Output Rule, §2.2)',
  'sent by a past primary': [
    '{from} sent the packet after {live} had won the next epoch (§2.3). {claim} A primary may stop waiting for ',
    'its backup only if it wins that epoch itself.',
  ],
  'left the log': [
    'the primary sent it after a reply from {live}. The guest produces the packet at instruction {sent}, but ',
    '{live} stopped replaying at {at}. Before a backup goes live, it must replay everything that it has ',
    'acknowledged. It must also stop acknowledging entries once it claims an epoch (§2.3)',
  ],
  'did not wait': [
    '{live} went live from a copy of the machine, and {from} had sent the packet without an acknowledgement from ',
    "{live}. Either {from} should have waited for one (§2.2), or {live} wasn't the backup yet and shouldn't have ",
    'gone live (§3.1)',
  ],
  'left before it was known':
    '{from} sent the packet before {live} could know that the guest had run that far (the Output Rule, §2.2)',
  'one disk/sector':
    'sector {sector} of the disk differs from what a single machine would have written. {why}',
  'one disk/read': "the guest read {count} words from its disk that it hadn't written there. {why}",
  'availability/nobody live': '{before} is gone, and nobody else goes live in {limit} ms',
  'availability/mistaken': [
    '{before} is gone, and no other server went live within {limit} ms. {server} is acting as the primary of ',
    "epoch {epoch}, although it didn't win that epoch (§2.3). That keeps it from serving as a spare. {claim}",
  ],
  'disk requests/never completed': 'a disk request never completed. {fates }',
  'stability/went on':
    '{live} dropped the other server and continued alone, although neither had failed. {why}',
  'stability/went live': '{live} went live, although nothing had failed for several seconds. {why}',
  'disk requests/waits':
    "the guest on {server} doesn't answer, because it's still waiting for its disk. {fates }",
  'replay/behind':
    'the primary reached instruction {primary}, but 0.5 s later the backup is only at {backup}. {why}',
  'two inputs': 'The guest got {other} on the primary, but {own} on {node}.',
  'injected early':
    "It's the right input, but too early. Run the machine up to an entry's instruction count before you inject it.",
  'injected twice': '{node} had already injected the same input as input {number}.',
  'from an old log': '{former} got that input as the primary of another epoch.',
  'ran past': [
    '{node} ran its guest past instruction {at} without {what}, which {primary} had injected there at {time}. A ',
    'backup may run its guest up to an instruction only if it has every log entry up to that point.',
  ],
  'skipped in the takeover': [
    'That input comes from later in the log of {primary}. {node} skipped {what} at instruction {at}. A backup ',
    'must keep and replay every entry that it has acknowledged, however many there are.',
  ],
  'first sent': 'The first copy had gone out at {at}, and there was no failover in between.',
  'made during the copy': [
    'The guest produced that packet at {made}, after the snapshot that {node} restored was taken ({saved}), so ',
    'the replay produces it again.',
  ],
  'made before the copy': [
    'The guest produced the packet at {made}. {live} started from a later snapshot ({saved}) and went live at ',
    '{won}, so it never replayed that packet. A copy must include every packet that may not have gone out, ',
    "whether it's still held back or its send hasn't succeeded.",
  ],
  'made in a replay': [
    'The guest on {live} produced the packet at {made} while replaying the log, and {live} went live at {won}. A ',
    'backup must keep each packet until the primary reports that it has gone out, and send the rest when it goes ',
    'live.',
  ],
  'made while live': [
    'The guest produced the packet at {made} on {live}, which is still live. A primary must send every packet, ',
    'and retry a send that fails.',
  ],
  'replayed for': [
    "{why}. {live} won its epoch at {won}, and took the service's address {gap} later, when its guest had only ",
    'reached instruction {count}',
  ],
  'stale write': [
    'At {at}, write {id} from {node} overwrote sector {sector}, which already held the data of the later write ',
    '{newer}. Reissue only the requests that the guest is still waiting for (machine.pendingDisk).',
  ],
  'primary down': 'the last primary, {live}, has crashed. {claims}',
  'primary silent': "the primary, {live}, hasn't handled any event since {at}. {claims}",
  'no successor yet': 'No server has won epoch {epoch}. {fates }',
  alone: [
    '{work} {live} has no backup that it can reach, and a primary must win the next epoch before it drops its ',
    'backup. {claims}',
  ],
  'work and cause': '{work} {why}',
  'won at': '{live} won epoch {epoch} at {at}.',
  'no successor': 'no server has won epoch {epoch}. {fates }',
  'no address': "{live} is live, but hasn't taken the service's address. {fate}",
  'won, not live':
    "{live} has won epoch {epoch}, but doesn't report that it's the primary of that epoch. {claim}",
  'packets unsent': "{live} hasn't sent {count} of the guest's packets. {fate}",
  'disk pending': 'the guest on {live} is still waiting for its disk. {fates }',
  'backup behind': "the backup's machine hasn't caught up with {live}. {why }",
  'redundancy/none':
    '{live} has no backup, although a spare has been available for at least {waited} ms. {why }',
  'nothing restored':
    'Other servers that are up: {servers, }. None of them restored a copy of the machine in that time.',
  'waiting since': '{server} booted at {at}, and reports the role {role}.',
  'copy hints':
    'Possible causes: {live} has stopped asking some peers, the spare rejects the copy, or the copy times out.',
  'deterministic replay/skipped':
    '{node} skipped an input, and injected a later one ({input}) at instruction {at}. {why}',
  'never got': 'The guest on {node} never got {what}, which the guest on {primary} got at instruction {at}.',
  'input during the copy': [
    'The guest on {node} never got {what}, which the guest on {primary} got at instruction {at} ({time}). That ',
    "was after the snapshot was taken ({saved}) and before {node} restored it ({restored}). A new backup's log ",
    'must start at the snapshot.',
  ],
  'not run further': "The guest on {node} has had every input so far, but {node} doesn't run it any further.",
  'stopped before': [
    'The guest on {node} has stopped at instruction {count}. Its next input should be {what}, which the guest on ',
    '{primary} got at instruction {at}.',
  ],
  'deterministic replay/rejected': '{node} skipped an input, so its machine rejected a later one. {why}',
  'replay/inputs':
    "the primary's guest got {primary} inputs, but 0.5 s later the backup's guest has only {backup}. {why}",
} as const;
