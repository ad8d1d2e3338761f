import type { NodeId } from '@lockstep/api';
import type { NetworkControl } from '../suite/types.ts';
import { BaseCluster } from './base-cluster.ts';

/** A cluster of equal servers that a script crashes and restarts. */
export abstract class ServerCluster<Driver> extends BaseCluster<Driver> {
  abstract readonly servers: readonly NodeId[];

  get network(): NetworkControl {
    return this.world.network;
  }

  /** Returns the server at a position, wrapping around. */
  at(position: number): NodeId {
    return nodeAt(this.servers, position, 'server');
  }

  /** Crashes machines at the same instant, unless they're already down. */
  override crash(...nodes: readonly NodeId[]): void {
    for (const node of nodes) super.crash(node);
  }

  /** Restarts the machines that are down. */
  override restart(...nodes: readonly NodeId[]): void {
    for (const node of nodes) super.restart(node);
  }

  protected override get peers(): readonly NodeId[] {
    return this.servers;
  }
}

/**
 * Returns the node at a position, wrapping around.
 *
 * @param role names the nodes in the error for an empty list.
 */
export function nodeAt(nodes: readonly NodeId[], position: number, role: string): NodeId {
  const node = nodes[position % nodes.length];
  if (node === undefined) throw new RangeError(`there is no ${role} ${position}`);
  return node;
}
