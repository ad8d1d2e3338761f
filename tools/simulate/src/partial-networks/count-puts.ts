import type { Host, KvClerk, KvImplementation, NodeId, RaftFactory, StartRaft } from '@lockstep/api';
import { compose, uniformDelay, type NetworkModel } from '@lockstep/simulator/faults';
import { withTraps } from '../guard.ts';
import { run } from '../run.ts';
import type { Cluster, SimulationOptions } from '../types.ts';
import { reaches, type PartialNetwork } from './networks.ts';

/** How long the client writes after the links have failed, in virtual time. */
export const MEASURED_MS = 20_000;

/** A key/value store, and the log below it. */
export interface Store {
  readonly kv: Pick<KvImplementation, 'server' | 'clerk'>;
  readonly createLog: RaftFactory;
}

/** What a store achieved within {@link MEASURED_MS}. */
export interface PutCount {
  readonly puts: number;
  /** How many times a server became the leader. */
  readonly elections: number;
  /** When that last happened, counted from the failure of the links. It's 0 if the first leader stayed. */
  readonly lastElectionMs: number;
}

/** The servers of one run, as the script and the network see them. */
interface Stage {
  /** The server that was elected last. */
  leader: NodeId | undefined;
  onElection(): void;
  isLost(from: NodeId, to: NodeId): boolean;
}

/** Lets one client put values, one after another, while the network is partly connected. */
export async function countPuts(store: Store, network: PartialNetwork, seed: number): Promise<PutCount> {
  const stage: Stage = { leader: undefined, onElection: () => undefined, isLost: () => false };
  let count: PutCount = { puts: 0, elections: 0, lastElectionMs: 0 };
  await runOnce(
    {
      servers: network.servers,
      clients: 1,
      network: compose(uniformDelay(1, 10), lostLinks(stage)),
      server: (host, servers) => startServer(store, stage, host, servers),
      client: store.kv.clerk,
      script: async (cluster) => {
        await failLinks(cluster as Cluster<unknown, KvClerk>, stage, network);
        count = await write(cluster as Cluster<unknown, KvClerk>, stage);
      },
    },
    String(seed),
  );
  return count;
}

/** A script can only cut a link both ways, so a network model drops the messages instead. */
function lostLinks(stage: Stage): NetworkModel {
  const drop: NetworkModel['request'] = (fate, { from, to }) => {
    if (stage.isLost(from, to)) fate.lost = true;
  };
  return { name: 'lost links', request: drop, reply: drop, unreachable: () => undefined };
}

async function startServer(
  store: Store,
  stage: Stage,
  host: Host,
  servers: readonly NodeId[],
): Promise<void> {
  const peers = servers.filter((id) => id !== host.id);
  const raft: StartRaft = async (apply, options) => {
    const onLeader = (term: number): void => {
      stage.leader = host.id;
      stage.onElection();
      options.onLeader?.(term);
    };
    return store.createLog(host.scope('raft'), peers, apply, { ...options, onLeader });
  };
  await store.kv.server(host, peers, { raft }, { maxLogBytes: 20_000 });
}

/** Waits for a working leader, makes it the network's server 0, and lets the other links fail. */
async function failLinks(
  cluster: Cluster<unknown, KvClerk>,
  stage: Stage,
  network: PartialNetwork,
): Promise<void> {
  const clerk = cluster.client('c1');
  await clerk.put('x', 'a');
  const ids = [
    ...cluster.servers.filter((id) => id === stage.leader),
    ...cluster.servers.filter((id) => id !== stage.leader),
  ];
  if (network.stale !== undefined) {
    const stale = ids[network.stale];
    stage.isLost = (from, to) => from === stage.leader && to === stale;
    await clerk.put('x', 'a');
    await clerk.put('x', 'a');
  }
  const lost = new Set(
    ids.flatMap((from, a) => ids.filter((_, b) => !reaches(network, a, b)).map((to) => `${from} ${to}`)),
  );
  stage.isLost = (from, to) => lost.has(`${from} ${to}`);
  cluster.crash(...ids.filter((_, server) => network.down?.includes(server)));
}

async function write(cluster: Cluster<unknown, KvClerk>, stage: Stage): Promise<PutCount> {
  const fromMs = cluster.now;
  const count = { puts: 0, elections: 0, lastElectionMs: 0 };
  stage.onElection = () => {
    count.elections++;
    count.lastElectionMs = cluster.now - fromMs;
  };
  const writing = cluster.repeat(MEASURED_MS, async () => {
    await cluster.client('c1').put('x', 'b');
    count.puts++;
  });
  await cluster.sleep(MEASURED_MS);
  const measured = { ...count };
  // Let the last put finish, even if the network had no leader.
  stage.isLost = () => false;
  await writing;
  return measured;
}

/** `simulate` would run the seed twice, to check that the code is deterministic. */
async function runOnce(options: SimulationOptions, seed: string): Promise<void> {
  const findings = { warnings: new Map(), unused: new Set<string>(), bindsClocks: false };
  const { verdict } = await withTraps(() =>
    run({ ...options, onEscape: () => undefined, findings }, { seed }),
  );
  if (verdict.status === 'fail') throw new Error(`Seed ${seed} failed: ${verdict.message}`);
}
