import { cpSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Clusters } from '../support/clusters.ts';

const clusters = new Clusters();
/** That release stored one key, replaced n2's damaged disk, and stored another key. */
const SAMPLE = join(import.meta.dirname, '../samples/healed-f9bf7f42');

test('a store that f9bf7f42 healed keeps its keys, and the healed server helps to replace another disk', async () => {
  for (const file of readdirSync(SAMPLE)) {
    const path = file.replace('.length', '/disk/disk.length').replace('.disk', '/disk/disk.log');
    cpSync(join(SAMPLE, file), clusters.in(`healed/${path}`));
  }
  rmSync(clusters.in('healed/n1'), { recursive: true });
  const { cluster, redis } = await clusters.start('healed', { system: 'kv', servers: 3 });
  await cluster.reaches('n1 rejoined');
  expect([await redis.get('before'), await redis.get('after')]).toEqual(['kept', 'healed']);
  expect(cluster.steps.filter((step) => !step.startsWith('n1'))).toEqual([]);
});
