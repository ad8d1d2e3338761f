import { cpSync, readdirSync, rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Clusters } from '../support/clusters.ts';

const clusters = new Clusters();
const THREE = { system: 'kv', servers: 3 } as const;

/** Runs the store until all servers are up and a value is set. */
async function serve(data: string, value: string): Promise<void> {
  const { cluster, redis, stop } = await clusters.start(data, THREE);
  await redis.set('k', value);
  await cluster.until(() => cluster.up.size === 3 || undefined);
  await stop();
}

function copy(from: string, to: string): void {
  rmSync(clusters.in(to), { recursive: true, force: true });
  cpSync(clusters.in(from), clusters.in(to), { recursive: true });
}

test('a server that is put back from an old copy sets it aside, and rejoins', async () => {
  await serve('data', 'old');
  copy('data/n2', 'copy');
  await serve('data', 'new');
  copy('copy', 'data/n2');

  const { cluster, redis } = await clusters.start('data', THREE);
  await cluster.reaches('n2 rejoined');
  expect(await redis.get('k')).toBe('new');
  expect(cluster.lostDisks).toEqual(['n2']);
  expect(readdirSync(clusters.in('data/n2'))).toContainEqual(expect.stringMatching(/^damaged-/));
});

test('a store serves without a folder from a clone that is ahead, and leaves that folder alone', async () => {
  await serve('original', 'shared');
  copy('original', 'clone');
  for (const value of ['a', 'b', 'c']) await serve('clone', value);
  await serve('original', 'mine');
  copy('clone/n2', 'original/n2');

  const { cluster, redis } = await clusters.start('original', THREE);
  await cluster.reaches('n1 forked');
  await cluster.reaches('n3 forked');
  expect([await redis.get('k'), cluster.lostDisks]).toEqual(['mine', []]);
});

test('a majority of old copies is refused, and serves after the step that the refusal names', async () => {
  await serve('rolled', 'old');
  copy('rolled', 'snapshot');
  await serve('rolled', 'new');
  for (const id of ['n1', 'n3']) copy(`snapshot/${id}`, `rolled/${id}`);
  const refused = await clusters.begin('rolled', THREE);
  await expect(refused.outcome).rejects.toThrow('move away the folder of n2, and remove disk/behind');

  rmSync(clusters.in('rolled/n2'), { recursive: true });
  for (const id of ['n1', 'n3']) rmSync(clusters.in(`rolled/${id}/disk/behind`), { force: true });
  const { redis } = await clusters.start('rolled', THREE);
  expect(await redis.get('k')).toBe('old');
});
