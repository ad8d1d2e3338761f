import type { RejectionListener } from './engine.ts';
import type { Incarnation } from './incarnation.ts';
import { boundedViolation, ViolationError } from '../suite/verdict.ts';
import type { ThrownErrorFact } from '../trace/record.ts';
import { describeThrown } from './thrown.ts';
import { ScheduledEvent } from './world.ts';
import type { Failure, World } from './world.ts';

/** How long a rejection may stay unhandled before it counts as a crash, in virtual ms. */
export const UNHANDLED_GRACE_MS = 5_000;

/** A rejection that crashed its node, and its position in the run. */
export interface FatalRejection {
  readonly failure: Failure;
  readonly atUs: number;
  /** The sequence number of the last recorded event, or 0. */
  readonly sequence: number;
  /** The recorded event that caused it. */
  readonly cause: number;
}

/** A rejection that nothing has handled so far. */
interface Uncaught {
  readonly incarnation: Incarnation;
  readonly reason: unknown;
  readonly atMs: number;
  readonly event: number;
  /** True if the grace period has passed, and the node is still up but hasn't handled the rejection. */
  isOverdue: boolean;
}

/** Failed calls and writes. Correct code often handles these a little later. */
const ROUTINE = /^(RpcError|DiskError)\b/;

/**
 * Tracks unhandled rejections. Code that awaits two promises in turn leaves the second unhandled for a while, and
 * that's fine. A rejection that is still unhandled after the grace period crashes the node, as it would crash a
 * process. The crash is reported at the time of the rejection.
 */
export class Rejections implements RejectionListener {
  readonly #open = new Map<Promise<unknown>, Incarnation>();
  /** Only kept when the run should explain its failure. */
  readonly #uncaught = new Map<Promise<unknown>, Uncaught>();
  #world: World | undefined;
  #scriptFailed: ((reason: unknown) => void) | undefined;
  /** The first rejection that wasn't handled in time. */
  crash: FatalRejection | undefined;

  /** @param scriptFailed gets the rejections that belong to no node. */
  watch(world: World, scriptFailed: (reason: unknown) => void): void {
    this.#world = world;
    this.#scriptFailed = scriptFailed;
  }

  /** Whether a running node could still handle a rejection. */
  get areOpen(): boolean {
    return this.crash === undefined && [...this.#open.values()].some(({ alive }) => alive);
  }

  /**
   * The first exception that was still uncaught when the run ended. It may not have failed the run by itself, if its
   * node crashed or the run ended within the grace period. Even so, it's the likely cause of the failure.
   */
  firstUncaught(): ThrownErrorFact | undefined {
    if (this.#world === undefined) return undefined;
    for (const { incarnation, reason, atMs, event, isOverdue } of this.#uncaught.values()) {
      // The lab's own checks throw these on a client's machine. No student could catch one.
      if (ViolationError.violationOf(reason) !== undefined) continue;
      const { text: error } = describeThrown(reason, this.#world.isProxy);
      if (!isOverdue && ROUTINE.test(String(error))) continue;
      const stack = (): string => incarnation.crashOf(reason, 'rejected').stack ?? '';
      return {
        kind: 'threw',
        where: 'uncaught',
        node: incarnation.node.id,
        atMs,
        event,
        method: '',
        error,
        reason: incarnation.implementation.explain?.(reason),
        stack,
      };
    }
    return undefined;
  }

  unhandled(reason: unknown, promise: Promise<unknown>): void {
    const world = this.#world;
    const incarnation = world?.running;
    if (world === undefined || incarnation === undefined) {
      this.#scriptFailed?.(reason);
      return;
    }
    this.#open.set(promise, incarnation);
    const uncaught = { incarnation, reason, atMs: world.nowUs / 1000, event: world.cause, isOverdue: false };
    if (world.facts !== undefined && world.ending === undefined) this.#uncaught.set(promise, uncaught);
    const place = { atUs: world.nowUs, sequence: world.recorder?.sequence ?? 0, cause: world.cause };
    const when = world.sequence === incarnation.bootSequence ? 'rejected at its start' : 'rejected';
    const check = new GraceEnd(() => {
      if (!this.#open.delete(promise) || !incarnation.alive) return;
      uncaught.isOverdue = true;
      this.crash ??= { failure: boundedViolation(incarnation.crashOf(reason, when)), ...place };
      world.fail(this.crash.failure);
    });
    world.schedule(world.nowUs + UNHANDLED_GRACE_MS * 1000, incarnation.node.index, check);
  }

  handled(promise: Promise<unknown>): void {
    this.#open.delete(promise);
    this.#uncaught.delete(promise);
  }
}

class GraceEnd extends ScheduledEvent {
  readonly #check: () => void;

  constructor(check: () => void) {
    super();
    this.#check = check;
  }

  fire(): void {
    this.#check();
  }
}
