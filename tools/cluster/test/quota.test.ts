import type { Host } from '@lockstep/api';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { OutOfMemory } from '../src/redis/store.ts';
import { Quota } from '../src/size/quota.ts';
import { MIB } from '../src/size/usage.ts';
import type { ServerStatus, StatusRequest } from '../src/status.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

/** A quota on a full group. As on a server, the leader's figure changes only when it's asked to measure. */
class FullGroup {
  requests = 0;
  /** Runs after the leader has measured, and before its reply arrives. */
  afterMeasuring: (() => Promise<unknown>) | undefined;
  #size = 2 * MIB;
  #measured = this.#size;

  readonly #quota = new Quota({
    host: {
      clock: { sleep: () => new Promise(() => undefined) },
      scope: () => ({ peer: () => ({ status: (request?: StatusRequest) => this.#status(request) }) }),
    } as unknown as Host,
    maxBytes: MIB,
    graceMs: () => 0,
    advice: '',
    settle: () => Promise.resolve(['n1']),
    pad: () => Promise.resolve(),
  });

  set(): Promise<string> {
    return this.#quota.admit([{ key: 'k', value: 'v', isDeletion: false }], () => Promise.resolve('OK'));
  }

  deleteAll(): Promise<void> {
    return this.#quota.admit([{ key: 'k', value: '', isDeletion: true }], async () => this.empty());
  }

  /** Deletes everything, as a client of another front end would. */
  empty(): void {
    this.#size = 0;
  }

  async #status(request?: StatusRequest): Promise<ServerStatus> {
    this.requests++;
    if (request?.measure === true) {
      this.#measured = this.#size;
      vi.advanceTimersByTime(10);
      await this.afterMeasuring?.();
    }
    return { term: 1, isLeader: true, isMeasuring: false, usage: { measured: this.#measured, logged: 0 } };
  }
}

test('a full group refuses a run of writes without asking its leader about each one', async () => {
  const group = new FullGroup();
  await expect(group.set()).rejects.toThrow(OutOfMemory);
  const { requests } = group;
  for (let n = 0; n < 100; n++) await expect(group.set()).rejects.toThrow(OutOfMemory);
  expect(group.requests).toBe(requests);
});

test('a deletion ends a refusal at once', async () => {
  const group = new FullGroup();
  await expect(group.set()).rejects.toThrow(OutOfMemory);
  await group.deleteAll();
  expect(await group.set()).toBe('OK');
});

test('a refusal expires, because other front ends delete too', async () => {
  const group = new FullGroup();
  await expect(group.set()).rejects.toThrow(OutOfMemory);
  group.empty();
  vi.advanceTimersByTime(1_000);
  expect(await group.set()).toBe('OK');
});

test("a write gets the room of a deletion that finished during another client's check", async () => {
  const group = new FullGroup();
  let afterDeletion: Promise<string> | undefined;
  group.afterMeasuring = async () => {
    group.afterMeasuring = undefined;
    await group.deleteAll();
    afterDeletion = group.set();
  };
  await expect(group.set()).rejects.toThrow(OutOfMemory);
  expect(await afterDeletion).toBe('OK');
});
