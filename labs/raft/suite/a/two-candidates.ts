import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { ServiceSettings } from '../../src/service.ts';
import { waitShortly } from '../../src/wait-shortly.ts';
import { MAX_TIMEOUT_MS, SLOWEST_TIMEOUT_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Enough for a few round trips and writes, but not for a timeout. */
const VOTING_MS = 100;
const SITUATION = 'two candidates asked for support at the same time';

export const twoCandidates = defineTest<Cluster>({
  id: 'raft/A/two-candidates',
  title: 'Two candidates ask in the same term',
  about:
    "Two servers become candidates before either gets the other's request. Each server has one vote, and " +
    'a candidate has used its own, so only one of them can win. The loser must follow the winner (Raft ' +
    '§5.2).',
  points: 0.25,
  servers: 3,
  network: reliable,
  situations: { [SITUATION]: 'always' },
  avoidable: true,
  async run(cluster) {
    await crossRequests(cluster);
    await askAfterTheWin(cluster);
    await cluster.checkOneLeader();
  },
});

/** A request that hasn't been delivered yet. */
interface Held {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly deliver: () => void;
}

/** In the first election, each candidate gets its rival's request while it waits for votes. */
async function crossRequests(cluster: Cluster): Promise<void> {
  for (const { deliver } of await holdCandidates(cluster)) deliver();
  const reached = new Set<NodeId>();
  cluster.world.watch(({ type, from = '', node }) => {
    if (type === 'request' && cluster.claimants().includes(from)) reached.add(node);
  });
  await cluster.sleep(VOTING_MS);
  cluster.world.watch(undefined);
  const [winner] = cluster.claimants();
  const { isRaft = true } = cluster.world.settings as ServiceSettings;
  if (winner === undefined || !isRaft) return;
  const term = cluster.termOf(winner);
  // Until the first heartbeat arrives, a server may rightly start another term.
  if (reached.size < cluster.size - 1) return;
  if (cluster.servers.some((node) => cluster.termOf(node) !== term)) return;
  await cluster.sleep(SLOWEST_TIMEOUT_MS);
  cluster.checkTermLasts(term);
}

/** The second candidate hears nothing from the first, and its requests arrive when the first has won. */
async function askAfterTheWin(cluster: Cluster): Promise<void> {
  const held = await holdCandidates(cluster, await cluster.checkOneLeader());
  const [first, second] = new Set(held.map(({ from }) => from));
  cluster.world.watch((arrival) => {
    if (arrival.type === 'request' && arrival.node === second) arrival.hold();
  });
  for (const candidate of [first, second]) {
    for (const { from, to, deliver } of held) if (from === candidate && to !== second) deliver();
    await cluster.sleep(VOTING_MS);
  }
  cluster.world.watch(undefined);
}

/** Drops the leader's heartbeats, and holds back requests of later terms until two servers have sent some. */
async function holdCandidates(cluster: Cluster, leader?: NodeId): Promise<Held[]> {
  const { world } = cluster;
  const term = leader === undefined ? 0 : cluster.termOf(leader);
  const held: Held[] = [];
  world.watch((arrival) => {
    const { type, from, node: to } = arrival;
    if (type !== 'request' || from === undefined) return;
    if (cluster.termOf(from) > term) held.push({ from, to, deliver: arrival.hold() });
    else if (from === leader) arrival.hold();
  });
  const hasRival = (): boolean => held.some(({ from }) => from !== held[0]?.from);
  if (await waitShortly(cluster, hasRival, MAX_TIMEOUT_MS)) cluster.reached(SITUATION);
  // The rival's other request may still be on its way.
  await cluster.sleep(1);
  world.watch(undefined);
  return held;
}
