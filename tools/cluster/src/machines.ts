import { msg } from '@lockstep/sentences';
import { isIPv4 } from 'node:net';
import type { NodeId } from '@lockstep/api';
import type { PeerAddress, PortAddress } from '@lockstep/host';
import { FRONT_END, ClusterRefused, type ReplicaGroup } from './messages.ts';

/** A multi-machine cluster, as one of its nodes sees it. */
export interface Machines {
  /** The name of this machine's node. */
  readonly node: string;
  /**
   * All nodes, including this one, with the addresses that they listen on. A sharded store uses one more port for
   * each group.
   */
  readonly peers: Readonly<Record<string, PortAddress>>;
  /** The nodes' shared secret. */
  readonly secret?: string;
}

/** The addresses of a cluster's processes, and which of them run on this machine. */
export interface Layout {
  readonly addresses: Readonly<Record<NodeId, PeerAddress>>;
  readonly isHere: (id: NodeId) => boolean;
  /** This machine's front end. */
  readonly frontEnd: NodeId;
  /** The front ends of all machines. They call the servers, but nobody calls them. */
  readonly callers: readonly NodeId[];
}

const NODE_NAME = /^[A-Za-z0-9_-]{1,32}$/;
const MAX_PORT = 65_535;

/** A short secret could be guessed offline from a recorded handshake. */
const MIN_SECRET_CHARACTERS = 16;

/** True if only this machine can connect. */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || (isIPv4(host) && host.startsWith('127.'));
}

/** The names of all nodes, sorted so that every machine gets the same order. */
export function nodesOf({ peers }: Machines): string[] {
  return Object.keys(peers).sort();
}

/** @throws {@link ClusterRefused} if the configuration is invalid or unsafe. */
export function checkMachines({ node, peers, secret }: Machines): void {
  const names = Object.keys(peers);
  const unusable = names.find((name) => !NODE_NAME.test(name));
  if (unusable !== undefined)
    throw new ClusterRefused(
      msg`"${unusable}" is not a valid node name: use up to 32 letters, digits, - and _.`,
    );
  if (!names.includes(node))
    throw new ClusterRefused(msg`${node} is not among the peers (${names.join(', ')}): add it to --peers.`);
  if (secret !== undefined && secret.length < MIN_SECRET_CHARACTERS)
    throw new ClusterRefused(
      msg`The servers' secret has ${secret.length} characters, but needs at least ${MIN_SECRET_CHARACTERS}:
        generate one with "openssl rand -hex 32".`,
    );
  const open = names.find((name) => !isLoopback(peers[name]?.host ?? ''));
  if (secret === undefined && open !== undefined)
    throw new ClusterRefused(
      msg`Other machines can connect to ${open} at ${peers[open]?.host ?? ''}, so the servers need a secret: pass
        --secret-file.`,
    );
}

/** Assigns consecutive ports to the servers of each node, starting with the node's own. */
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
    throw new ClusterRefused(msg`${node} needs ports ${address.port} to ${port}: choose lower ones.`);
  return { host: address.host, port };
}

/** The system to run, and how large it is. */
export interface Size {
  /** The id of the lab. `raft` stands for any bare log. */
  readonly system: 'kv' | 'shardkv' | 'dynamo' | 'raft';
  /** The number of servers. In a sharded store, this applies to the controller and to each group. */
  readonly servers: number;
  /** Groups of the sharded store. */
  readonly groups?: number;
}

/** The servers of a cluster, by replica group. */
export interface Topology {
  readonly groups: readonly ReplicaGroup[];
  /** The group that assigns the shards. */
  readonly controller?: ReplicaGroup;
}

/**
 * Names all servers of a cluster. The same size always gives the same names.
 *
 * @param nodes the machines of a multi-machine cluster. Each runs one server of each group.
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
