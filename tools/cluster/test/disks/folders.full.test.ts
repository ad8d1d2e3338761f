import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync, truncateSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findFreeAddresses } from '../../../../libs/host/src/rpc/free-addresses.ts';
import { referenceCode, type Machines } from '../../src/index.ts';
import { Clusters } from '../support/clusters.ts';
import { flipBit } from '../support/damage.ts';
import { RunningCluster } from '../support/running-cluster.ts';

const clusters = new Clusters();
const THREE = { system: 'kv', servers: 3 } as const;
const VALUE = 'x'.repeat(100_000);

const named = (folder: string, start: string): string[] =>
  readdirSync(clusters.in(folder)).filter((name) => name.startsWith(start));

/** Leaves a stopped store, in which each server has a file for a large value. */
async function prepare(data: string): Promise<void> {
  const { redis, stop } = await clusters.start(data, THREE);
  await redis.set('x', VALUE);
  for (const id of ['n1', 'n2', 'n3'])
    await expect.poll(() => named(`${data}/${id}/disk`, 'values-')).not.toEqual([]);
  await stop();
}

test.each([
  ['n2', 'disk.log', 'rejoined'],
  ['n2', 'values-0', 'rejoined'],
  ['front-end', 'disk.log', 'set-aside'],
])('%s sets its disk aside if %s is damaged', async (id, file, step) => {
  const data = `${id}-${file}`;
  await prepare(data);
  const damaged = flipBit(clusters.in(`${data}/${id}/disk/${file}`));
  const { cluster, redis, stop } = await clusters.start(data, THREE);
  await cluster.reaches(`${id} ${step}`);
  expect(await redis.get('x')).toBe(VALUE);
  const [aside] = named(`${data}/${id}`, 'damaged-');
  expect(damaged.equals(readFileSync(clusters.in(`${data}/${id}/${aside}/${file}`)))).toBe(true);
  await stop();
});

test.each(['damaged', 'lost'])('a damaged disk stays in place if a second one is %s', async (data) => {
  await prepare(data);
  flipBit(clusters.in(`${data}/n1/disk/disk.log`));
  if (data === 'lost') rmSync(clusters.in('lost/n2'), { recursive: true });
  else flipBit(clusters.in('damaged/n2/disk/disk.log'));
  const cluster = await clusters.begin(data, THREE);
  expect(await Promise.race([cluster.outcome, cluster.reaches('n1 set-aside')])).toMatchObject({
    end: 'failed',
    ending: { output: expect.stringContaining('is corrupt') },
  });
  expect(named(`${data}/n1`, 'damaged-')).toEqual([]);
});

test("a store that has lost most disks doesn't start empty, even without its list of disks", async () => {
  await prepare('gone');
  rmSync(clusters.in('gone/n1'), { recursive: true });
  for (const file of ['n2/disk/disk.log', 'disks-made']) {
    rmSync(clusters.in(`gone/${file}`));
    await expect(clusters.start('gone', THREE)).rejects.toThrow('The disks of n1, n2 are gone');
  }
});

test("nodes that have lost all disks, but not their folders, don't start empty", async () => {
  const [m1, m2, m3] = await findFreeAddresses(3);
  const peers = { m1, m2, m3 } as Machines['peers'];
  const start = (): Promise<RunningCluster[]> =>
    Promise.all(
      Object.keys(peers).map((node) => clusters.begin(node, { ...THREE, machines: { node, peers } })),
    );
  const first = await start();
  for (const node of first) await node.ready();
  for (const node of first) await node.stop();
  for (const node of Object.keys(peers)) rmSync(clusters.in(`${node}/${node}`), { recursive: true });
  const second = await start();
  for (const node of second)
    expect(
      await node.until(() => node.leader ?? node.steps.find((step) => step.endsWith('majority'))),
    ).toMatch('majority');
  for (const node of second) await node.stop();
});

test.each([true, false])(
  "a server that can't start is retried while the others serve (embedded: %s)",
  async (isEmbedded) => {
    const data = `retried-${isEmbedded}`;
    await prepare(data);
    const log = clusters.in(`${data}/n3/disk/disk.log`);
    renameSync(log, `${log}.away`);
    mkdirSync(log);
    const { cluster, redis, stop } = await clusters.start(data, { ...THREE, isEmbedded });
    await cluster.until(() => cluster.deaths[2]);
    expect(await redis.incr('n')).toBe(1);
    rmSync(log, { recursive: true });
    renameSync(`${log}.away`, log);
    await cluster.until(() => cluster.up.has('n3') || undefined);
    expect(cluster.steps).toEqual([]);
    await stop();
  },
);

test("code that can't start on any of three servers ends the cluster with its error", async () => {
  const js = 'var __lockstepExports = { default: () => { throw new Error("not written yet") } };';
  const raft = { source: 'work/raft', bundle: { name: 'raft', hash: '', js, map: '{}' } };
  const cluster = new RunningCluster(clusters.in('broken'), { ...(await referenceCode('kv')), raft });
  expect(await cluster.outcome).toMatchObject({
    ending: { output: expect.stringContaining('not written yet') },
  });
});

test('a truncated disk counts as damaged', async () => {
  await prepare('short');
  truncateSync(clusters.in('short/n2/disk/disk.log'), 100);
  const { cluster, stop } = await clusters.start('short', THREE);
  await cluster.reaches('n2 rejoined');
  expect(named('short/n2', 'damaged-')).toHaveLength(1);
  await stop();
});

test('a server whose volume is gone stops no other, and rejoins on an empty one', async () => {
  await prepare('unmounted');
  rmSync(clusters.in('unmounted/n1'), { recursive: true });
  symlinkSync(clusters.in('volume'), clusters.in('unmounted/n1'));
  const { cluster, redis, stop } = await clusters.start('unmounted', THREE);
  expect(await redis.get('x')).toBe(VALUE);
  mkdirSync(clusters.in('volume'));
  await cluster.reaches('n1 rejoined');
  await stop();
});
