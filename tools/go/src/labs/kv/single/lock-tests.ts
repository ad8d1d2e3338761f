/* The tests of the lock. A judge checks that it never has two holders. */
import { Locks, type Lock } from './locks.ts';
import type { Loss, Script, Stage } from './run.ts';

const NAME = 'l';
const HOLD_MS = 10;
/** Long enough for a rival to retry a few times, and too short for a lease to expire. */
const LONG_HOLD_MS = 300;

/** Two clerks use a lock one after the other. From 2026, each holds two locks at once. */
export const lockBasic: Script = async ({ clients }) => {
  const locks = new Locks(clients);
  for (const one of [await locks.make(NAME), await locks.make(NAME)]) {
    const other = clients.run.year.hasNamedLocks ? await locks.make('m', one.clerk) : undefined;
    await one.acquire();
    await other?.acquire();
    await one.release();
    await one.acquire();
    await other?.release();
    await one.release();
  }
};

/** Ten clerks compete for one lock. From 2026, each first holds it together with another. */
export const lockContention: Script = async ({ clients, random }) => {
  const locks = new Locks(clients);
  const compete = async (clerk: number): Promise<void> => {
    await clients.sleep(clerk / 100);
    const lock = await locks.make(NAME, clerk);
    if (clients.run.year.hasNamedLocks) {
      const both = [lock, await locks.make('m', clerk)];
      for (const method of ['acquire', 'release'] as const) for (const one of both) await one[method]();
    }
    for (let turn = 0; turn < 3; turn++) {
      await lock.acquire();
      await clients.sleep(HOLD_MS);
      await lock.release();
      await clients.sleep(random.below(HOLD_MS));
    }
  };
  await Promise.all((await clients.clerks(10)).map(compete));
};

/** The same on an unreliable network. */
export const lockUnreliable: Script = async (stage) => {
  await stage.loseMessages();
  await lockContention(stage);
};

/** Loses the request or the reply of a lock's Put, first without a rival and then with one. */
export const lockInDoubt: Script = async (stage) => {
  const { clients } = stage;
  const locks = new Locks(clients);
  const [own, rival] = [await locks.make(NAME), await locks.make(NAME)];
  const losses: readonly Loss[] = [{ of: 'request' }, { of: 'reply' }];
  for (const loss of losses.toReversed()) {
    for (const method of ['acquire', 'release'] as const) {
      locks.aroundNextPut(own, (put) => clients.losing(loss, put));
      await own[method]();
    }
    await hold(stage, rival, rival.acquire());
  }
  let rivalsTurn: Promise<void> | undefined;
  // Not every design lets the rival in at this point, so the test doesn't insist.
  const letRivalIn = (): Promise<void> => {
    const acquired = rival.acquire();
    rivalsTurn = hold(stage, rival, acquired);
    return Promise.race([acquired, clients.sleep(LONG_HOLD_MS)]);
  };
  for (const loss of losses) {
    // This Put returns ErrMaybe, but has had no effect.
    locks.aroundNextPut(own, (put) => letRivalIn().then(() => clients.losing(loss, put)));
    await own.acquire();
    const earlier = rivalsTurn;
    // This one has freed the lock, and the rival has it before Release goes on.
    locks.aroundNextPut(own, (put) =>
      clients
        .losing(loss, put)
        .then(() => earlier)
        .then(letRivalIn),
    );
    await own.release();
    await hold(stage, own, own.acquire());
    await rivalsTurn;
  }
};

async function hold({ clients }: Stage, lock: Lock, acquired: Promise<void>): Promise<void> {
  await acquired;
  await clients.sleep(LONG_HOLD_MS);
  await lock.release();
}
