import { OutcomeUnknown } from '@lockstep/api';
import type { KvClerk } from '@lockstep/api';
import type { Client } from '../../src/client.ts';
import { LONG_HOLD_MS } from './locks.ts';

const NAME = 'l';

type Write<Result> = () => Promise<Result>;

/** Returns a new clerk that passes each of its writes to `intercept`. */
function intercepted(client: Client, intercept: <Result>(write: Write<Result>) => Promise<Result>): KvClerk {
  const clerk = client.makeClerk();
  return {
    get: (key) => clerk.get(key),
    put: (key, value) => intercept(() => clerk.put(key, value)),
    append: (key, value) => intercept(() => clerk.append(key, value)),
    putIf: (key, value, version) => intercept(() => clerk.putIf(key, value, version)),
  };
}

/** Holds back one write, whose caller gets `OutcomeUnknown`. */
class LateWrite {
  #isArmed = false;
  #held: Write<unknown> | undefined;
  readonly #client: Client;

  constructor(client: Client) {
    this.#client = client;
  }

  holdNext(): void {
    this.#isArmed = true;
  }

  async pass<Result>(write: Write<Result>): Promise<Result> {
    if (!this.#isArmed) return write();
    this.#isArmed = false;
    this.#held = write;
    this.#client.doubted(NAME);
    throw new OutcomeUnknown('nobody knows what became of this write');
  }

  /** Lets the held write take effect, if there is one. */
  async land(): Promise<void> {
    const held = this.#held;
    this.#held = undefined;
    await held?.();
  }
}

/** The first write of `acquire` takes effect just before the next one, so no read in between has seen it. */
export async function acquireLate(client: Client): Promise<void> {
  const late = new LateWrite(client);
  const clerk = intercepted(client, async (write) => {
    await late.land();
    return late.pass(write);
  });
  const lock = client.makeLock(clerk, NAME);
  late.holdNext();
  await lock.acquire();
  await lock.release();
}

/** The first write of `release` takes effect while the next holder has the lock. */
export async function releaseLate(client: Client): Promise<void> {
  const late = new LateWrite(client);
  const clerk = intercepted(client, (write) => late.pass(write));
  const first = client.makeLock(clerk, NAME);
  const second = client.makeLock(client.makeClerk(), NAME);
  await first.acquire();
  late.holdNext();
  await first.release();
  await second.acquire();
  await late.land();

  const waiting = first.acquire();
  await client.sleep(LONG_HOLD_MS);
  await second.release();
  await waiting;
  await first.release();
}
