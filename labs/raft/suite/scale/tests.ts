import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Draw, Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { BootSettings } from '../../src/service.ts';
import { reliable } from '../shared/networks.ts';
import {
  drawClusterPlan,
  drawOutagePlan,
  drawService,
  drawSizePlans,
  drawSmallClusterPlan,
  OUTAGES_MS,
} from './plan.ts';
import type { ClusterPlan, ServicePlan, SizePlan } from './plan.ts';
import { begin, playCluster, playOutages, playSizes, playSmallCluster } from './steps/index.ts';

/**
 * A general test that draws sizes, counts and durations. `Work` is the part of the plan that is specific to the test.
 */
interface ScaledTest<Work> {
  readonly name: string;
  readonly title: string;
  readonly about: string;
  readonly points: number;
  /** The cluster sizes that a seed can pick. */
  readonly servers: readonly number[];
  draw(draw: Draw, isSearched: boolean, servers: number): Work;
  clockDriftBound?(work: Work): number | undefined;
  play(cluster: Cluster, work: Work): Promise<void>;
}

interface Plan<Work> {
  readonly servers: number;
  readonly service: ServicePlan;
  readonly work: Work;
}

const SURVIVED = 'the cluster committed a command after every fault';

/** A simple design may resend megabytes with every heartbeat, or tick through hundreds of idle seconds. */
const BUDGET = { events: 1_000_000, messages: 400_000, bytes: 4_000_000_000 };

/** Returns the graded test and its short version for the search. */
function scaledTest<Work>(test: ScaledTest<Work>): Readonly<Record<'graded' | 'searched', Test<Cluster>>> {
  const { name, title, about, points, servers } = test;
  const version = (isSearched: boolean): Test<Cluster> =>
    defineGeneralTest<Cluster, Plan<Work>>({
      id: `raft/${isSearched ? 'search' : 'E'}/${name}`,
      title,
      about,
      points: isSearched ? 0 : points,
      servers: Math.max(...servers),
      network: reliable,
      settings: { isDurable: true, isStrict: true },
      budget: BUDGET,
      timeLimitMs: OUTAGES_MS,
      situations: { [SURVIVED]: 'always' },
      plan: (draw) => {
        const service = drawService(draw, name);
        const size = draw.pick(servers);
        return { service, servers: size, work: test.draw(draw, isSearched, size) };
      },
      world: (plan) => {
        const atBoot: BootSettings = { clockDriftBound: test.clockDriftBound?.(plan.work), stalled: [] };
        return { servers: plan.servers, settings: { ...plan.service, atBoot } };
      },
      async run(cluster, { work }) {
        await begin(cluster);
        await test.play(cluster, work);
        // Each step ends with a commit. A short run may have skipped all the steps that have a fault.
        if (cluster.servers.some((node) => (cluster.world.driver(node)?.service.boot.number ?? 0) > 1))
          cluster.reached(SURVIVED);
      },
    });
  return { graded: version(false), searched: version(true) };
}

const CLUSTERS = {
  draw: drawClusterPlan,
  clockDriftBound: ({ hasLeases, driftPercent }: ClusterPlan): number | undefined =>
    hasLeases ? driftPercent / 100 : undefined,
  play: playCluster,
};

const TESTS = [
  scaledTest<SizePlan[]>({
    name: 'scale-worlds',
    title: 'Long logs and large commands',
    about:
      "A minority of the servers misses some commands, and a leader accepts other commands that it can't " +
      'commit. The seed picks the number and size of these commands. There can be up to 10,300 commands, ' +
      'and one command can take up to 1.4 MB. The cluster may be idle or under load when the minority ' +
      'returns. One of the returning servers may also start an election. Every server must apply every ' +
      'command unchanged (Raft §5.3).',
    points: 0.5,
    servers: [3, 3, 3, 3, 3, 4, 5],
    draw: (draw, isSearched, servers) => drawSizePlans(draw, servers === 3, isSearched),
    play: (cluster, rounds) => playSizes(cluster, rounds, false),
  }),
  scaledTest<SizePlan[]>({
    name: 'large-snapshot-worlds',
    title: 'Large snapshots',
    about:
      'The seed picks the size of each snapshot, up to 1.4 MB, and how many entries it replaces. A ' +
      'minority of the servers needs the snapshot, and must catch up even while the leader keeps taking ' +
      'new ones. At the end, only the last snapshot may be left on disk (Raft §7).',
    points: 0.5,
    servers: [3, 3, 3, 3, 3, 4, 5],
    draw: (draw, isSearched) => drawSizePlans(draw, false, isSearched),
    play: (cluster, rounds) => playSizes(cluster, rounds, true),
  }),
  scaledTest({
    name: 'outage-worlds',
    title: 'Long outages and many restarts',
    about:
      'At various times, a follower or a majority of the servers is unreachable. At other times, the ' +
      'cluster is idle, or a disk or the service stalls. The seed picks the length of each period, which ' +
      'can be several minutes. Leaders and followers fail up to 140 times. After each fault, the cluster ' +
      'must commit a command within ten seconds and stay within the usual cost limits (Raft §5.5, §5.6).',
    points: 0.5,
    servers: [3],
    draw: drawOutagePlan,
    play: playOutages,
  }),
  scaledTest({
    name: 'cluster-worlds',
    title: 'Slow and partly connected clusters',
    about:
      'The seed picks up to twelve servers, and how slow their links, disks and services are. Sometimes ' +
      'only a bare majority of the servers is fully connected, and the old leader can reach only a few of ' +
      'them. The cluster must keep committing commands. If you implement reads, they must be linearizable ' +
      '(Raft §5.6, §8).',
    points: 0.5,
    servers: [4, 4, 5, 5, 5, 6, 7, 11, 11, 12],
    ...CLUSTERS,
  }),
  scaledTest({
    name: 'small-cluster-worlds',
    title: 'Clusters of one, two or three servers',
    about:
      'Like E/cluster-worlds, but with at most three servers and even slower links. A single server is a ' +
      'majority by itself, and must commit without any replies. In a cluster of two, a majority needs both ' +
      'servers (Raft §5.2, §5.3).',
    points: 0.5,
    servers: [1, 1, 2, 2, 3, 3],
    draw: drawSmallClusterPlan,
    clockDriftBound: ({ conditions }) => CLUSTERS.clockDriftBound(conditions),
    play: playSmallCluster,
  }),
];

/** The tests whose seeds pick sizes, counts and durations. */
export const scaledWorlds = TESTS.map(({ graded }) => graded);

/** See `Lab.searched`. */
export const searchedScales = TESTS.map(({ searched }) => searched);
