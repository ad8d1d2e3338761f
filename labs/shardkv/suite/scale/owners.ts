import type { Cluster } from '../../src/cluster.ts';
import { ALL_SHARDS, keyOf } from '../../src/keys.ts';
import type { RecordedAdministrator } from '../../src/recorded-administrator.ts';
import { forEach } from './stage.ts';
import type { Stage } from './stage.ts';

/** An instruction to assign a shard to a group. */
export type Move = readonly [shard: number, group: number];

/** Moves shards for a script, and tracks their owners so that the script doesn't have to query them. */
export class Owners {
  readonly #owners: number[];
  readonly #groups: number;
  #administrator: RecordedAdministrator | undefined;
  #haveMoved = false;

  private constructor(owners: readonly number[], groups: number) {
    this.#owners = [...owners];
    this.#groups = groups;
  }

  /** Makes all groups join. */
  static async ofAllGroups(cluster: Cluster): Promise<Owners> {
    await cluster.join(...cluster.groups.map(({ id }) => id));
    return new Owners((await cluster.configuration()).shards, cluster.groups.length);
  }

  /** True if any shard has been moved since the groups joined. */
  get haveMoved(): boolean {
    return this.#haveMoved;
  }

  of(shard: number): number {
    return this.#owners[shard] ?? 0;
  }

  /** Returns a shard of another group, or the same shard if one group has them all. */
  opposite(shard: number): number {
    return ALL_SHARDS.find((one) => this.of(one) !== this.of(shard)) ?? shard;
  }

  /** Returns the move that assigns a shard to the next group. */
  onward(shard: number): Move {
    return [shard, (this.of(shard) % this.#groups) + 1];
  }

  /**
   * Makes these moves concurrently. The moves may take effect in any order, so don't give a shard more than one
   * destination.
   */
  async move(stage: Stage, moves: readonly Move[]): Promise<void> {
    if (moves.length === 0) return;
    this.#haveMoved = true;
    await stage.run(stage.cluster.administrator(), `${moves.length} moves`, moves.length, async (machine) => {
      const one = (this.#administrator ??= machine.makeAdministrator());
      await forEach(moves, ([shard, group]) => one.move(shard, group));
    });
    for (const [shard, group] of moves) this.#owners[shard] = group;
  }

  /** Moves a shard to the next group, and reads it there. An existing clerk might still ask the old owner. */
  async handOver(stage: Stage, shard: number, meanwhile?: () => Promise<void>): Promise<void> {
    await this.move(stage, [this.onward(shard)]);
    await meanwhile?.();
    await stage.run(
      stage.cluster.client(0),
      `a look at shard ${shard} after its move`,
      1,
      async (machine) => {
        await machine.makeClerk().get(keyOf(shard));
      },
    );
  }
}
