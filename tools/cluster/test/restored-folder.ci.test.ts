import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findFreeAddresses } from '../../../libs/host/src/rpc/free-addresses.ts';
import { partFile } from '../src/backup/parts.ts';
import { followCluster, isNewFolder, restoreBackup, type Machines } from '../src/index.ts';
import { Clusters } from './support/clusters.ts';

const clusters = new Clusters();
const SAMPLES = join(import.meta.dirname, 'samples/1.9.0');
const BACKUP = join(SAMPLES, 'kv.backup');

const modeOf = (path: string): number => statSync(clusters.in(path)).mode & 0o7777;

/** All that the `restore` of 1.9.0 put into a folder. The replacement of a lost node gets the same. */
function copyBackupTo(folder: string): void {
  cpSync(BACKUP, partFile(clusters.in(folder), 1));
}

test("a bare majority starts a restored cluster, but two replacements don't take it back to its backup", async () => {
  const [m1, m2, m3] = await findFreeAddresses(3);
  const peers = { m1, m2, m3 } as Machines['peers'];
  const sizeOf = (node: string) => ({ system: 'kv', servers: 3, machines: { node, peers } }) as const;
  for (const node of ['m1', 'm2']) await restoreBackup(BACKUP, clusters.in(node));
  const founders = await Promise.all(['m1', 'm2'].map((node) => clusters.start(node, sizeOf(node))));
  expect(await founders[0]?.redis.get('kept')).toBe('first');
  for (const founder of founders) await founder.stop();
  for (const node of ['m1', 'm2']) expect(readdirSync(clusters.in(node))).not.toContain('new-cluster');

  for (const node of ['m2', 'm3']) copyBackupTo(`new-${node}`);
  const replacements = await Promise.all(
    ['m2', 'm3'].map((node) => clusters.begin(`new-${node}`, sizeOf(node))),
  );
  for (const node of replacements) {
    // The first round may have missed the other replacement.
    await node.until(() => node.steps[2] ?? node.leader);
    expect([node.up.size, node.leader]).toEqual([0, undefined]);
  }
  for (const node of replacements) await node.stop();
});

test('the nodes that 1.9.0 restored and never started form a cluster', async () => {
  const [m1, m2] = await findFreeAddresses(2);
  const peers = { m1, m2 } as Machines['peers'];
  for (const node of Object.keys(peers)) copyBackupTo(`old-${node}`);
  const nodes = await Promise.all(
    Object.keys(peers).map((node) =>
      clusters.start(`old-${node}`, { system: 'kv', servers: 2, machines: { node, peers } }),
    ),
  );
  expect(await nodes[0]?.redis.get('kept')).toBe('first');
  for (const node of nodes) await node.stop();
});

test('an interrupted restore of 1.9.0 is refused, and can be repeated', async () => {
  const data = clusters.in('cut');
  mkdirSync(data);
  writeFileSync(`${partFile(data, 1)}.unfinished`, readFileSync(BACKUP).subarray(0, 100));
  await expect(clusters.start('cut')).rejects.toThrow("didn't finish there");
  await restoreBackup(BACKUP, data);
  expect(await (await clusters.start('cut')).redis.get('kept')).toBe('first');
});

test("a standby that never received data doesn't start an empty store", async () => {
  const at = { host: '127.0.0.1', port: 0 };
  await followCluster({ at, data: clusters.in('unfed'), signal: AbortSignal.abort() });
  await expect(clusters.start('unfed')).rejects.toThrow("didn't finish there");
});

test('a folder counts as new until something is restored or has run there', async () => {
  const data = clusters.in('fresh');
  expect([await isNewFolder(data), existsSync(data)]).toEqual([true, false]);
  mkdirSync(data);
  expect(await isNewFolder(data)).toBe(true);
  await restoreBackup(BACKUP, data);
  expect([await isNewFolder(data), await isNewFolder(join(SAMPLES, 'kv'))]).toEqual([false, false]);
});

test('new and existing folders are private, and a shared one keeps its permissions', async () => {
  await restoreBackup(BACKUP, clusters.in('restored'));
  expect(modeOf('restored')).toBe(0o700);
  for (const [name, before, after] of [
    ['open', 0o755, 0o700],
    ['shared', 0o1777, 0o1777],
  ] as const) {
    mkdirSync(clusters.in(`${name}/n1`), { recursive: true });
    chmodSync(clusters.in(name), before);
    chmodSync(clusters.in(`${name}/n1`), 0o755);
    await (await clusters.start(name)).stop();
    const paths = ['', 'n1', 'n1/disk', 'n1/disk/disk.log'];
    expect(paths.map((path) => modeOf(join(name, path)))).toEqual([after, 0o700, 0o700, 0o600]);
  }
});
