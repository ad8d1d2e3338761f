import type { NodeId } from '@lockstep/api';
import { compose, slowDirection } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { ELECTION_MS } from '../shared/choices.ts';
import {
  beginScene,
  DRIFT_BOUND,
  endScene,
  LEASE_MS,
  LEASE_SETTINGS,
  READ,
  REPLACED,
  ROUNDS,
} from '../shared/leases.ts';
import { reliable } from '../shared/networks.ts';
import { drawFaults, underLoad } from './under-load.ts';
import type { FaultPlan } from './under-load.ts';

/** Waits until one of these servers is the leader, or `withinMs` have passed. */
async function leads(cluster: Cluster, among: readonly NodeId[], withinMs: number): Promise<void> {
  for (let waited = 0; waited < withinMs && cluster.leader(among) === undefined; waited += 5) {
    await cluster.sleep(5);
  }
}

/** The clock rate of a candidate that starts elections while the leader's lease is still valid. */
const EAGER = 4;

const vote = defineTest<Cluster, number[]>({
  id: 'kv/D/vote-in-a-lease',
  title: 'An election starts during a lease',
  about:
    'One of three servers loses contact with the leader and starts an election. The third server can ' +
    "reach both the leader and the candidate. It has acknowledged the leader's heartbeats, so it must " +
    "not vote until the leader's lease has expired (Raft dissertation §4.2.3, §6.4.1).",
  points: 2,
  replacedBy: 'kv/D/index-scale-worlds',
  servers: 3,
  network: reliable,
  settings: LEASE_SETTINGS,
  situations: { [READ]: 'always', [REPLACED]: 'always' },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(0, 1)),
  async run(cluster, places) {
    for (const [round, place] of places.entries()) {
      const scene = await beginScene(cluster, round);
      const [leader, candidate] = [scene.leader, scene.others[place] ?? ''];
      cluster.cut([leader], [candidate]);
      await leads(cluster, scene.others, LEASE_MS);
      if (scene.answered() > 0) cluster.reached(READ);
      // If there is a new leader already, the old one must not find out.
      cluster.cut([leader], scene.others);
      await endScene(cluster, scene);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(ROUNDS));
  },
});

const restart = defineTest<Cluster, { place: number; ms: number }[]>({
  id: 'kv/D/restart-in-a-lease',
  title: 'A voter restarts during a lease',
  about:
    'Like kv/D/vote-in-a-lease, but the third server crashes and restarts immediately. After the ' +
    "restart, it doesn't remember that it helped the leader renew its lease. So it must wait a full " +
    'lease period before it votes (Raft dissertation §6.4.1).',
  points: 2,
  replacedBy: 'kv/D/lease-scale-worlds',
  servers: 3,
  network: reliable,
  settings: LEASE_SETTINGS,
  situations: { [READ]: 'always', [REPLACED]: 'always' },
  plan: (draw) =>
    Array.from({ length: ROUNDS }, () => ({ place: draw.integer(0, 1), ms: draw.integer(0, 200) })),
  async run(cluster, rounds) {
    for (const [round, { place, ms }] of rounds.entries()) {
      const scene = await beginScene(cluster, round);
      const [leader, candidate] = [scene.leader, scene.others[place] ?? ''];
      const voter = scene.others.find((server) => server !== candidate) ?? '';
      cluster.cut([leader], [candidate]);
      // The candidate starts elections so often that one of them falls within the lease.
      cluster.world.bendClock(candidate, { rate: EAGER });
      await cluster.sleep(ELECTION_MS + ms);
      if (scene.answered() > 0) cluster.reached(READ);
      cluster.cut([leader], scene.others);
      cluster.crash(voter);
      cluster.restart(voter);
      await cluster.sleep(LEASE_MS / 8);
      cluster.world.bendClock(candidate, { rate: 1 });
      await endScene(cluster, scene);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(ROUNDS));
  },
});

/** The delay of the followers' replies. It is shorter than any election timeout. */
const SLOW_MS = 200;

const slowAnswers = defineTest<Cluster, number[]>({
  id: 'kv/D/slow-answers',
  title: "Slow replies don't extend a lease",
  about:
    "The followers' messages reach the leader 200 ms late. Then the leader's own messages are dropped, " +
    "while older replies still arrive. A follower's promise not to vote starts when it receives the " +
    "leader's request. So the lease must start when the leader sends the request, not when the reply " +
    'arrives (Raft dissertation §6.4.1).',
  points: 1,
  replacedBy: 'kv/D/lease-scale-worlds',
  servers: 3,
  network: reliable,
  settings: LEASE_SETTINGS,
  situations: { [READ]: 'always', [REPLACED]: 'always' },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(0, 100)),
  async run(cluster, pauses) {
    for (const [round, ms] of pauses.entries()) {
      const scene = await beginScene(cluster, round);
      const { leader, others } = scene;
      cluster.network.use(compose(reliable(), ...others.map((one) => slowDirection(one, leader, SLOW_MS))));
      await cluster.sleep(LEASE_MS / 2 + ms);
      if (scene.answered() > 0) cluster.reached(READ);
      for (const one of others) cluster.network.block(leader, one);
      await endScene(cluster, scene);
      cluster.network.use(reliable());
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(ROUNDS));
  },
});

const minority = defineTest<Cluster, number[]>({
  id: 'kv/D/lease-minority',
  title: "A minority can't renew a lease",
  about:
    'The leader can reach only one of its four followers, and that follower keeps replying. A lease ' +
    'needs a majority, so it must expire before the other three elect a new leader (Raft dissertation ' +
    '§6.4.1).',
  points: 1,
  replacedBy: 'kv/D/lease-scale-worlds',
  servers: 5,
  network: reliable,
  settings: LEASE_SETTINGS,
  situations: { [READ]: 'always', [REPLACED]: 'always' },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(0, 3)),
  async run(cluster, places) {
    for (const [round, place] of places.entries()) {
      const scene = await beginScene(cluster, round);
      const companion = scene.others[place] ?? '';
      await cluster.sleep(LEASE_MS / 4);
      if (scene.answered() > 0) cluster.reached(READ);
      cluster.cut(
        [scene.leader, companion],
        scene.others.filter((one) => one !== companion),
      );
      await endScene(cluster, scene);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(ROUNDS));
  },
});

/** Gives every clock its own offset, and its own rate within the bound. */
function bendClocks(cluster: Cluster): void {
  for (const server of cluster.servers) {
    const rate = 1 + DRIFT_BOUND * (2 * cluster.draw.uniform() - 1);
    cluster.world.bendClock(server, { rate, skewMs: cluster.draw.integer(0, 10_000) });
  }
}

const faults = defineTest<Cluster, FaultPlan>({
  id: 'kv/D/lease-faults',
  title: 'Leases while leaders pause, crash or are partitioned',
  about:
    'All clocks drift within the bound. Leaders crash, are cut off from the other servers, or are ' +
    'paused. A paused leader wakes up thinking that it still holds a lease. No read may be stale.',
  points: 2,
  replacedBy: 'kv/D/lease-worlds',
  servers: 5,
  network: reliable,
  settings: { clients: 4, reads: 'lease', clockDriftBound: DRIFT_BOUND },
  plan: (draw) => drawFaults(draw, 4, 6, 100, 900),
  async run(cluster, plan) {
    bendClocks(cluster);
    await underLoad(cluster, plan, async ({ place, ms }, server) => {
      const others = cluster.servers.filter((other) => other !== server);
      if (place === 0) cluster.crash(server);
      else if (place < 3) cluster.world.pause(server);
      else cluster.cut([server], others);
      await cluster.sleep(ms);
      cluster.restart(server);
      cluster.world.resume(server);
      cluster.network.heal();
    });
  },
});

/** The replaced tests of leases. */
export const leases = { vote, restart, slowAnswers, minority, faults };
