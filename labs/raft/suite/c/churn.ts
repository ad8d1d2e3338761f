import { defineTest } from '@lockstep/test-harness/suite';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { reliable, unreliable } from '../shared/networks.ts';

const CLIENTS = 3;
const STEPS = 20;
const STEP_MS = 700;
/**
 * The longest pause between two commands of a client. The course's clients never pause, but on this fast network they
 * would submit thousands of commands between two faults.
 */
const REST_MAX_MS = 100;
/** A client waits for its command with these growing pauses, and then gives up. */
const CLIENT_PAUSES_MS = [10, 20, 50, 100, 200];

/** The servers that one step disconnects, revives or crashes. */
interface Step {
  readonly disconnect?: number;
  readonly revive?: number;
  readonly crash?: number;
}

function drawSteps(draw: Draw): Step[] {
  const server = (): number => draw.integer(0, 4);
  return Array.from({ length: STEPS }, () => ({
    ...(draw.chance(0.2) ? { disconnect: server() } : {}),
    ...(draw.chance(0.5) ? { revive: server() } : {}),
    ...(draw.chance(0.2) ? { crash: server() } : {}),
  }));
}

async function run(cluster: Cluster, steps: readonly Step[]): Promise<void> {
  let isOver = false;
  let committed = 0;
  const clients = cluster.together(
    Array.from({ length: CLIENTS }, (_, id) => async () => {
      while (!isOver) {
        if (await submit(cluster, id)) committed++;
        await cluster.sleep(cluster.draw.integer(0, REST_MAX_MS));
      }
    }),
  );
  for (const { disconnect, revive, crash } of steps) {
    if (disconnect !== undefined) cluster.disconnect(cluster.at(disconnect));
    if (revive !== undefined) cluster.restart(cluster.at(revive));
    if (crash !== undefined) cluster.crash(cluster.at(crash));
    await cluster.sleep(STEP_MS);
  }
  if (committed > 0) cluster.reached('commands were committed during the churn');

  // Every entry that a client saw applied must be in all five logs. The judges compare them.
  await cluster.sleep(ELECTION_MS);
  cluster.network.use(reliable());
  cluster.restart(...cluster.servers);
  isOver = true;
  await clients;
  await cluster.sleep(ELECTION_MS);
  await cluster.quietInStages();
  await cluster.agree('last', cluster.size, { retry: true });
}

/** Submits one command, and returns true if the client saw it applied. */
async function submit(cluster: Cluster, id: number): Promise<boolean> {
  const accepted = await cluster.startEverywhere(`client ${id}`);
  if (accepted === undefined) {
    await cluster.sleep(79 + id * 17);
    return false;
  }
  for (const pauseMs of CLIENT_PAUSES_MS) {
    const [first] = cluster.appliedBy(accepted.index);
    if (first !== undefined)
      return cluster.world.driver(first)?.appliedAt(accepted.index) === accepted.command;
    await cluster.sleep(pauseMs);
  }
  return false;
}

const about =
  'Three clients keep submitting commands while servers are disconnected, crashed and restarted at ' +
  'random every 700 ms. At the end, all servers come back and commit one more command. Every command ' +
  'that a client saw applied must still be at its index (Raft §5.4; Figure 3, state machine safety).';

export const reliableChurn = defineTest<Cluster, Step[]>({
  id: 'raft/C/reliable-churn',
  title: 'Churn',
  about,
  points: 2,
  general: true,
  servers: 5,
  course: ['TestReliableChurn2C', 'TestReliableChurn3C'],
  network: reliable,
  situations: { 'commands were committed during the churn': { atLeast: 3, of: 5 } },
  plan: drawSteps,
  run,
});

export const unreliableChurn = defineTest<Cluster, Step[]>({
  id: 'raft/C/unreliable-churn',
  title: 'Churn, unreliable',
  about: `${about} The network also drops 10% of requests and replies.`,
  points: 2,
  general: true,
  servers: 5,
  course: ['TestUnreliableChurn2C', 'TestUnreliableChurn3C'],
  network: unreliable,
  situations: { 'commands were committed during the churn': { atLeast: 3, of: 5 } },
  // With a delay, apply returns a promise, and Raft has to wait for it before the next entry.
  settings: { applyMs: 1 },
  plan: drawSteps,
  run,
});
