import type { GroupId, NodeId } from '@lockstep/api';
import { Lcg } from '@lockstep/test-harness/services';
import { ALL_SHARDS } from './keys.ts';
import type { Task } from './cluster.ts';
import type { RecordedAdministrator } from './recorded-administrator.ts';

/** The groups that one administrator manages. Other administrators don't touch them. */
export interface ManagedGroups {
  readonly groups: readonly GroupId[];
  readonly serversOf: (groups: readonly GroupId[]) => Record<string, readonly NodeId[]>;
  /** True if the first group must never leave. */
  readonly isLasting: boolean;
  /** Receives the highest configuration number that the administrator has seen, after each operation. */
  readonly onLatest?: (number: number) => void;
}

/**
 * Changes the configuration until the machine is stopped, pausing up to `restMs` between changes. At the end, all of
 * the administrator's groups join.
 */
export function drawnChanges(managed: ManagedGroups, seed: number, restMs: number): Task {
  return async (machine) => {
    const changes = new Changes(machine.makeAdministrator(), managed, new Lcg(seed));
    await changes.begin();
    while (!machine.isStopping) await changes.next(() => machine.sleep(changes.below(restMs * 10) / 10));
    await changes.end();
  };
}

class Changes {
  readonly #administrator: RecordedAdministrator;
  readonly #managed: ManagedGroups;
  readonly #random: Lcg;
  readonly #joined = new Set<GroupId>();
  /** The highest configuration number that this administrator has seen. */
  #latest = 0;

  constructor(administrator: RecordedAdministrator, managed: ManagedGroups, random: Lcg) {
    this.#administrator = administrator;
    this.#managed = managed;
    this.#random = random;
  }

  below(n: number): number {
    return this.#random.below(n);
  }

  async begin(): Promise<void> {
    if (this.#managed.isLasting) await this.#join(this.#managed.groups.slice(0, 1));
  }

  end(): Promise<void> {
    return this.#join(this.#managed.groups);
  }

  /** Makes one change, or several at once, and pauses. The pause may end before the change does. */
  async next(rest: () => Promise<void>): Promise<void> {
    const changing = this.#change();
    if (this.below(3) > 0) await changing;
    else await Promise.all([changing, this.#query(), this.#query()]);
    await rest();
  }

  async #change(): Promise<void> {
    const { groups, isLasting } = this.#managed;
    const choice = this.below(9);
    if (choice === 0) return this.#query();
    const missing = groups.filter((group) => !this.#joined.has(group));
    if (choice < 3 && missing.length > 0) return this.#join(missing.slice(this.below(missing.length)));
    const leavers = groups.filter((group, place) => this.#joined.has(group) && !(isLasting && place === 0));
    if (choice < 5 && leavers.length > 0) return this.#leave(leavers.slice(this.below(leavers.length)));
    const owners = [...this.#joined];
    const moves = owners.length === 0 ? 0 : 1 + (choice === 5 ? this.below(4) : 0);
    const moving = Array.from({ length: moves }, () =>
      this.#administrator.move(this.below(ALL_SHARDS.length), owners[this.below(owners.length)] ?? 0),
    );
    this.#told(...(await Promise.all(moving)));
  }

  /** Either puts all groups into a single change, or makes a separate, concurrent change for each group. */
  #inChanges(groups: readonly GroupId[]): readonly (readonly GroupId[])[] {
    return this.below(4) === 0 ? groups.map((group) => [group]) : [groups];
  }

  async #join(groups: readonly GroupId[]): Promise<void> {
    const missing = groups.filter((group) => !this.#joined.has(group));
    if (missing.length === 0) return;
    const joining = this.#inChanges(missing).map((some) =>
      this.#administrator.join(this.#managed.serversOf(some)),
    );
    this.#told(...(await Promise.all(joining)));
    for (const group of missing) this.#joined.add(group);
  }

  async #leave(groups: readonly GroupId[]): Promise<void> {
    const leaving = this.#inChanges(groups).map((some) => this.#administrator.leave(some));
    this.#told(...(await Promise.all(leaving)));
    for (const group of groups) this.#joined.delete(group);
  }

  /** Queries the latest configuration, an earlier one, or one that doesn't exist yet. */
  async #query(): Promise<void> {
    const choice = this.below(3);
    const number = choice === 0 ? undefined : choice === 1 ? this.below(this.#latest + 1) : this.#latest + 1;
    this.#told((await this.#administrator.query(number)).number);
  }

  #told(...numbers: readonly number[]): void {
    this.#latest = Math.max(this.#latest, ...numbers);
    this.#managed.onLatest?.(this.#latest);
  }
}
