import type { NodeId } from '@lockstep/api';
import { compose, slowDirection } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { drawEach } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import type { Cut } from '../src/storage.ts';
import type { Unreachable } from '../src/switch.ts';

/** What a server is without for a while. */
interface Loss {
  /** What becomes of its messages to other servers, and of theirs to it. */
  readonly sends?: 'lost' | 'late';
  readonly hears?: 'lost' | 'late';
  readonly storage?: Cut;
  /** What it cannot do at the clients' switch. */
  readonly clients?: Unreachable;
}

/** One thing at a time, for the most part: a server that loses all of them does nothing that could be wrong. */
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

const BLOW = {
  victim: ['live', 'live', 'other'],
  place: [0, 0, 1, 2],
  loses: LOSSES,
  /** How late messages are that are late, in ms. */
  lateMs: [20, 70, 900],
} as const;

/** A server is without something for a while. */
export interface Blow extends Drawn<typeof BLOW> {
  readonly lastsMs: number;
}

export function drawBlow(draw: Draw, lastsMs: readonly number[]): Blow {
  return drawEach(draw, { ...BLOW, lastsMs });
}

/** The server that a blow hits at the moment. */
export function victimOf({ world, live }: Cluster, { victim, place }: Blow): NodeId {
  const others = world.servers.filter((server) => server !== live);
  return victim === 'live' ? live : (others[place % others.length] ?? live);
}

/** Has a server lose what the blow says, until all is healed and the links are `links` again. */
export function strike(cluster: Cluster, server: NodeId, { loses, lateMs }: Blow, links: NetworkModel): void {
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
