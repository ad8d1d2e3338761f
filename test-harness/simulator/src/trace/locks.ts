/* What the record of a run says about the locks of code that has its own scheduler. */
import type { BlockedGoroutine, Line, Stamp } from './record.ts';
import type { SourcePlace } from './source-lines.ts';

/** A call that takes a lock. A program reports its places, and the record has them as a {@link Line} each. */
export interface LockUse<Place = SourcePlace> {
  /** The goroutine's id, which is unique in one boot of its node. */
  readonly goroutine: number;
  readonly since: Stamp;
  /** The line and its callers, innermost first. */
  readonly stack: readonly Place[];
}

/** A goroutine has taken a lock, and nobody has released it since. */
export interface LockHolder<Place = SourcePlace> extends LockUse<Place> {
  /** This writer is still waiting for the readers to leave, but it already keeps all others out. */
  readonly isQueued: boolean;
  /** Where the goroutine is blocked, or that it has left the student's code. */
  readonly now:
    | { readonly on: BlockedGoroutine['on'] | 'call' | undefined; readonly stack: readonly Place[] }
    | 'returned';
}

/** A goroutine is waiting for a lock. Only readers can be several holders. */
export interface LockWait<Place = SourcePlace> extends LockUse<Place> {
  readonly holders: readonly LockHolder<Place>[];
}

/** How one boot of a node tells a recorded run about its locks. */
export interface LockReporter {
  now(): Stamp;
  /** The run calls `waits` when it ends. */
  provide(waits: () => readonly LockWait[]): void;
}

/** The waits for locks in a node's latest boot. */
export interface NodeLocks {
  readonly node: Stamp['node'];
  /** A Go program runs on after a crash if the test calls `Kill`. */
  readonly isUp: boolean;
  readonly waits: readonly LockWait<Line>[];
}
