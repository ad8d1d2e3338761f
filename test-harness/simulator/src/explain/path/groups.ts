import type { NodeId } from '@lockstep/api';
import { scopeOf } from '../../trace/message-event.ts';
import type { Rpc } from '../../trace/rpc.ts';
import { messageOf, type Work } from '../../trace/works.ts';

/**
 * Finds the groups of servers that replicate one log. In a sharded store, these are the groups and the controller.
 */
export class Groups {
  readonly #parents = new Map<NodeId, NodeId>();
  readonly #scopes: readonly string[];
  #hasService = false;

  /** @param scopes see `TraceHints.replicationScopes`. */
  constructor(works: readonly Work[], scopes: readonly string[]) {
    this.#scopes = scopes;
    for (const work of works) {
      const message = messageOf(work);
      if (message === undefined) continue;
      if (!this.#scopes.includes(scopeOf(message))) {
        this.#hasService = true;
        continue;
      }
      const [from, to] = [this.#find(message.from), this.#find(message.to)];
      if (from !== to) this.#parents.set(from, to);
    }
  }

  /** Whether there is more than one group. */
  get areSeveral(): boolean {
    return new Set([...this.#parents.keys()].map((node) => this.#find(node))).size > 1;
  }

  /** Reports whether a message only replicates the log under a service. Such messages rarely show anything new. */
  isCopy(message: Rpc | undefined): boolean {
    return this.#hasService && message !== undefined && this.#scopes.includes(scopeOf(message));
  }

  /** Returns the server that represents a node's group, or `undefined` for a client. */
  of(node: NodeId | undefined): NodeId | undefined {
    return node === undefined || !this.#parents.has(node) ? undefined : this.#find(node);
  }

  /**
   * Returns the servers that talked to clients or other groups in these work items. If none did, it returns all
   * nodes.
   */
  actorsIn(works: Iterable<Work>): ReadonlySet<NodeId | undefined> {
    const ends = [...works].map((work) => [work.node, messageOf(work)?.from] as const);
    const outer = ends.filter(([to, from]) => from !== undefined && this.of(to) !== this.of(from));
    const served = outer.flat().filter((node) => this.of(node) !== undefined);
    return new Set(served.length > 0 ? served : ends.flat());
  }

  #find(node: NodeId): NodeId {
    const parent = this.#parents.get(node);
    if (parent === undefined) this.#parents.set(node, node);
    return parent === undefined || parent === node ? node : this.#find(parent);
  }
}
