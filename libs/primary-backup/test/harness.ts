import type { Client, Host } from '@lockstep/api';
import type { AppendArgs, AppendReply, ReplicaRpc } from '../src/messages.ts';

/** Runs all pending callbacks. */
export async function settle(): Promise<void> {
  for (let i = 0; i < 20; i++) await Promise.resolve();
}

/** A clock with timers that the test advances by hand. */
export class ManualClock {
  #nowMs = 0;
  #timers: { readonly atMs: number; readonly act: () => void }[] = [];

  now = (): number => this.#nowMs;

  after = (ms: number, act: () => void): { cancel(): void } => {
    const timer = { atMs: this.#nowMs + ms, act };
    this.#timers.push(timer);
    return { cancel: () => void (this.#timers = this.#timers.filter((other) => other !== timer)) };
  };

  sleep = (ms: number): Promise<void> => new Promise((resolve) => void this.after(ms, resolve));

  /** Advances time, firing timers in order. */
  async pass(ms: number): Promise<void> {
    const end = this.#nowMs + ms;
    for (;;) {
      await settle();
      const next = this.#timers.filter(({ atMs }) => atMs <= end).sort((a, b) => a.atMs - b.atMs)[0];
      if (next === undefined) break;
      this.#timers = this.#timers.filter((other) => other !== next);
      this.#nowMs = next.atMs;
      next.act();
    }
    this.#nowMs = end;
  }
}

/** A minimal host for the parts under test. */
export function hostWith(clock: ManualClock): Pick<Host, 'clock'> {
  return { clock };
}

/** A fake backup that records incoming messages and replies when the test tells it to. */
export class OtherEnd {
  readonly messages: AppendArgs[] = [];
  #waiting: { resolve: (reply: AppendReply) => void; reject: (error: Error) => void }[] = [];

  readonly client: Client<ReplicaRpc> = {
    append: (args) => {
      this.messages.push(args);
      return new Promise((resolve, reject) => void this.#waiting.push({ resolve, reject }));
    },
    isFree: () => Promise.resolve(false),
    copy: () => Promise.resolve(false),
  };

  /** Replies to the oldest pending message. */
  async answer(reply: Partial<AppendReply>): Promise<void> {
    this.#waiting.shift()?.resolve({ follows: true, received: 0, replayed: 0, ...reply });
    await settle();
  }

  /** Drops the oldest pending message. */
  async lose(): Promise<void> {
    this.#waiting.shift()?.reject(new Error('unavailable'));
    await settle();
  }
}
