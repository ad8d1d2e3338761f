import type { NetworkModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { drawRounds, snapshotRounds } from '../../src/snapshot-rounds.ts';
import type { Fault, Round } from '../../src/snapshot-rounds.ts';
import { reliable, unreliable } from '../shared/networks.ts';

interface InstallTest {
  readonly name: string;
  readonly title: string;
  readonly about: string;
  readonly points: number;
  readonly course: string;
  readonly network: () => NetworkModel;
  readonly fault: Fault;
}

function installTest({ name, title, about, points, course, network, fault }: InstallTest): Test<Cluster> {
  return defineTest<Cluster, Round[]>({
    id: `raft/D/${name}`,
    title,
    about,
    points,
    servers: 3,
    course: [`TestSnapshot${course}2D`, `TestSnapshot${course}3D`],
    network,
    settings: { snapshots: true },
    situations: {
      'every server has taken snapshots': 'always',
      'a server that had fallen behind was sent a snapshot': 'always',
    },
    plan: drawRounds,
    run: (cluster, rounds) => snapshotRounds(cluster, rounds, fault),
  });
}

export const snapshotInstall = installTest({
  name: 'snapshot-install',
  title: 'Install snapshots after a disconnect',
  about:
    'In each round, a follower or the leader is disconnected while the others commit entries and compact ' +
    'their logs. When that server returns, the leader must send it a snapshot, because the entries that ' +
    'it missed have been discarded. All three servers must then agree again (Raft §7, InstallSnapshot).',
  points: 2.5,
  course: 'Install',
  network: reliable,
  fault: 'disconnect',
});

export const snapshotInstallUnreliable = installTest({
  name: 'snapshot-install-unreliable',
  title: 'Install snapshots after a disconnect (unreliable network)',
  about:
    'Like raft/D/snapshot-install, but the network drops 10% of requests and replies and delays the ' +
    'rest. Snapshots may arrive late, twice, or after newer entries. A snapshot must never roll back a ' +
    "server's state (Raft §7).",
  points: 2,
  course: 'InstallUnreliable',
  network: unreliable,
  fault: 'disconnect',
});

export const snapshotInstallCrash = installTest({
  name: 'snapshot-install-crash',
  title: 'Install snapshots after a crash',
  about:
    'Like raft/D/snapshot-install, but servers crash. After a restart, a server must give its service ' +
    'the stored snapshot and then apply the entries that follow it. If it is too far behind, it must ' +
    "install the leader's snapshot (Raft §7).",
  points: 2.5,
  course: 'InstallCrash',
  network: reliable,
  fault: 'crash',
});

export const snapshotInstallUnCrash = installTest({
  name: 'snapshot-install-unreliable-crash',
  title: 'Install snapshots after a crash (unreliable network)',
  about:
    'Like raft/D/snapshot-install-crash, but the network drops 10% of requests and replies and delays ' +
    'the rest (Raft §7).',
  points: 2,
  course: 'InstallUnCrash',
  network: unreliable,
  fault: 'crash',
});
