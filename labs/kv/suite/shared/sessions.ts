import type { Task } from '../../src/client.ts';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { ignoreUnknownOutcome } from '../../src/load.ts';
import { ELECTION_MS } from './choices.ts';
import { SETTLE_MS } from './limits.ts';

/**
 * Makes a client append while its replies are blocked, runs `meanwhile`, and then lets the client's retries through.
 */
export async function unheard(
  cluster: Cluster,
  round: number,
  meanwhile: () => Promise<void>,
): Promise<StartedTask> {
  const deaf = cluster.client(0);
  await cluster.run(deaf, 'an append that is heard', async (machine) => {
    const clerk = machine.makeClerk();
    await clerk.append('k2', cluster.token());
    kept.set(machine, clerk);
  });
  const started = await cluster.begin(deaf, 'appends that are not heard', async (machine) => {
    const clerk = kept.get(machine) ?? machine.makeClerk();
    const append = async (turn: number): Promise<unknown> => {
      // A clerk may send the appends of one turn together. So after the first round, they start one by one.
      if (round > 0) await machine.sleep(turn);
      return ignoreUnknownOutcome(() => clerk.append(`k${2 * round}`, cluster.token()));
    };
    await Promise.all([0, 1, 2].map(append));
  });
  for (const server of cluster.servers) cluster.network.block(server, deaf);
  await cluster.sleep(ELECTION_MS);
  await meanwhile();
  cluster.network.heal();
  await cluster.ended([started], SETTLE_MS, 'the client was connected again');
  return started;
}

/** The clerk that an earlier task created on each machine. */
export const kept = new WeakMap<object, { append(key: string, value: string): Promise<number> }>();

/** Makes enough puts for one or two snapshots, with a new clerk. */
export function fill(cluster: Cluster): Task {
  return async (machine) => {
    const clerk = machine.makeClerk();
    for (let i = 0; i < 25; i++) await clerk.put('k1', cluster.token());
  };
}
