import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { AT_ONCE } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { ClerkCache } from '../../src/tasks.ts';
import { BACKLOG_MS, DELETION_MS, GROWTH_BYTES, TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { PATIENT_MS } from '../shared/settings.ts';

const GROUPS = [1, 2];
/** Enough that even short records exceed the limit together. */
const TRANSACTIONS = 50;

/** Tests that a new leader resumes the last phase of a transaction, for which no client waits. */
export const interruptedCleanup = defineTest<Cluster>({
  id: 'shardkv/E/interrupted-cleanup',
  title: 'Transactions leave nothing behind after a restart',
  about:
    'Both groups restart whenever a transaction has returned, so its last messages may be lost. ' +
    'The new leaders must finish that work by themselves, and delete its records.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { groups: GROUPS.length, groupSize: 1, maxLogBytes: AT_ONCE },
  timeLimitMs: PATIENT_MS,
  async run(cluster) {
    cluster.pollEvery(0.5);
    await cluster.join(...GROUPS);
    const keys: string[] = [];
    for (const group of GROUPS) keys.push(keyOf(cluster.draw.pick(await shardsOf(cluster, group))));
    const [writes, clerks] = [keys.map((key) => ({ key, value: '' })), new ClerkCache()];
    const task: Task = async (machine) => void (await clerks.of(machine).transact([], writes));
    const transact = (): Promise<void> =>
      cluster.run(cluster.client(0), 'transactions', task, TRANSACTIONS_MS);
    await transact();
    await transact();
    await cluster.sleep(DELETION_MS);
    const before = cluster.groupBytes();

    const servers = GROUPS.flatMap((group) => cluster.group(group).servers);
    for (let i = 0; i < TRANSACTIONS; i++) {
      await transact();
      cluster.crash(...servers);
      cluster.restart(...servers);
    }
    const growth = (): number => cluster.groupBytes() - before;
    for (let ms = 0; ms < BACKLOG_MS && growth() > GROWTH_BYTES; ms += DELETION_MS)
      await cluster.sleep(DELETION_MS);
    cluster.world.bound('bytes left by finished requests', growth(), { atMost: GROWTH_BYTES, of: 'disk' });
  },
});
