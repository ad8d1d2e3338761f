import type { NodeId } from '@lockstep/api';
import type { Call } from '../picture/parts.ts';
import { rejectInOwnTest } from '../suite/check-log.ts';
import type { NetworkControl } from '../suite/types.ts';
import { broken } from '../suite/words.ts';
import { BaseCluster } from './base-cluster.ts';

/** How long a script waits for a milestone. */
const MILESTONE_MS = 10_000;
const LIVENESS = { kind: 'liveness' } as const;

/** A cluster of equal servers that a script crashes and restarts. */
export abstract class ServerCluster<Driver> extends BaseCluster<Driver> {
  abstract readonly servers: readonly NodeId[];
  /** By group, because each has its own terms. */
  readonly #electedTerms = new Map<unknown, number>();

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

  /**
   * Waits until one of these servers leads, in a later term than at the last call. Returns the same servers, with the
   * leader swapped to the front.
   */
  async elected<Among extends NodeId[]>(...among: Among): Promise<{ [Place in keyof Among]: NodeId }> {
    if (this.milestones === undefined) rejectInOwnTest('this lab has no leaders');
    // This throws for an unknown node.
    for (const node of among) this.world.isUp(node);
    const isNew = ([method, node, term, group]: Call): boolean =>
      method === 'elected' &&
      among.includes(node as NodeId) &&
      (term as number) > (this.#electedTerms.get(group) ?? -1);
    const limit = {
      withinMs: MILESTONE_MS,
      everyMs: 1,
      violation: () => broken('not reached/leader', { waited: MILESTONE_MS, servers: among }, LIVENESS),
    };
    const election = await this.untilMilestone<Call | null>(
      () => this.milestones?.().find(isNew),
      limit,
      null,
    );
    if (election === null) return among as { [Place in keyof Among]: NodeId };
    const [, leader, term, group] = election;
    this.#electedTerms.set(group, term as number);
    const swapped = among.map((node, i) => (i === 0 ? leader : node === leader ? among[0] : node));
    return swapped as { [Place in keyof Among]: NodeId };
  }

  /** True once a write of this value has committed. In a store, only a value like `<a>` counts before its reply. */
  hasCommitted(value: string): boolean {
    if (this.milestones === undefined) rejectInOwnTest('this lab has no commits');
    return this.milestones?.().some(([method, one]) => method === 'committed' && one === value) === true;
  }

  /** Waits for {@link hasCommitted}. */
  async committed(value: string): Promise<void> {
    const limit = {
      withinMs: MILESTONE_MS,
      everyMs: 1,
      violation: () => broken('not reached/commit', { waited: MILESTONE_MS, value }, LIVENESS),
    };
    await this.untilMilestone(() => this.hasCommitted(value), limit, false);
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
