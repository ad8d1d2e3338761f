import { isIPv4 } from 'node:net';
import type { NodeId } from '@lockstep/api';
import type { PeerAddress, PortAddress } from '@lockstep/host';
import { FRONT_END, ClusterRefused, type ReplicaGroup } from './messages.ts';

/** A cluster that is spread over several machines, as the command on one of them sees it. */
export interface Machines {
  /** The name of this machine's node. */
  readonly node: string;
  /**
   * All nodes, this one included, and where each listens for the others: at this port and, in a sharded store, at one
   * more for each group.
   */
  readonly peers: Readonly<Record<string, PortAddress>>;
  /** The secret that the nodes alone know. */
  readonly secret?: string;
}

/** The addresses at which the processes of a cluster listen for each other, and which of them run here. */
export interface Layout {
  readonly addresses: Readonly<Record<NodeId, PeerAddress>>;
  readonly isHere: (id: NodeId) => boolean;
  /** The process here that clients connect to. */
  readonly frontEnd: NodeId;
  /** The processes of all machines that clients connect to: they call servers, and are not called. */
  readonly callers: readonly NodeId[];
}

const NODE_NAME = /^[A-Za-z0-9_-]{1,32}$/;
const MAX_PORT = 65_535;

/** The least length of a secret: guesses can be tried on the record of a connection's beginning. */
const MIN_SECRET_CHARACTERS = 16;

/** True if only this machine can connect. */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || (isIPv4(host) && host.startsWith('127.'));
}

/** The names of all nodes, in the same order on all machines, however their users have listed them. */
export function nodesOf({ peers }: Machines): string[] {
  return Object.keys(peers).sort();
}

/** @throws {@link ClusterRefused} when this cannot be, or not safely. */
export function checkMachines({ node, peers, secret }: Machines): void {
  const names = Object.keys(peers);
  const unusable = names.find((name) => !NODE_NAME.test(name));
  if (unusable !== undefined)
    throw new ClusterRefused(
      `"${unusable}" is not a valid node name: use up to 32 letters, digits, - and _.`,
    );
  if (!names.includes(node))
    throw new ClusterRefused(`${node} is not among the peers (${names.join(', ')}): add it to --peers.`);
  if (secret !== undefined && secret.length < MIN_SECRET_CHARACTERS)
    throw new ClusterRefused(
      `The servers' secret has ${secret.length} characters, but needs at least ${MIN_SECRET_CHARACTERS}: ` +
        'generate one with "openssl rand -hex 32".',
    );
  const open = names.find((name) => !isLoopback(peers[name]?.host ?? ''));
  if (secret === undefined && open !== undefined)
    throw new ClusterRefused(
      `Other machines can connect to ${open} at ${peers[open]?.host}, so the servers need a secret: pass ` +
        '--secret-file.',
    );
}

/** Gives each server of a node a port: the node's own, and those that follow. */
export function layOut(
  machines: Machines,
  { groups }: Topology,
  socketOf: (id: NodeId) => PeerAddress,
): Layout {
  const nodes = nodesOf(machines);
  const frontEnd = frontEndOf(machines.node);
  const addresses: Record<NodeId, PeerAddress> = { [frontEnd]: socketOf(frontEnd) };
  const here = new Set([frontEnd]);
  for (const [offset, { servers }] of groups.entries())
    for (const [place, id] of servers.entries()) {
      const node = nodes[place] ?? '';
      addresses[id] = moved(machines.peers[node], offset, node);
      if (node === machines.node) here.add(id);
    }
  return { addresses, isHere: (id) => here.has(id), frontEnd, callers: nodes.map(frontEndOf) };
}

function frontEndOf(node: string): NodeId {
  return `${FRONT_END}.${node}`;
}

function moved(address: PortAddress | undefined, offset: number, node: string): PortAddress {
  if (address === undefined) throw new RangeError(`there is no address for ${node}`);
  const port = address.port + offset;
  if (port > MAX_PORT)
    throw new ClusterRefused(`${node} needs ports ${address.port} to ${port}: choose lower ones.`);
  return { host: address.host, port };
}

/** The system to run, and how large it is. */
export interface Size {
  /** The lab whose system it is; `raft` is any replicated log for itself. */
  readonly system: 'kv' | 'shardkv' | 'dynamo' | 'raft';
  /** Servers of the store or the log; of each group and of the controller, if it is sharded. */
  readonly servers: number;
  /** Groups of the sharded store. */
  readonly groups?: number;
}

/** The servers of a cluster, by what they replicate. */
export interface Topology {
  readonly groups: readonly ReplicaGroup[];
  /** The one among them that says which group has which shards. */
  readonly controller?: ReplicaGroup;
}

/**
 * Names all servers of a cluster: always the same for the same size.
 *
 * @param nodes the machines that it is spread over, if it is: each runs one server of each group.
 */
export function topologyOf({ system, servers, groups = 1 }: Size, nodes?: readonly string[]): Topology {
  const ids = (prefix: string): NodeId[] =>
    nodes === undefined
      ? Array.from({ length: servers }, (_, n) => `${prefix}${n + 1}`)
      : nodes.map((node) => (prefix === 'n' ? node : `${prefix.replace(/-$/, '')}-${node}`));
  if (system !== 'shardkv')
    return { groups: [{ name: system === 'raft' ? 'the log' : 'the store', servers: ids('n') }] };
  const controller = { name: 'the controller', servers: ids('c') };
  const sharded = Array.from({ length: groups }, (_, n) => ({
    name: `group ${n + 1}`,
    number: n + 1,
    servers: ids(`g${n + 1}-`),
  }));
  return { groups: [controller, ...sharded], controller };
}
