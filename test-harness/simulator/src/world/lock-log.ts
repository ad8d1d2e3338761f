import type { NodeId } from '@lockstep/api';
import type { LockHolder, LockReporter, LockUse, LockWait, NodeLocks } from '../trace/locks.ts';
import type { Line } from '../trace/record.ts';
import type { Incarnation } from './incarnation.ts';
import type { World } from './world.ts';

/** Asks the nodes who waits for their locks, and who holds them. It never affects the run. */
export class LockLog {
  readonly #world: World;
  readonly #boots = new Map<NodeId, { incarnation: Incarnation; waits: () => readonly LockWait[] }>();

  constructor(world: World) {
    this.#world = world;
  }

  /** See `RunRecord.locks`. */
  get all(): NodeLocks[] {
    return [...this.#boots].map(([node, { incarnation, waits }]) => ({
      node,
      isUp: incarnation.alive,
      waits: waits().map((wait) => ({
        ...this.#withLines(wait),
        holders: wait.holders.map((holder) => this.#holder(holder)),
      })),
    }));
  }

  /** See `BootContext.locks`. */
  reporterOf(incarnation: Incarnation): LockReporter {
    const node = incarnation.node.id;
    return {
      now: () => ({ node, atMs: this.#world.nowUs / 1000, event: this.#world.cause }),
      provide: (waits) => void this.#boots.set(node, { incarnation, waits }),
    };
  }

  #holder(holder: LockHolder): LockHolder<Line> {
    const { now } = holder;
    return { ...this.#withLines(holder), now: now === 'returned' ? now : this.#withLines(now) };
  }

  #withLines<T extends Pick<LockUse, 'stack'>>(use: T): Omit<T, 'stack'> & { stack: readonly Line[] } {
    return { ...use, stack: this.#world.recorder?.lines?.linesAt(use.stack) ?? [] };
  }
}
