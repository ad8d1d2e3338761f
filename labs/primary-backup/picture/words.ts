import { sentences } from '@lockstep/test-harness/explain';

/** The texts of this lab's picture. */
export const PRIMARY_BACKUP_PICTURE = sentences('primary-backup-picture', {
  primary: 'primary',
  backup: 'backup',
  spare: 'spare',
  epoch: 'epoch {epoch}',
  clients: 'clients',
  client: 'client {client}',
  log: 'the log, and how far each machine has run',
  storage: 'shared storage: who won the test-and-set',
  winner: 'epoch {epoch}: {node}',
  packet: 'input',
  output: 'output',
  reply: 'reply {value}',
  heartbeat: 'heartbeat',
  entries: 'log entries',
  ack: 'ack',
  timer: 'timer',
  clock: 'clock',
  entropy: 'random',
  disk: 'disk',
  entry: 'entry {index}, at instruction {count}',
  held: "The guest has made packet {number}, but it hasn't gone out.",
  position: '{role}, at entry {position}',
  diverged: '{role}, has left the log after entry {position}',
  append: 'Append "{value}"',
  appends: 'Client {client} appends "{value}" to x.',
  read: 'Read',
  reads: 'Client {client} reads x.',
  makes: "{node}'s guest makes packet {number}.",
  sends: '{node} sends packet {number}.',
  'long hold': '{node} has held packet {number} for {ms} ms.',
  wins: '{node} wins epoch {epoch} by test-and-set.',
  announces: '{node} takes over the address.',
  becomes: '{node} is now the {role}.',
  loses:
    "{node} continues without the log's last entries. A client has already received packet {number} from them.",
  answered: 'Client {client} gets its reply.',
  'answered with': 'Client {client} reads "{value}".',
});

/** Creates one of these texts. */
export const { say } = PRIMARY_BACKUP_PICTURE;
