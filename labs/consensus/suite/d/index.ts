import type { SharedPart } from '../../src/shared.ts';
import { lostWrites, ownEntry, plainCommands } from '../shared/durability.ts';
import { oldSnapshot } from '../shared/old-requests.ts';
import { slowSnapshotBoot } from '../shared/slow-boot.ts';
import { quietWorlds, repairWorlds } from '../worlds/tests.ts';
import { newestSnapshot } from './newest-snapshot.ts';
import { tornSnapshot } from './torn-snapshot.ts';

/** Tests that snapshots keep the log short without losing anything. */
export const partD: SharedPart = {
  id: 'D',
  title: 'Snapshots',
  tests: [
    {
      from: 'raft/D/snapshot-basic',
      title: 'Snapshots keep the log short',
      about:
        'The service on each server takes a snapshot every ten commands. The server must discard the ' +
        'commands that the snapshot covers. The cluster commits about 300 commands, and each server must use ' +
        'less than 2000 bytes of disk space, not counting the snapshot.',
      points: 2,
    },
    {
      from: 'raft/D/snapshot-install',
      title: 'Install snapshots after a disconnect',
      about:
        'In each round, a follower or the leader is disconnected while the others commit commands and ' +
        'compact their logs. When that server returns, it must receive a snapshot, because the others have ' +
        'discarded the commands that it missed. All three servers must then agree again.',
      points: 2.5,
    },
    {
      from: 'raft/D/snapshot-install-unreliable',
      title: 'Install snapshots after a disconnect (unreliable network)',
      about:
        'Like D/snapshot-install, but the network drops 10% of requests and replies and delays the rest. ' +
        'Snapshots may arrive late, twice, or after newer commands. A snapshot must never roll back a ' +
        "server's state.",
      points: 2,
    },
    {
      from: 'raft/D/snapshot-all-crash',
      title: 'Snapshots survive a crash of all servers',
      about:
        'In each of five rounds, the cluster commits 5 to 14 commands, and then all three servers crash and ' +
        'restart. The snapshot and the log on disk must be consistent. The next command must come after ' +
        'every committed one.',
      points: 0.5,
    },
    {
      from: 'raft/E/late-snapshots',
      title: 'Duplicated and late snapshots',
      about:
        'Disconnected servers fall behind and receive snapshots. The network delivers half of all messages ' +
        'again, up to three seconds later. An old snapshot must not roll the service back.',
      points: 0.5,
    },
    {
      from: 'raft/E/snapshot-in-pieces',
      title: 'A snapshot replaces the log atomically',
      about:
        'A follower crashes while it takes a snapshot, and each round picks a different crash point. The ' +
        'test then does the same while the follower installs a snapshot. After every crash, its disk must ' +
        'hold either the old log or the new snapshot, not a mix of both.',
      points: 0.5,
    },
    ownEntry,
    lostWrites,
    plainCommands,
    slowSnapshotBoot,
    oldSnapshot,
    {
      from: 'raft/E/overtaken-snapshot',
      title: 'A late snapshot meets a longer log',
      about:
        "A follower helps to commit a command that the other servers' snapshots don't cover. It restarts, and " +
        'then receives such a snapshot, in a delayed request or in a reply of phase 1. It must keep that command.',
      points: 0.5,
    },
    tornSnapshot,
    newestSnapshot,
    repairWorlds,
    quietWorlds.D,
  ],
};
