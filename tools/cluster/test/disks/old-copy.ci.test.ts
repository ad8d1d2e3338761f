import { cpSync, readdirSync, rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Clusters } from '../support/clusters.ts';

const clusters = new Clusters();
const THREE = { system: 'kv', servers: 3 } as const;

/** Runs the store until all servers are up and a value is set. */
async function serve(value: string): Promise<void> {
  const { cluster, redis, stop } = await clusters.start('data', THREE);
  await redis.set('k', value);
  await cluster.until(() => cluster.up.size === 3 || undefined);
  await stop();
}

test('a server that is put back from an old copy sets it aside, and rejoins', async () => {
  await serve('old');
  cpSync(clusters.in('data/n2'), clusters.in('copy'), { recursive: true });
  await serve('new');
  rmSync(clusters.in('data/n2'), { recursive: true });
  cpSync(clusters.in('copy'), clusters.in('data/n2'), { recursive: true });

  const { cluster, redis } = await clusters.start('data', THREE);
  await cluster.reaches('n2 rejoined');
  expect(await redis.get('k')).toBe('new');
  expect(cluster.lostDisks).toEqual(['n2']);
  expect(readdirSync(clusters.in('data/n2'))).toContainEqual(expect.stringMatching(/^damaged-/));
});
