import { drawQuietRounds, REPLICATION } from '@lockstep/lab-raft/steps';
import { drawShortRounds, ROUND_FAULTS } from '@lockstep/test-harness/services';
import type { SharedTest } from '../../src/shared.ts';

/** The Raft lab's tests whose seeds pick the cluster as well as the faults. */
export const randomWorlds: readonly SharedTest[] = [
  {
    from: 'raft/E/worlds',
    title: 'Random faults',
    about:
      'The seed picks the number of servers and the behavior of disks and links. In each round, a bare ' +
      'majority commits some commands. One of these servers then crashes, pauses or is disconnected in the ' +
      'middle of its work. It later forms a majority with the servers that missed those commands, so it ' +
      'must remember everything that was committed.',
    points: 2,
  },
  {
    from: 'raft/E/snapshot-worlds',
    title: 'Random faults, with snapshots',
    about: 'Like E/worlds, but each server takes a snapshot every ten commands.',
    points: 1,
  },
  {
    from: 'raft/E/disk-worlds',
    title: 'Random faults on slow disks',
    about:
      'Like E/worlds, but a disk write takes longer than a round trip, and a crash loses all unconfirmed ' +
      'writes.',
    points: 1.5,
  },
  {
    from: 'raft/E/clock-worlds',
    title: 'Restarts, with unrelated clocks',
    about:
      "Like E/snapshot-worlds, but each server's `host.clock` has its own origin, and starts there again at " +
      'each boot.',
    points: 0.5,
  },
];

export const repairWorlds: SharedTest = {
  from: 'raft/E/repair-worlds',
  title: 'A restart soon after a log is repaired',
  about:
    'One of three servers falls behind, often with uncommitted commands of its own. Entries or a ' +
    'snapshot then repair its log. The seed picks whether those messages are late, lost or ' +
    'duplicated. Soon afterward the server restarts, and forms a majority with a server that lacks ' +
    'the latest commands. Its disk must hold exactly the repaired log, without any of the old ' +
    'entries.',
  points: 1,
};

/** The Raft lab's tests in which the cluster never recovers between faults. They're shorter here, like the suite. */
export const roundWorlds: readonly SharedTest[] = [
  {
    from: 'raft/E/round-worlds',
    title: 'Short rounds of bare majorities',
    about:
      'In each round, a bare majority is cut off from the other servers. A round lasts only a few messages, ' +
      'so it often ends in the middle of an election or a write. Servers also crash, pause and time out ' +
      'early, disks stall, and old messages arrive late. The cluster gets no time to recover, and must ' +
      'never lose a committed command.',
    points: 1,
    plan: (draw) => ({ shortRounds: drawShortRounds(draw, 36, ROUND_FAULTS) }),
  },
  {
    from: 'raft/E/snapshot-round-worlds',
    title: 'Short rounds, with snapshots',
    about: 'Like E/round-worlds, but with three servers, each of which takes a snapshot every ten commands.',
    points: 1,
    plan: (draw) => ({ shortRounds: drawShortRounds(draw, 72, ROUND_FAULTS) }),
  },
];

export const partitionWorlds: SharedTest = {
  from: 'raft/B/partition-worlds',
  title: 'Leaders are cut off as soon as they win',
  about:
    'A leader is cut off with commands that no other server has. The partition then changes after each ' +
    'takeover, so that server may lead again for a moment. It must not apply those commands until a ' +
    'majority has accepted them.',
  points: 0,
};

export const commitWorlds: SharedTest = {
  from: 'raft/B/commit-worlds',
  title: 'Leaders are cut off as soon as they commit',
  about:
    'A leader commits a command with one follower, and is cut off before it can announce that. The follower ' +
    "doesn't know that the command is committed, and the third server doesn't have it. Whichever of them " +
    'takes over must keep the command.',
  points: 0,
};

const QUIET =
  'Then no more commands arrive, and a minority may stay away. The leader must still commit what it has ' +
  'accepted, and every connected server must apply as much as the leader.';

/** The tests that end each round with a quiet period. */
export const quietWorlds: Readonly<Record<'B' | 'C' | 'D', SharedTest>> = {
  B: {
    from: 'raft/B/quiet-worlds',
    title: 'Servers catch up without a new command',
    about:
      'In each round, messages get lost, a service is busy, servers restart, or a server returns after the ' +
      `leader has changed. ${QUIET}`,
    points: 1,
    // Part B teaches restarts here, but none in the middle of a write.
    plan: (draw) =>
      drawQuietRounds(draw, {
        ...REPLICATION,
        endings: [...REPLICATION.endings, 'all restart'],
        absences: ['cut', 'down'],
      }),
  },
  C: {
    from: 'raft/C/quiet-worlds',
    title: 'Servers recover from restarts without a new command',
    about: `In each round, a write finishes late, or servers restart while they store commands or catch up. ${QUIET}`,
    points: 1,
  },
  D: {
    from: 'raft/D/quiet-worlds',
    title: 'Snapshots arrive without a new command',
    about: `In most rounds, a server returns and needs a snapshot, which may cover the whole log. ${QUIET}`,
    points: 1,
  },
};
