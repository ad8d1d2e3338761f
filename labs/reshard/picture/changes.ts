/* A solution's messages have any shape, so the picture follows what the controllers are asked, and what they return. */
import type { Shards } from '@lockstep/lab-shardkv/picture/shards';
import type { Scene } from '@lockstep/test-harness/explain';
import { gidsOf, type Config } from '../src/config.ts';
import { say } from './words.ts';

/** Shows the shards of a proposed change as on their way. Of several rivals, it shows the first. */
export function beginChange(scene: Scene, shards: Shards, next: Config): void {
  const { number } = next;
  const hasRival = shards.all.some((one) => one.move !== undefined || one.number === number);
  if (number <= shards.latest || hasRival) return;
  for (const one of shards.all) {
    const to = next.shards[one.shard] ?? one.group;
    // We can't see a freeze, so a shard never counts as stranded.
    if (to !== one.group) one.move = { to, number, sinceMs: Infinity, isOffered: false };
  }
  scene.tell(say('begins', { number }), 'warn');
}

/** Puts each shard at its owner in a configuration that a query has returned. */
export function adopt(scene: Scene, shards: Shards, current: Config): void {
  const { number } = current;
  if (number <= shards.latest) return;
  shards.latest = number;
  shards.members = new Set(gidsOf(current));
  for (const { id } of shards.topology.groups) shards.numbers.set(id, number);
  for (const one of shards.all) {
    one.group = current.shards[one.shard] ?? one.group;
    one.number = number;
    one.move = undefined;
  }
  scene.tell(say('current', { number }), 'good');
}
