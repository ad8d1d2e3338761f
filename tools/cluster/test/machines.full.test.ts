import { cpSync, rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findFreeAddresses } from '../../../libs/host/src/rpc/free-addresses.ts';
import { restoreBackup, takeBackup } from '../src/index.ts';
import type { Machines } from '../src/index.ts';
import { Clusters } from './support/clusters.ts';
import type { RunningCluster } from './support/running-cluster.ts';

const clusters = new Clusters();

test('a node rejoins with its disk or an empty one, but never with an outdated one', async () => {
  const [m1, m2, m3] = await findFreeAddresses(3);
  const peers = { m1, m2, m3 } as Machines['peers'];
  const start = (node: string, folder = node): Promise<RunningCluster> =>
    clusters.begin(folder, { system: 'kv', servers: 3, machines: { node, peers } });
  const others = await Promise.all(['m1', 'm2'].map((node) => start(node)));
  const first = await start('m3');
  await Promise.all([...others, first].map((cluster) => cluster.ready()));
  await first.stop();
  const second = await start('m3');
  await second.ready();
  await second.stop();
  cpSync(clusters.in('m3'), clusters.in('old'), { recursive: true });
  rmSync(clusters.in('m3'), { recursive: true });
  const third = await start('m3');
  await third.reaches('m3 rejoined');
  await third.stop();
  await expect((await start('m3', 'old')).outcome).rejects.toThrow('knows another disk of m3');

  // Two nodes start from a backup, and the third keeps its old data.
  const { port } = await (others[0] ?? first).ready();
  const backup = clusters.in('m.backup');
  await takeBackup({ host: '127.0.0.1', port }, backup);
  await Promise.all(others.map((cluster) => cluster.stop()));
  for (const node of ['m1', 'm2']) await restoreBackup(backup, clusters.in(`${node}-restored`));
  const old = await start('m3', 'old');
  const restored = await Promise.all(['m1', 'm2'].map((node) => start(node, `${node}-restored`)));
  await Promise.all(restored.map((cluster) => cluster.ready()));
  expect(old.leader).toBeUndefined();
  await old.stop();

  const empty = await start('m3', 'empty');
  await empty.reaches('m3 answer');
  await empty.stop();
  for (const folder of ['m3-restored', 'm3-replaced']) {
    await restoreBackup(backup, clusters.in(folder));
    const node = await start('m3', folder);
    await node.ready();
    expect(node.steps.includes('m3 rejoined')).toBe(folder === 'm3-replaced');
    await node.stop();
  }
});
