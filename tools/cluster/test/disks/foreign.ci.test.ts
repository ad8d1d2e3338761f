import { cpSync, readdirSync, rmSync } from 'node:fs';
import { beforeAll, expect, test, vi } from 'vitest';
import { findFreeAddresses } from '../../../../libs/host/src/rpc/free-addresses.ts';
import { restoreBackup, takeBackup, type Machines } from '../../src/index.ts';
import { Clusters, type Started } from '../support/clusters.ts';
import type { RunningCluster } from '../support/running-cluster.ts';

const THREE = { system: 'kv', servers: 3 } as const;

const clusters = new Clusters();

function copy(from: string, to: string): void {
  rmSync(clusters.in(to), { recursive: true, force: true });
  cpSync(clusters.in(from), clusters.in(to), { recursive: true });
}

async function startAll(data: string): Promise<Started> {
  const started = await clusters.start(data, THREE);
  await started.cluster.until(() => started.cluster.up.size === 3 || undefined);
  return started;
}

/** Makes a copy of the cluster `own`, in which these servers have their folders from another one. */
function mix(data: string, other: string, ...servers: string[]): void {
  copy('own', data);
  for (const id of servers) copy(`${other}/${id}`, `${data}/${id}`);
}

beforeAll(async () => {
  for (const name of ['origin', 'own', 'sibling']) {
    if (name !== 'origin') await restoreBackup(clusters.in('backup'), clusters.in(name));
    const started = await startAll(name);
    await started.redis.set('who', name);
    if (name === 'origin') await takeBackup(started.at, clusters.in('backup'));
    await started.stop();
  }
}, 60_000);

test('a store serves without one folder from another cluster, lists it as down, and keeps it', async () => {
  mix('one', 'sibling', 'n1');
  const started = await clusters.start('one', THREE);
  expect(await started.redis.get('who')).toBe('own');
  expect(await started.redis.info()).toContain('server_n1:role=down');
  await started.stop();
  expect(readdirSync(clusters.in('one/n1'))).toEqual(readdirSync(clusters.in('sibling/n1')));
});

test.each(['sibling', 'origin'])(
  'a store refuses two folders from its %s, and serves once its own are back',
  async (other) => {
    const data = `two-of-${other}`;
    mix(data, other, 'n1', 'n2');
    const cluster = await clusters.begin(data, THREE);
    await expect(cluster.outcome).rejects.toThrow(/n[12] has a folder from another cluster/);
    expect([...cluster.up].filter((id) => id !== 'n3')).toEqual([]);
    for (const id of ['n1', 'n2']) copy(`own/${id}`, `${data}/${id}`);
    const started = await clusters.start(data, THREE);
    expect(await started.redis.get('who')).toBe('own');
    await started.stop();
  },
);

test("a majority from another cluster serves once the store's last own folder is moved away", async () => {
  mix('given-up', 'sibling', 'n1', 'n2');
  rmSync(clusters.in('given-up/n3'), { recursive: true });
  const started = await startAll('given-up');
  await vi.waitFor(async () => expect(await started.redis.get('who')).toBe('sibling'), 10_000);
  await started.stop();
});

test('nodes pause while two have server folders from another cluster, and serve without one', async () => {
  const [n1, n2, n3] = await findFreeAddresses(3);
  const peers = { n1, n2, n3 } as Machines['peers'];
  const start = (node: string): Promise<RunningCluster> =>
    clusters.begin(`node-${node}`, { ...THREE, machines: { node, peers } });
  const founders = await Promise.all(Object.keys(peers).map(start));
  await Promise.all(founders.map((node) => node.ready()));
  await Promise.all(founders.map((node) => node.stop()));
  copy('node-n2/n2', 'own-n2');
  for (const id of ['n1', 'n2']) copy(`origin/${id}`, `node-${id}/${id}`);

  const [first, second, third] = await Promise.all([start('n1'), start('n2'), start('n3')]);
  await Promise.all([first.reaches('n1 paused'), second.reaches('n2 paused'), third.reaches('n3 paused')]);
  await second.stop();
  expect([...first.up, ...second.up]).toEqual([]);

  copy('own-n2', 'node-n2/n2');
  const mended = await start('n2');
  await third.reaches('n3 forked');
  const redis = clusters.connect((await mended.ready()).port);
  expect(await redis.get('who')).toBeNull();
  expect(await redis.info()).toContain('server_n1:role=down');
});
