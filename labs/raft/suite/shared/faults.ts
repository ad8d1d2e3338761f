import type { NodeId } from '@lockstep/api';
import { promptDisk } from '@lockstep/test-harness/faults';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { waitShortly } from '../../src/wait-shortly.ts';
import { reliable } from './networks.ts';

/** Blocks every link to and from a server. Unlike `disconnect`, this lets a test unblock links one by one. */
export function isolate(cluster: Cluster, node: NodeId): void {
  for (const other of cluster.servers) {
    if (other === node) continue;
    cluster.network.block(node, other);
    cluster.network.block(other, node);
  }
}

/** Ends all faults: resets clocks and disks, heals the network, and restarts every server. */
export function recover(cluster: Cluster): void {
  const { world, network } = cluster;
  for (const node of cluster.servers) {
    world.bendClock(node, { rate: 1 });
    world.useDisk(node, promptDisk());
  }
  network.heal();
  network.use(reliable());
  cluster.restart(...cluster.servers);
}

/** Clock rates for a server that should start an election soon, and for servers that should not. */
export const [HASTY, PATIENT] = [5, 0.1];

/** Restarts servers with a new clock rate. The restart is needed because running timers keep their deadlines. */
export function reboot(cluster: Cluster, rate: number, ...nodes: NodeId[]): void {
  cluster.crash(...nodes);
  for (const node of nodes) cluster.world.bendClock(node, { rate });
  cluster.restart(...nodes);
}

/** Waits for a server to become leader, and returns whether it did. The others must be too slow or unable to win. */
export function awaitLead(cluster: Cluster, node: NodeId): Promise<boolean> {
  return waitShortly(cluster, () => cluster.claimants().includes(node), 2 * ELECTION_MS);
}
