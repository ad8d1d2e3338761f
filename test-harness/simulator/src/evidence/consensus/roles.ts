import type { NodeId } from '@lockstep/api';
import type { Role } from '../records.ts';

/** Looks up the term and role that a server had reported by a given time. */
export class Roles {
  /** Only the reports that changed a server's term or role, in order of time. */
  readonly #changes = new Map<NodeId, Role[]>();

  constructor(roles: readonly Role[]) {
    for (const role of roles) {
      const own = this.#changes.get(role.node) ?? [];
      this.#changes.set(role.node, own);
      const last = own.at(-1);
      if (last?.term !== role.term || last.isLeader !== role.isLeader) own.push(role);
    }
  }

  /** The servers that have reported a role. */
  get servers(): NodeId[] {
    return [...this.#changes.keys()].sort();
  }

  /** Returns a server's changes of term or role, oldest first. */
  of(node: NodeId): readonly Role[] {
    return this.#changes.get(node) ?? [];
  }

  /**
   * Returns a server's role after its events at `atMs`. The result includes the time when the server took that role.
   */
  at(node: NodeId, atMs = Infinity): Role | undefined {
    const own = this.of(node);
    let [low, high] = [0, own.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((own[middle]?.atMs ?? 0) <= atMs) low = middle + 1;
      else high = middle;
    }
    return own[low - 1];
  }

  /** Returns a server's role just before its events at `atMs`. */
  before(node: NodeId, atMs: number): Role | undefined {
    // Virtual times are whole microseconds.
    return this.at(node, atMs - 0.0005);
  }
}
