import type { SharedPart } from '../../src/shared.ts';
import { adoptedCopy } from '../shared/adoption.ts';
import { ownEntry, plainCommands } from '../shared/durability.ts';
import { quietWorlds } from '../worlds/tests.ts';
import { busyFollower } from './busy-follower.ts';
import { cutTakeover } from './cut-takeover.ts';
import { followerAck } from './follower-ack.ts';
import { formerLeader } from './former-leader.ts';
import { keptBallot } from './kept-ballot.ts';
import { stalledWrite } from './stalled-write.ts';

/** Tests that an applied command is never lost. */
export const partC: SharedPart = {
  id: 'C',
  title: 'Durability',
  tests: [
    {
      from: 'raft/C/persist-1',
      title: 'All servers restart',
      about:
        'First all servers crash and restart, then the leader, then a follower. The cluster commits commands ' +
        'between the crashes. Committed commands must survive every restart, and new ones must follow them.',
      points: 1,
    },
    {
      from: 'raft/C/persist-2',
      title: 'Two majorities share only one server',
      about:
        'In each of five rounds, two of five servers crash. The other three commit a command and crash too. ' +
        'Then the two servers that crashed first restart, along with one of the other three. Only that ' +
        'server has the committed command, and the new majority must keep it.',
      points: 2,
    },
    {
      from: 'raft/C/persist-3',
      title: 'Only one disk has the command',
      about:
        'The leader and one follower commit a command while the third server is disconnected. Both crash. ' +
        'The leader then restarts and is connected to the third server. The command is now only on the ' +
        "leader's disk, and it must survive.",
      points: 2,
    },
    {
      from: 'raft/C/persist-vote',
      title: 'A promise survives a crash',
      about:
        "Two of three servers can't reach each other. The third server backs one of them as leader, then " +
        'crashes and restarts. After the restart, the other candidate asks for its support too. The two must ' +
        'not become leaders of the same ballot or epoch.',
      points: 2,
    },
    followerAck,
    { ...ownEntry, name: 'own-copy', points: 2.5, settings: { snapshots: false } },
    adoptedCopy,
    keptBallot,
    busyFollower,
    stalledWrite,
    formerLeader,
    cutTakeover,
    {
      from: 'raft/C/learned-term',
      name: 'learned-ballot',
      title: 'A deposed leader supports a candidate, and restarts',
      about:
        'A leader learns of a higher ballot or epoch from a reply. Then it makes a promise for that ballot or ' +
        'epoch, and restarts before a second candidate asks. It must store the promise, although the request ' +
        'brought no new number.',
      points: 0.5,
    },
    {
      from: 'raft/E/truncation',
      title: 'Replaced commands stay replaced',
      about:
        'A leader and one follower are cut off while they hold three uncommitted commands. The old leader ' +
        'rejoins, and a new leader overwrites those commands with one of its own. The old leader helps to ' +
        'commit that command and then crashes. If it reloads the overwritten commands when it restarts, the ' +
        'cluster will lose the committed command.',
      points: 2,
    },
    {
      from: 'raft/C/overlapping-writes',
      title: 'A later write survives without an earlier one',
      about:
        'Commands arrive faster than the disks can write, and then some or all servers lose power. If several ' +
        'writes are in flight, any of them may be lost. The state on disk must still be consistent.',
      points: 2,
    },
    {
      ...plainCommands,
      name: 'empty-commands',
      about:
        'The cluster commits an empty string, 0, false, null, an empty array and an empty object. The log ' +
        'must deliver each of them unchanged, also after all servers have restarted.',
      points: 1,
      settings: { snapshots: false },
      situations: {},
    },
    {
      from: 'raft/E/cut-broadcast',
      title: 'The leader crashes in the middle of a broadcast',
      about:
        'The leader accepts a command and crashes after its first message or write. In the next round, the ' +
        'leader crashes after its second message or write, and so on. Only some followers have the command ' +
        'at that point. Whether or not the command survives, the logs must not diverge.',
      points: 1.5,
    },
    {
      from: 'raft/E/paused-leader',
      title: 'A paused leader wakes up',
      about:
        'The leader pauses for two seconds with commands in flight, and another server takes over. The old ' +
        'leader wakes up thinking that it is still in charge, and must not cause any damage.',
      points: 1,
    },
    quietWorlds.C,
  ],
};
