import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { snapshotRounds, drawRounds } from '../src/snapshot-rounds.ts';
import type { Fault, Round } from '../src/snapshot-rounds.ts';
import { SNAPSHOT_INTERVAL } from '../src/service.ts';
import { reliable, unreliable } from './networks.ts';

const settings = { snapshots: true };

const snapshotBasic = defineTest<Cluster, Round[]>({
  id: 'raft/D/snapshot-basic',
  title: 'Snapshots keep the log short',
  about:
    'Each service gives Raft a snapshot every ten entries. Raft must discard the entries that the ' +
    'snapshot covers. Its own state on disk must stay under 2000 bytes while the cluster commits about ' +
    '300 entries (Raft §7).',
  points: 2,
  servers: 3,
  course: ['TestSnapshotBasic2D', 'TestSnapshotBasic3D'],
  network: reliable,
  settings,
  situations: { 'every server has taken snapshots': 'always' },
  plan: drawRounds,
  run: (cluster, rounds) => snapshotRounds(cluster, rounds, 'none'),
});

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
    settings,
    situations: {
      'every server has taken snapshots': 'always',
      'a server that had fallen behind was sent a snapshot': 'always',
    },
    plan: drawRounds,
    run: (cluster, rounds) => snapshotRounds(cluster, rounds, fault),
  });
}

const snapshotInstall = installTest({
  name: 'snapshot-install',
  title: 'Install snapshots after a disconnect',
  about:
    'In each round, a follower or the leader is disconnected while the others commit entries and compact ' +
    'their logs. When that server returns, the leader must send it a snapshot, because the entries that ' +
    'it missed have been discarded. All three servers must then agree again (Raft §7, InstallSnapshot).',
  points: 3,
  course: 'Install',
  network: reliable,
  fault: 'disconnect',
});

const snapshotInstallUnreliable = installTest({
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

const snapshotInstallCrash = installTest({
  name: 'snapshot-install-crash',
  title: 'Install snapshots after a crash',
  about:
    'Like raft/D/snapshot-install, but servers crash. After a restart, a server must give its service ' +
    'the stored snapshot and then apply the entries that follow it. If it is too far behind, it must ' +
    "install the leader's snapshot (Raft §7).",
  points: 3,
  course: 'InstallCrash',
  network: reliable,
  fault: 'crash',
});

const snapshotInstallUnCrash = installTest({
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

const ALL_CRASH_ROUNDS = 5;

const snapshotAllCrash = defineTest<Cluster, number[]>({
  id: 'raft/D/snapshot-all-crash',
  title: 'Snapshots survive a crash of all servers',
  about:
    'In each of five rounds, the cluster commits 5 to 14 entries, and then all three servers crash and ' +
    'restart. The snapshot and the log on disk must be consistent. The next command must come after ' +
    'every committed entry (Raft §7).',
  points: 2,
  servers: 3,
  course: ['TestSnapshotAllCrash2D', 'TestSnapshotAllCrash3D'],
  network: unreliable,
  settings,
  situations: { 'all servers restarted from snapshots': 'always' },
  plan: (draw) => Array.from({ length: ALL_CRASH_ROUNDS }, () => draw.integer(5, 14)),
  async run(cluster, rounds) {
    await cluster.agree('first', cluster.size, { retry: true });
    for (const entries of rounds) {
      for (let i = 0; i < entries; i++) await cluster.agree(`${i}`, cluster.size, { retry: true });
      // The leader completeness judge checks that the next command gets a higher index.
      await cluster.agree('before', cluster.size, { retry: true });
      cluster.crash(...cluster.servers);
      cluster.restart(...cluster.servers);
      await cluster.agree('after', cluster.size, { retry: true });
    }
    if (cluster.servers.every((node) => (cluster.world.driver(node)?.service.snapshotIndex ?? 0) > 0)) {
      cluster.reached('all servers restarted from snapshots');
    }
  },
});

const snapshotInit = defineTest<Cluster>({
  id: 'raft/D/snapshot-init',
  title: "The next write doesn't erase the snapshot",
  about:
    'All servers restart from a snapshot, commit one entry, and restart again. Committing the entry ' +
    "makes Raft write to disk. This write will erase the snapshot if Raft didn't restore all of it, or " +
    "doesn't include it in the saved state (Raft §7).",
  points: 2,
  servers: 3,
  course: ['TestSnapshotInit2D', 'TestSnapshotInit3D'],
  network: unreliable,
  settings,
  situations: { 'a server restarted twice from the same snapshot': 'always' },
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    for (let i = 0; i <= SNAPSHOT_INTERVAL; i++) await cluster.agree(`${i}`, cluster.size, { retry: true });
    cluster.crash(...cluster.servers);
    cluster.restart(...cluster.servers);
    // One entry, so that every server writes to its disk.
    await cluster.agree('between', cluster.size, { retry: true });
    const restored = cluster.servers.map((node) => cluster.world.driver(node)?.service.snapshotIndex);
    cluster.crash(...cluster.servers);
    cluster.restart(...cluster.servers);
    await cluster.agree('last', cluster.size, { retry: true });
    if (restored.every((index) => index !== undefined && index > 0)) {
      cluster.reached('a server restarted twice from the same snapshot');
    }
  },
});

export const partD = definePart<Cluster>({
  id: 'D',
  title: 'Log compaction',
  tests: [
    snapshotBasic,
    snapshotInstall,
    snapshotInstallUnreliable,
    snapshotInstallCrash,
    snapshotInstallUnCrash,
    snapshotAllCrash,
    snapshotInit,
  ],
});
