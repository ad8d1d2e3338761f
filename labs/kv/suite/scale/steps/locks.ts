import { OutcomeUnknown } from '@lockstep/api';
import type { KvClerk } from '@lockstep/api';
import { compose, labrpc, slowLinks } from '@lockstep/test-harness/faults';
import type { Client } from '../../../src/client.ts';
import type { Locker } from '../../../src/locker.ts';
import { STORE_SCOPE } from '../../../src/scopes.ts';
import { POLLS_PER_SECOND, SEQUENCE_MS } from '../../shared/limits.ts';
import { inParallel, QUIET_MS } from '../stage.ts';
import type { Faults, Stage, Step } from '../stage.ts';

/** Returns a lock name, which may be empty or long, or have unusual characters. */
function nameOf(stage: Stage, { variation }: Faults): string {
  const prefix = ['', '', 'lock: ', 'locks/', '鎖.*', 'l'.repeat(300)][variation] ?? '';
  return variation === 0 ? '' : prefix + stage.freshKey();
}

/** Runs tasks on both machines. Each task calls `acquired` when it gets a lock, and these calls must keep coming. */
async function takeTurns(
  stage: Stage,
  what: string,
  task: (machine: Client, place: number, acquired: () => void) => Promise<void>,
): Promise<void> {
  let turns = 0;
  const begun = [];
  for (const [place, client] of [stage.one, stage.two].entries())
    begun.push(
      await stage.cluster.begin(client, what, (machine) => task(machine, place, () => void turns++)),
    );
  await stage.finish(begun, what, SEQUENCE_MS, () => turns);
}

async function hold(machine: Client, lock: Locker, ms: number, acquired: () => void): Promise<void> {
  await lock.acquire();
  acquired();
  await machine.sleep(ms);
  await lock.release();
}

/** The waiting client gets a slow link. Otherwise it would poll so often that the simulation would take too long. */
const SLOW_LINK_MS = 150;
/** How long the waiting client polls before all machines are paused for the rest of the wait. */
const POLLING_MS = 10_000;

/** One client holds a lock for a long time. Another waits, and must get the lock soon after its release. */
export const longHold: Step = async (stage, ms, faults) => {
  const { cluster, one, two } = stage;
  const name = nameOf(stage, faults);
  let held: Locker | undefined;
  await takeTurns(stage, 'a lock', async (machine, place) => {
    if (place > 0) return;
    held = machine.makeLock(stage.clerk(machine), name);
    await held.acquire();
  });
  const waiting = await cluster.begin(two, 'a lock', (machine) =>
    hold(machine, machine.makeLock(stage.clerk(machine), name), 0, () => {}),
  );
  const before = cluster.world.counters(two, STORE_SCOPE).calls;
  await cluster.sleep(QUIET_MS);
  const calls = ((cluster.world.counters(two, STORE_SCOPE).calls - before) * 1000) / QUIET_MS;
  cluster.world.bound('calls per second while waiting for a lock', calls, {
    atMost: POLLS_PER_SECOND,
    of: 'calls',
  });
  cluster.network.use(compose(labrpc(), slowLinks([two], SLOW_LINK_MS)));
  // In half of the runs the client polls the whole time, because a lock may count attempts instead of reading a
  // clock.
  const pausedMs = faults.variation % 2 === 0 ? 0 : Math.max(0, ms - POLLING_MS);
  await stage.pauseAll(pausedMs);
  await cluster.sleep(ms - pausedMs);
  await stage.crash(faults);
  stage.repair();
  const releasing = await cluster.begin(one, 'a release', async () => held?.release());
  await stage.recover([releasing, waiting], `a lock that was held for ${ms} ms`);
};

/** Acquires the same lock once with each of many handles. The handles share two clerks. */
export const manyContenders: Step = (stage, count, faults) => {
  const name = nameOf(stage, faults);
  return takeTurns(stage, `${count} clients that want one lock`, (machine, place, acquired) =>
    inParallel(Math.floor((count + place) / 2), count, () =>
      hold(machine, machine.makeLock(stage.clerk(machine), name), 0.5, acquired),
    ),
  );
};

/** One client holds many locks at once. Then another client acquires them all. */
export const manyLocks: Step = async (stage, count, faults) => {
  const name = nameOf(stage, faults);
  const names = Array.from({ length: count }, (_, i) => (i === 0 ? name : `${name}-${i}`));
  for (const turn of [0, 1]) {
    await takeTurns(stage, `${count} locks`, async (machine, place, acquired) => {
      if (place !== turn) return;
      const locks = names.map((one) => machine.makeLock(stage.clerk(machine), one));
      await Promise.all(locks.map((lock) => lock.acquire().then(acquired)));
      await Promise.all(locks.map((lock) => lock.release().then(acquired)));
    });
  }
};

/** A clerk whose writes have unknown outcomes on demand. The test decides when they take effect. */
class Doubts {
  readonly clerk: KvClerk;
  /** How many of the next writes have an unknown outcome. */
  left = 0;
  /** Whether those writes take effect at once, or in {@link flush}. */
  isPrompt = false;
  readonly #late: (() => Promise<unknown>)[] = [];

  constructor(clerk: KvClerk, progressed: () => void, onDoubt: () => void) {
    const doubt = async <T>(write: () => Promise<T>): Promise<T> => {
      if (this.left === 0) return write();
      this.left--;
      progressed();
      if (this.isPrompt) await write();
      else this.#late.push(write);
      onDoubt();
      throw new OutcomeUnknown('nobody knows what became of this write');
    };
    this.clerk = {
      get: (key) => clerk.get(key),
      put: (key, value) => doubt(() => clerk.put(key, value)),
      append: (key, value) => doubt(() => clerk.append(key, value)),
      putIf: (key, value, version) => doubt(() => clerk.putIf(key, value, version)),
    };
  }

  /** The postponed writes never take effect. */
  drop(): void {
    this.#late.length = 0;
  }

  /** Executes the oldest and the newest of the postponed writes. The others never take effect. */
  async flush(): Promise<void> {
    const writes = this.#late.splice(0);
    for (const write of new Set([writes[0], writes.at(-1)])) await write?.();
  }
}

/** Makes two clients compete for the lock `turns` times, with `streak` writes in a row whose outcome is unknown. */
async function compete(stage: Stage, name: string, turns: number, streak: number): Promise<void> {
  const holdMs = turns > 20 ? 0.3 : 30;
  await takeTurns(stage, `${turns} turns with a lock`, async (machine, place, acquired) => {
    const doubts = new Doubts(stage.clerk(machine), acquired, () => machine.doubted(name));
    const lock = machine.makeLock(doubts.clerk, name);
    // The second client takes the lock only a few times, spread over the first client's run.
    for (let turn = 0; turn < (place === 0 ? turns : Math.min(turns, 12)); turn++) {
      const count = place === 0 && turn === 0 ? streak : 1;
      doubts.isPrompt = turn % 3 === 1;
      doubts.left = turn % 2 === 0 ? count : 0;
      await lock.acquire();
      acquired();
      await doubts.flush();
      await machine.sleep(holdMs);
      doubts.left = turn % 4 < 2 ? count : 0;
      await lock.release();
      // Drop the postponed writes. Otherwise one of them could release the lock, which would hide a `release` that
      // gave up too early.
      if (count > 1) doubts.drop();
      await machine.sleep(place === 0 ? holdMs : (holdMs * turns) / 3);
      await doubts.flush();
    }
  });
}

/** One handle acquires a lock many times, in competition with another. Some writes have unknown outcomes. */
export const manyTurns: Step = (stage, count, faults) => compete(stage, nameOf(stage, faults), count, 1);

/** Many writes in a row have an unknown outcome, first in `acquire` and then in `release`. */
export const manyDoubts: Step = (stage, count, faults) => compete(stage, nameOf(stage, faults), 2, count);
