import type { Cluster } from '@lockstep/lab-kv/cluster';
import { labrpc } from '@lockstep/test-harness/faults';
import type { Capability } from '../../rules.ts';
import { persistedStateOf } from '../../run/judging.ts';
import { broken } from '../../run/words.ts';
import { describeCall, MAYBE } from './clerks.ts';
import { checkSizes, TRIM_MS } from './limits.ts';
import type { StoreRun } from './run.ts';

/** Enough for Raft's state to exceed every year's limit. */
const PUTS = 200;

/**
 * From 2025, a clerk of MIT's begins with a Put, for which it must find the leader. Without faults, each Put that takes
 * effect must return OK. A second Put of that version gives the judge `rejections` something to check.
 */
export async function checkFirstPuts(cluster: Cluster, run: StoreRun): Promise<void> {
  const terms = (): string => cluster.servers.map((node) => cluster.below(node)?.status.term).join();
  const before = terms();
  await cluster.run(cluster.client(0), 'puts without faults', async (machine) => {
    for (const _ of [1, 2]) await machine.makeClerk().putIf('first', cluster.token(), 0);
  });
  const put = run.puts.find(({ key }) => key === 'first');
  if (put?.error === MAYBE && terms() === before)
    cluster.world.fail(broken('contract/needless ErrMaybe', { operation: describeCall(put) }));
}

/** Fails unless the store has this ability on a reliable network. The judges check the answers. */
export async function checkBasics(cluster: Cluster, run: StoreRun, needs: Capability): Promise<void> {
  const { world, servers } = cluster;
  const write = (count: number): Promise<void> =>
    cluster.run(cluster.client(0), 'puts without faults', async (machine) => {
      const clerk = machine.makeClerk();
      await clerk.get('basics');
      for (let i = 0; i < count; i++) await clerk.put('basics', cluster.token());
    });
  cluster.network.use(labrpc());
  await cluster.waitForLeader();
  await write(1);
  if (needs === 'snapshot' && world.settings['maxLogBytes'] !== undefined && !run.hasCompacted) {
    await write(PUTS);
    const node = await cluster.waitForLeader();
    await world.until(() => persistedStateOf(run, node).snapshot !== '', {
      withinMs: TRIM_MS,
      violation: () => broken('snapshot kept/never', { node }, { kind: 'budget' }),
    });
    await checkSizes(cluster, run);
  }
  cluster.crash(...servers);
  cluster.restart(...servers);
  await write(1);
}
