import type { KvClerk } from '@lockstep/api';
import type { ClientMachine, Task } from '../clients/client-machine.ts';

/*
 * Under a random load, a conditional write almost always has an outdated version, so it never competes with anything.
 * Here each ordered pair of operations meets on one key on purpose, and both know the current version.
 */

/** The situation that {@link overlapPairs} reports. */
export const PAIRS_OVERLAPPED =
  'each pair of operations met on one key, and each conditional write won a meeting';

/** What two operations compete for: a key at its current version. Transactions also use the `other` key. */
export interface Contest {
  readonly key: string;
  readonly other: string;
  readonly version: number;
}

/** One operation of a store's contract. */
export interface Contender<Clerk> {
  readonly name: string;
  /** How many moments during this operation to try, besides its start. */
  readonly moments: number;
  /** Resolves with `false` if its condition wasn't met. */
  perform(clerk: Clerk, contest: Contest): Promise<boolean>;
}

/** Returns the four operations on a single key. */
export function singleOperations(token: () => string): Contender<KvClerk>[] {
  const always = (operation: Promise<unknown>): Promise<boolean> => operation.then(() => true);
  return [
    { name: 'get', moments: 1, perform: (clerk, { key }) => always(clerk.get(key)) },
    { name: 'put', moments: 1, perform: (clerk, { key }) => always(clerk.put(key, token())) },
    { name: 'append', moments: 1, perform: (clerk, { key }) => always(clerk.append(key, token())) },
    {
      name: 'putIf',
      moments: 2,
      perform: async (clerk, { key, version }) => (await clerk.putIf(key, token(), version)) !== undefined,
    },
  ];
}

/** How a lab runs {@link overlapPairs}. */
export interface PairsOptions<Machine, Clerk> {
  readonly contenders: readonly Contender<Clerk>[];
  /** Returns different keys for each contender. It's called once for each round. */
  keys(): readonly Omit<Contest, 'version'>[];
  /** Returns a random number in [0, 1). */
  uniform(): number;
  /** Runs a task on the client machine, with a time limit. */
  run(what: string, task: Task<Machine>): Promise<void>;
}

/**
 * Starts each operation while each other one is in progress, and returns whether that led to {@link PAIRS_OVERLAPPED}.
 * In one round, the same first operation meets all second ones, each on its own key. The judges check the results.
 */
export async function overlapPairs<
  Clerk extends KvClerk,
  Machine extends ClientMachine & { makeClerk(): Clerk },
>(options: PairsOptions<Machine, Clerk>): Promise<boolean> {
  const { contenders } = options;
  const met = new Set<string>();
  const winners = new Set<Contender<Clerk>>();
  let clerks: readonly [Clerk, Clerk] | undefined;
  /** Returns how long the first operation takes. */
  const round = async (first: Contender<Clerk>, afterMs: number): Promise<number> => {
    const keys = options.keys();
    const durations: number[] = [];
    await options.run(
      `each operation, ${Math.round(afterMs)} ms after ${first.name} has begun`,
      async (machine) => {
        clerks ??= [machine.makeClerk(), machine.makeClerk()];
        const [one, another] = clerks;
        const meet = async (
          second: Contender<Clerk>,
          { key, other }: Omit<Contest, 'version'>,
        ): Promise<void> => {
          // Both clerks find the leader here, which would otherwise upset the timing.
          const [{ version }] = await Promise.all([one.get(key), another.get(key)]);
          const perform = async (contender: Contender<Clerk>, clerk: Clerk): Promise<number> => {
            if (await contender.perform(clerk, { key, other, version })) winners.add(contender);
            return machine.now;
          };
          const startMs = machine.now;
          const [endMs] = await Promise.all([
            perform(first, one),
            machine.sleep(afterMs).then(() => perform(second, another)),
          ]);
          if (startMs + afterMs < endMs) met.add(`${first.name} ${second.name}`);
          durations.push(endMs - startMs);
          await Promise.all([...new Set([key, other])].map((written) => one.get(written)));
        };
        await Promise.all(contenders.flatMap((second, i) => (keys[i] ? meet(second, keys[i]) : [])));
      },
    );
    return Math.min(...durations);
  };
  for (const first of contenders) {
    const durationMs = await round(first, 0);
    for (let moment = 0; moment < first.moments; moment++)
      await round(first, (durationMs * (moment + options.uniform())) / first.moments);
  }
  return met.size === contenders.length * contenders.length && winners.size === contenders.length;
}
