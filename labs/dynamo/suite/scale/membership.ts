import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import { among } from './stage.ts';
import type { Stage } from './stage.ts';
import type { Plan } from './plan.ts';
import type { Workload } from './workload.ts';

/** The administrator of a run. It updates `Cluster.servers` to list the members that clients may use. */
export class Membership {
  readonly #cluster: Cluster;
  readonly #isFixed: boolean;
  /** The servers that have never been members. */
  readonly #spare: NodeId[];
  /** The new members that may not know yet that they have joined. */
  #joining: readonly NodeId[] = [];
  /** The members, in the order of the latest change. */
  #listed: readonly NodeId[];
  /** The number of the next change. */
  #change: number;

  constructor(cluster: Cluster, { options, firstChange, changesMembers }: Plan) {
    const { members = cluster.servers } = options;
    this.#cluster = cluster;
    this.#isFixed = !changesMembers;
    this.#spare = cluster.servers.filter((server) => !members.includes(server));
    this.#listed = members;
    this.#change = firstChange;
    cluster.servers = cluster.servers.filter((server) => members.includes(server));
  }

  /** Announces the initial members again as the first change, so that the next change's number has more digits. */
  async confirm(): Promise<void> {
    if (!this.#isFixed && this.#change > 1) await this.#announce(this.#cluster.at(0), this.#listed);
  }

  /**
   * Adds servers during a fault, if the step asks for it. The members that are away must learn of it later.
   * @param areDown if true, the new members crash before the change is announced.
   */
  async grow(stage: Stage, present: readonly NodeId[], areDown = false): Promise<void> {
    const { change, moving, busy } = stage.step;
    if (this.#isFixed || change !== 'join' || this.#spare.length === 0) return;
    this.#joining = this.#spare.splice(0, moving);
    if (areDown) this.#cluster.crash(...this.#joining);
    await this.#announce(among(present, busy), [...this.#joining, ...this.#cluster.servers]);
  }

  /** Lets clients use the new members. Call this before waiting for convergence. */
  admit(): void {
    this.#cluster.servers = [...this.#cluster.servers, ...this.#joining];
    this.#joining = [];
  }

  /**
   * Removes or replaces servers if the step asks for it, and shuts them down after the deadline for their handoff.
   * Until that deadline, they must be able to reach all other servers. So there are no faults meanwhile, and links and
   * disks are fast.
   */
  async shrink(stage: Stage, workload: Workload): Promise<void> {
    const cluster = this.#cluster;
    const { change, moving, busy, faults, isQuiet } = stage.step;
    if (this.#isFixed || stage.extraMs > 0 || change === 'none' || change === 'join') return;
    const before = cluster.servers;
    const joining = change === 'replace' ? this.#spare.splice(0, moving) : [];
    // Keep enough members for later faults, unless the step moves as many servers as possible.
    const least = moving < before.length ? Math.max(stage.quorum + 1, 3) : stage.quorum;
    const count = Math.max(0, Math.min(moving, before.length, before.length + joining.length - least));
    const leaving = Array.from({ length: count }, (_, i) => among(before, faults[0].first + i));
    const staying = before.filter((server) => !leaving.includes(server));
    if (count + joining.length === 0) return;
    const [listed, older] = [this.#listed, this.#change - 1];
    await this.#announce(among(before, busy), [...staying, ...joining]);
    // An older change arrives late at another server, and must be ignored.
    if (older > 0) await cluster.setMembers(among(before, busy + 1), listed, older);
    if (!isQuiet && staying.length > 0) await workload.request(among(staying, busy), 0);
    await stage.converge(staying);
    for (const server of leaving) cluster.retire(server);
    cluster.servers = [...staying, ...joining];
    // The older change arrives again, at a server that already knows the newer one.
    if (older > 0) await cluster.setMembers(cluster.at(busy), listed, older);
    await stage.converge();
  }

  #announce(server: NodeId, members: readonly NodeId[]): Promise<void> {
    this.#listed = members;
    return this.#cluster.world.uncut(() => this.#cluster.setMembers(server, members, this.#change++));
  }
}
