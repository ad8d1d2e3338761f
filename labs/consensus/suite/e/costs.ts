import type { Cluster } from '@lockstep/lab-raft/cluster';
import { CATCH_UP_CALLS, COMMAND_MS, LEADER_MS } from '@lockstep/lab-raft/limits';
import { commandRejected } from '@lockstep/lab-raft/timeouts';
import { say } from '@lockstep/lab-raft/words';
import { defineTest } from '@lockstep/test-harness/suite';
import { COMMAND_CALLS, FAILOVER_CALLS, RETURN_BYTES } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const COMMANDS = 50;
const MISSED = 100;
const POLL_MS = 0.1;

/** Measures the three things that every algorithm has to do. `lockstep compare` prints the results. */
export const costs = defineTest<Cluster>({
  id: 'costs',
  title: "The cost of a command, a failover and a follower's catch-up",
  about:
    'Three servers commit fifty commands, one at a time. Then the leader crashes, and a new one commits ' +
    'a command. Finally, a follower restarts after missing a hundred commands. The limits on calls, ' +
    'bytes and time are generous; `lockstep compare` prints the figures for several algorithms side by ' +
    'side.',
  points: 1.5,
  servers: 3,
  network: reliable,
  situations: { 'a leader was replaced, and a follower caught up': 'always' },
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    await aCommand(cluster);
    await aNewLeader(cluster);
    await anAbsence(cluster);
    cluster.reached('a leader was replaced, and a follower caught up');
  },
});

async function aCommand(cluster: Cluster): Promise<void> {
  const { world } = cluster;
  const leader = await cluster.checkOneLeader();
  const [calls, from] = [cluster.calls, world.now];
  for (let i = 0; i < COMMANDS; i++) await commit(cluster, leader, `${i}`);
  world.bound('calls per command', rounded((cluster.calls - calls) / COMMANDS), {
    atMost: COMMAND_CALLS,
    of: 'calls',
  });
  world.bound('ms per command', rounded((world.now - from) / COMMANDS), { atMost: COMMAND_MS });
}

async function aNewLeader(cluster: Cluster): Promise<void> {
  const { world } = cluster;
  const old = await cluster.checkOneLeader();
  const [calls, from] = [cluster.calls, world.now];
  cluster.crash(old);
  const leader = await world.until(() => cluster.claimants()[0], {
    withinMs: LEADER_MS,
    everyMs: POLL_MS,
    violation: () => cluster.liveness('leader election', 'another leader', from),
  });
  world.bound('calls to elect a new leader', cluster.calls - calls, { atMost: FAILOVER_CALLS, of: 'calls' });
  world.bound('ms until a new leader takes over', rounded(world.now - from), { atMost: LEADER_MS });
  await commit(cluster, leader, 'with a new leader');
  world.bound('ms until a new leader commits', rounded(world.now - from), { atMost: LEADER_MS });
  cluster.restart(old);
  await cluster.agree('with all', cluster.size, { retry: true });
}

async function anAbsence(cluster: Cluster): Promise<void> {
  const { world } = cluster;
  const leader = await cluster.checkOneLeader();
  const follower = cluster.after(leader, 1);
  cluster.crash(follower);
  for (let i = 0; i < MISSED; i++) await cluster.start(leader, `missed ${i}`);
  const last = await cluster.agree('last missed', cluster.size - 1, { retry: true });
  const before = world.counters();
  const from = world.now;
  cluster.restart(follower);
  await cluster.untilApplied(follower, last, { withinMs: LEADER_MS, everyMs: POLL_MS });
  const after = world.counters();
  world.bound('calls to catch up after a restart', after.calls - before.calls, {
    atMost: CATCH_UP_CALLS,
    of: 'calls',
  });
  world.bound('bytes to catch up after a restart', after.bytes - before.bytes, {
    atMost: RETURN_BYTES,
    of: 'bytes',
  });
  world.bound('ms to catch up after a restart', rounded(world.now - from), { atMost: LEADER_MS });
}

async function commit(cluster: Cluster, leader: string, operation: string): Promise<void> {
  const started = await cluster.start(leader, operation);
  if (started === undefined)
    return cluster.world.fail(commandRejected(cluster, leader, say('rejected without a fault', {})));
  await cluster.untilApplied(leader, started.index, { withinMs: LEADER_MS, everyMs: POLL_MS });
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}
