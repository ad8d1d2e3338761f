import type { Shared } from '../../src/shared.ts';
import { lostWrites, ownEntry, plainCommands } from '../shared/durability.ts';

/* Tests that have been replaced. Classes that an earlier release graded with them still use them. */

export const unreliableAgree: Shared = {
  from: 'raft/C/unreliable-agree',
  title: 'Agreement over an unreliable network',
  about:
    'The network drops 10% of requests and replies, and delays and reorders the rest. The cluster must ' +
    'still commit nearly 250 commands, up to five at a time.',
  points: 2,
  replacedBy: 'E/scale-worlds',
};

export const unreliableChurn: Shared = {
  from: 'raft/C/unreliable-churn',
  title: 'Churn',
  about:
    'Three clients keep submitting commands over an unreliable network, while servers are disconnected, ' +
    'crashed and restarted at random. If a client saw that a command was applied, every server must have ' +
    'that command at the end.',
  points: 2,
  replacedBy: 'E/cluster-worlds',
};

export const duplicates: Shared = {
  from: 'raft/E/duplicates',
  title: 'Duplicated and late messages',
  about:
    'Requests and replies are delivered again up to 1.5 seconds later. By then the leader may have ' +
    'changed and the log may have grown. Stale messages must do no harm.',
  points: 2,
  replacedBy: 'E/worlds',
};

export const swarm: Shared = {
  from: 'raft/E/swarm',
  title: 'All faults at once, then a healthy majority',
  about:
    'The seed picks forty faults: crashes in the middle of an event, partitions, one-way links, pauses ' +
    'and slow disks. Then a majority of the servers recovers. That majority must choose a leader, commit ' +
    'new commands and lose nothing.',
  points: 2,
  replacedBy: 'E/disk-worlds',
};

export const swarmSnapshots: Shared = {
  from: 'raft/E/swarm-snapshots',
  title: 'All faults at once, with snapshots',
  about:
    'Like E/swarm, but messages are also duplicated and reordered, and each server takes a snapshot ' +
    'every ten commands.',
  points: 1,
  replacedBy: 'E/snapshot-worlds',
};

export const idleCosts: Shared = {
  from: 'raft/E/idle-costs',
  title: 'Former leaders stay quiet',
  about:
    'All disks are slow. The leader is disconnected and replaced fifteen times, so some servers lead ' +
    'more than once. Then the cluster is idle for a second. In that second, the cluster may make up to ' +
    '120 calls and hardly any disk writes. The test also counts the calls in an idle second before the ' +
    'failures, and that count must not grow by more than ten.',
  points: 1,
  replacedBy: 'E/outage-worlds',
};

export const writeCosts: Shared = {
  from: 'raft/E/write-costs',
  title: 'Disk writes per command',
  about:
    'Three servers commit twenty commands, one at a time. Each server may use up to four disk writes per ' +
    'command.',
  points: 1,
  replacedBy: 'E/small-cluster-worlds',
};

export const catchingUp: Shared = {
  from: 'raft/E/catching-up',
  title: 'A restarted server catches up quickly',
  about:
    'A follower restarts after missing two hundred commands, and must apply them within three seconds. ' +
    'The whole cluster may use 60 calls and 60 disk writes for this, and may send each command at most ' +
    'twice.',
  points: 1,
  replacedBy: 'E/large-snapshot-worlds',
};

export const snapshotInstallCrash: Shared = {
  from: 'raft/D/snapshot-install-crash',
  title: 'Install snapshots after a crash',
  about:
    'Like D/snapshot-install, but servers crash. After a restart, a server must give its service the ' +
    "stored snapshot and continue from there. If it is too far behind, it must install the leader's " +
    'snapshot.',
  points: 2,
  replacedBy: 'D/repair-worlds',
};

/** In part C, these failed a solution whose snapshots were half finished. They are now in part D. */
export const withEarlySnapshots: readonly Shared[] = [
  { ...ownEntry, points: 3, replacedBy: 'C/own-copy' },
  { ...lostWrites, points: 2, replacedBy: 'C/overlapping-writes' },
  { ...plainCommands, points: 1, replacedBy: 'C/empty-commands' },
];
