import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readParts } from '../../src/backup/parts.ts';
import { initialMembership, readMembership, writeMembership } from '../../src/groups/membership.ts';
import { referenceCode, restoreBackup, runCluster, takeBackup } from '../../src/index.ts';
import { Clusters } from '../support/clusters.ts';

const clusters = new Clusters();
const dynamo = Object.entries(await referenceCode('dynamo'));

/** Runs two servers until each is up or kept down, and returns the latter. */
async function keptDown(data: string, source = 'work/dynamo'): Promise<string[]> {
  const stop = new AbortController();
  const down: string[] = [];
  let left = 2;
  const count = (): void => void (--left === 0 && stop.abort());
  await runCluster({
    system: 'dynamo',
    servers: 2,
    code: Object.fromEntries(dynamo.map(([lab, { bundle }]) => [lab, { bundle, source }])),
    data: clusters.in(data),
    listenAt: { host: '127.0.0.1', port: 0 },
    isEmbedded: true,
    signal: stop.signal,
    events: { listening: count, keptDown: (id) => (down.push(id), count()) },
  });
  return down;
}

test.each(['today', '1.6.0'])(
  "in a folder of %s, a user's Dynamo keeps a server down until its disk is back",
  async (data) => {
    expect(await keptDown(data)).toEqual([]);
    if (data === '1.6.0') writeFileSync(clusters.in(`${data}/disks-made`), '');
    renameSync(clusters.in(`${data}/n1`), clusters.in(`${data}/away`));
    expect([await keptDown(data), await keptDown(data)]).toEqual([['n1'], ['n1']]);
    renameSync(clusters.in(`${data}/away`), clusters.in(`${data}/n1`));
    expect(await keptDown(data)).toEqual([]);
    for (const id of ['n1', 'n2']) rmSync(clusters.in(`${data}/${id}`), { recursive: true });
    await expect(keptDown(data)).rejects.toThrow('All disks are gone');
  },
);

test('our Dynamo starts on an empty disk', async () => {
  await keptDown('ours', 'reference');
  rmSync(clusters.in('ours/n1'), { recursive: true });
  expect(await keptDown('ours', 'reference')).toEqual([]);
});

function flip(file: string, bytes: Buffer, at: number): void {
  writeFileSync(
    file,
    bytes.map((byte, n) => (n === at ? byte ^ 1 : byte)),
  );
}

test("a server doesn't restart on a damaged backup, and the others go on", async () => {
  const first = await clusters.start('first');
  await first.redis.set('balance', 'amount=1000');
  await takeBackup(first.at, clusters.in('backup'));
  await first.stop();
  await restoreBackup(clusters.in('backup'), clusters.in('restored'));
  const { cluster, redis, at } = await clusters.start('restored', {
    system: 'kv',
    servers: 3,
    isEmbedded: false,
  });
  await cluster.until(() => cluster.up.size === 3 || undefined);
  const file = clusters.in('restored/restored-000000001.backup');
  const bytes = readFileSync(file);
  for (const position of bytes.keys()) {
    flip(file, bytes, position);
    await expect(readParts([file], 'the store')).rejects.toThrow(/is damaged|not a Lockstep backup/);
  }
  process.kill(Number(cluster.pids.get('n1')), 'SIGKILL');
  await cluster.until(() => cluster.deaths[1]);
  expect(await redis.get('balance')).toBe('amount=1000');
  await takeBackup(at, clusters.in('rescued'));
});

test('a flipped bit never changes the groups', async () => {
  const data = clusters.in('groups');
  mkdirSync(data);
  writeMembership(data, initialMembership(2));
  expect(await readMembership(data)).toEqual(initialMembership(2));
  const bytes = readFileSync(`${data}/groups.json`);
  for (const position of bytes.keys()) {
    flip(`${data}/groups.json`, bytes, position);
    expect(await readMembership(data).catch(() => initialMembership(2))).toMatchObject(initialMembership(2));
  }
});
