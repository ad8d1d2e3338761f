import type { SharedTest } from '../../src/shared.ts';

/* Tests of durability in which the service takes snapshots. Part C runs their scenarios without snapshots. */

export const ownEntry: SharedTest = {
  from: 'raft/E/own-entry',
  title: 'The leader counts its own copy only once it is durable',
  about:
    'A leader with a slow disk commits a command with the help of one follower, and crashes immediately. ' +
    'It then forms a majority with a server that never saw the command. So the leader may count itself ' +
    'toward the majority only after the command is on its own disk.',
  points: 0.5,
};

export const lostWrites: SharedTest = {
  from: 'raft/E/lost-writes',
  title: 'A crash loses some unconfirmed writes',
  about:
    'Commands and snapshots arrive faster than the disks can write, and then some or all servers lose ' +
    'power. Each unconfirmed write may or may not survive. A later write can survive even if an earlier ' +
    'one is lost. The state on disk must still be consistent.',
  points: 0.5,
};

export const plainCommands: SharedTest = {
  from: 'raft/E/plain-commands',
  title: 'Empty and falsy commands',
  about:
    'The cluster commits an empty string, 0, false, null, an empty array and an empty object. The log ' +
    'must deliver each of them unchanged. All servers then restart twice: once with these commands in ' +
    'the log, and once with only a snapshot.',
  points: 0.5,
};
