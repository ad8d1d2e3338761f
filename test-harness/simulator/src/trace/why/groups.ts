import type { NodeId } from '@lockstep/api';
import { scopeOf } from '../message-event.ts';
import type { Rpc } from '../rpc.ts';
import { messageOf, type Work } from './works.ts';

/** Which servers replicate one log together: of a sharded store, each group, and the controller. */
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

  /** True if there is more than one, so that it matters which of them is in charge. */
  get areSeveral(): boolean {
    return new Set([...this.#parents.keys()].map((node) => this.#find(node))).size > 1;
  }

  /** True if a message only copies a log that serves something above it: followers then repeat what is known. */
  isCopy(message: Rpc | undefined): boolean {
    return this.#hasService && message !== undefined && this.#scopes.includes(scopeOf(message));
  }

  /** One server that stands for the group of a node; `undefined` for clients. */
  of(node: NodeId | undefined): NodeId | undefined {
    return node === undefined || !this.#parents.has(node) ? undefined : this.#find(node);
  }

  /** The nodes that take part in these works; of servers, those that clients or other groups have talked to, if any. */
  actorsIn(works: Iterable<Work>): ReadonlySet<NodeId | undefined> {
    const ends = [...works].map((work) => [work.node, messageOf(work)?.from] as const);
    const outer = ends.filter(([to, from]) => from !== undefined && this.of(to) !== this.of(from));
    const served = outer.flat().filter((node) => this.of(node) !== undefined);
    return new Set(served.length > 0 ? served : ends.flat());
  }

  /** True if a message of one group has set a work of another one off. */
  isBetween(work: Work): boolean {
    const [from, to] = [this.of(messageOf(work)?.from), this.of(work.node)];
    return from !== undefined && to !== undefined && from !== to;
  }

  #find(node: NodeId): NodeId {
    const parent = this.#parents.get(node);
    if (parent === undefined) this.#parents.set(node, node);
    return parent === undefined || parent === node ? node : this.#find(parent);
  }
}
