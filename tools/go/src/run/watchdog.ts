import type { Timer } from '@lockstep/api';
import type { BootContext } from '@lockstep/test-harness/suite';
import type { Exhausted } from './crash.ts';
import { raiseDoubt } from './doubts.ts';
import { endRun, persistedStateOf, withStack, type GoFailed, type GoRun } from './judging.ts';
import { CALL } from './server.ts';
import { broken, say } from './words.ts';

type Context = Pick<BootContext<GoFailed>, 'host' | 'observe' | 'worldMs'>;

/** This is longer than two calls to unreachable servers can take. */
export const DEADLOCK_MS = 15_000;
/** A busy node may handle a timer this much too late. */
const ON_TIME_MS = 1;

/** Watches one boot of the node's program in `run.servers`. It ends the run if that crashes or deadlocks. */
export class Watchdog {
  readonly #context: Context;
  readonly #run: GoRun;
  #poll: number | undefined;
  #deadlock: Timer | undefined;
  #lastSize = 0;
  #lastSnapshot = '';

  constructor(context: Context, run: GoRun) {
    this.#context = context;
    this.#run = run;
  }

  crashed(error: string, frames: readonly string[], exhausted?: Exhausted): void {
    const kind = exhausted === 'memory' ? 'budget' : 'crash';
    const violation = broken('no crash/exit', { node: this.#context.host.id, error }, { kind });
    void endRun(this.#run, this.#context, withStack(violation, frames));
  }

  /** @param blockedPoll the number of the call of `GetState` that is blocked, if any. */
  stepped(blockedPoll: number | undefined): void {
    const { id } = this.#context.host;
    const { state, snapshot } = persistedStateOf(this.#run, id);
    if (state.length < this.#lastSize && snapshot !== '' && snapshot !== this.#lastSnapshot)
      this.#run.hasCompacted = true;
    this.#lastSize = state.length;
    this.#lastSnapshot = snapshot;
    if (blockedPoll === undefined) this.#run.blocked.delete(id);
    else this.#run.blocked.set(id, blockedPoll);
    // One call may return and the next one block in the same step. Each has its own deadline.
    if (blockedPoll === this.#poll) return;
    this.#poll = blockedPoll;
    this.#deadlock?.cancel();
    this.#deadlock = blockedPoll === undefined ? undefined : this.expect('no deadlock/GetState');
  }

  /** Reports a deadlock unless the timer is cancelled in time. */
  expect(id: 'no deadlock/GetState' | 'no deadlock/Start'): Timer {
    const { id: node, clock } = this.#context.host;
    const sinceMs = clock.now();
    const lead = { kind: 'stall', sinceMs: this.#context.worldMs?.() ?? sinceMs, waiting: [node] };
    let timer = clock.after(DEADLOCK_MS, () => {
      // A test has fired the timer early, moved the clock or paused the node, so the program didn't get its time.
      if (Math.abs(clock.now() - sinceMs - DEADLOCK_MS) > ON_TIME_MS) {
        timer = this.expect(id);
        return;
      }
      // MIT's tester would go on waiting, and a goroutine that holds the lock over a series of calls may yet finish.
      const quietMs = clock.now() - (this.#run.servers.get(node)?.latestRaftCallMs ?? -Infinity);
      if (quietMs <= CALL.timeoutMs) raiseDoubt(() => say('still calling', {}));
      const violation = broken(id, { node, seconds: DEADLOCK_MS / 1000 }, { kind: 'liveness', lead });
      void endRun(
        this.#run,
        this.#context,
        withStack(violation, this.#run.servers.get(node)?.blocked() ?? []),
      );
    });
    return { cancel: () => timer.cancel() };
  }
}
