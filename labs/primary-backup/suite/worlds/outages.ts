import type { NodeId } from '@lockstep/api';
import { compose, slowDirection } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { drawEach } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Cut } from '../../src/storage.ts';
import type { Unreachable } from '../../src/switch.ts';

/** The connections that a server loses for a while. */
interface Loss {
  /** What happens to the messages that it sends to other servers, and to those that it receives. */
  readonly sends?: 'lost' | 'late';
  readonly hears?: 'lost' | 'late';
  readonly storage?: Cut;
  /** How the server is cut off from the clients' switch. */
  readonly clients?: Unreachable;
}

/** Most of these outages break only one connection, because a fully isolated server can do little harm. */
const LOSSES: readonly Loss[] = [
  {},
  { sends: 'lost' },
  { sends: 'lost' },
  { hears: 'lost' },
  { sends: 'late' },
  { storage: 'calls' },
  { storage: 'answers' },
  { clients: 'to send' },
  { clients: 'to send' },
  { clients: 'all' },
  { sends: 'lost', hears: 'lost' },
  { sends: 'lost', storage: 'calls' },
  { sends: 'lost', hears: 'lost', storage: 'calls', clients: 'all' },
];

const OUTAGE = {
  victim: ['live', 'live', 'other'],
  place: [0, 0, 1, 2],
  loses: LOSSES,
  /** The delay of late messages, in ms. */
  lateMs: [20, 70, 900],
} as const;

/** A server loses some of its connections for a while. */
export interface Outage extends Drawn<typeof OUTAGE> {
  readonly lastsMs: number;
}

export function drawOutage(draw: Draw, lastsMs: readonly number[]): Outage {
  return drawEach(draw, { ...OUTAGE, lastsMs });
}

/** Returns the server that an outage would hit right now. */
export function victimOf({ world, live }: Cluster, { victim, place }: Outage): NodeId {
  const others = world.servers.filter((server) => server !== live);
  return victim === 'live' ? live : (others[place % others.length] ?? live);
}

/** Starts an outage on a server. It lasts until the cluster is healed and the network is reset to `links`. */
export function strike(
  cluster: Cluster,
  server: NodeId,
  { loses, lateMs }: Outage,
  links: NetworkModel,
): void {
  const { world, storage, network } = cluster;
  const others = world.servers.filter((other) => other !== server);
  const late: NetworkModel[] = [];
  for (const other of others) {
    if (loses.sends === 'lost') world.network.block(server, other);
    if (loses.hears === 'lost') world.network.block(other, server);
    if (loses.sends === 'late') late.push(slowDirection(server, other, lateMs));
    if (loses.hears === 'late') late.push(slowDirection(other, server, lateMs));
  }
  if (late.length > 0) world.network.use(compose(links, ...late));
  if (loses.storage !== undefined) storage.cut(server, loses.storage);
  if (loses.clients !== undefined) network.cut(server, loses.clients);
}
