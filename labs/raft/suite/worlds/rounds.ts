import { disk, labrpc } from '@lockstep/test-harness/faults';
import { drawShortRounds, playShortRounds, ROUND_FAULTS } from '@lockstep/test-harness/services';
import type { ShortRound } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { PATIENCE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { demandSnapshot, hasRestoredSnapshot } from '../shared/snapshots.ts';

const COMMITTED = 'commands were committed in several short rounds';
/** A run in which fewer rounds commit a command has shown too little. */
const PRODUCTIVE_ROUNDS = 3;

const DISK = disk({ order: 'reordered', survival: 0.3 });

interface Plan {
  readonly shortRounds: readonly ShortRound[];
}

interface RoundsTest extends Pick<Test<Cluster>, 'id' | 'title' | 'servers'> {
  readonly rounds: number;
  readonly snapshots?: true;
}

function roundsTest({ rounds, snapshots, ...test }: RoundsTest): Test<Cluster> {
  return defineGeneralTest<Cluster, Plan>({
    ...test,
    about:
      'In each round, a bare majority is cut off from the other servers. A round lasts only a few messages, ' +
      'so it often ends in the middle of an election or a write. Servers also crash, pause and time out ' +
      'early, disks stall, and old messages arrive late. The cluster gets no time to recover, and must ' +
      'never lose a committed command (Raft §5.4).',
    points: 0.5,
    network: reliable,
    disk: () => DISK,
    settings: { snapshots: snapshots === true },
    situations: { [COMMITTED]: 'always' },
    plan: (draw) => {
      // Discard a few random numbers, so that each test gets different rounds from the same seed.
      for (let i = 0; i < test.id.length; i++) draw.integer(0, 0);
      return { shortRounds: drawShortRounds(draw, rounds, ROUND_FAULTS) };
    },
    run: (cluster, plan) => play(cluster, plan, snapshots === true),
  });
}

async function play(cluster: Cluster, { shortRounds }: Plan, snapshots: boolean): Promise<void> {
  const { world } = cluster;
  await cluster.agree('first');
  const leader = await cluster.waitForLeader();
  const servers = cluster.servers.map((_, i) => cluster.after(leader, i));
  // If calls to the minority took seconds to fail, some designs would sit out the next rounds.
  cluster.network.use(labrpc());
  // A crash resets what a server reports, so `applied` keeps the highest index so far.
  let [applied, commands] = [0, 0];
  const productive = await playShortRounds(world, shortRounds, {
    servers,
    disk: DISK,
    progress: () =>
      (applied = Math.max(applied, ...servers.map((node) => world.driver(node)?.service.lastApplied ?? 0))),
    statusOf: (node) => world.driver(node)?.status,
    request: () => {
      for (const node of cluster.claimants())
        for (let i = 0; i < (snapshots ? 2 : 1); i++) void cluster.start(node, `${++commands}`);
    },
  });
  if (productive >= PRODUCTIVE_ROUNDS) cluster.reached(COMMITTED);
  await cluster.agree('repaired', cluster.size, { withinMs: PATIENCE_MS });
  if (snapshots && !hasRestoredSnapshot(cluster)) await demandSnapshot(cluster);
}

/** Tests in which the cluster never recovers between faults. */
export const roundWorlds = [
  roundsTest({ id: 'raft/E/round-worlds', title: 'Short rounds of bare majorities', servers: 5, rounds: 45 }),
  roundsTest({
    id: 'raft/E/snapshot-round-worlds',
    title: 'Short rounds, with snapshots',
    servers: 3,
    rounds: 144,
    snapshots: true,
  }),
];
