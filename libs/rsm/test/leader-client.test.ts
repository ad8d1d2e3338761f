import type { Host } from '@lockstep/api';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { LeaderClient } from '../src/index.ts';

/** A server is silent, answers although it's out of date, or names the server at this position as the leader. */
type Behavior = 'silent' | 'stale' | number;

/** Returns the positions of the servers that a client tries, if it moves on after each stale answer. */
async function tried(behaviors: readonly Behavior[], first: number, attempts: number) {
  const host = { peer: (id: string) => ({ id }), random: { integer: () => first } };
  const client = LeaderClient.of(host as unknown as Host, Object.keys(behaviors));
  const places: number[] = [];
  while (places.length < attempts) {
    const reply = await client.attempt(async (server) => {
      const place = Number((server as { id: string }).id);
      const behavior = behaviors[place];
      places.push(place);
      if (behavior === 'silent') throw new Error('timed out');
      return behavior === 'stale' ? { kind: 'stale' } : { kind: 'elsewhere', leader: String(behavior) };
    });
    if (reply !== undefined) client.moveOn();
  }
  return places;
}

describe('a LeaderClient', () => {
  test('follows a hint, and then goes on from where it was', async () => {
    expect(await tried(['silent', 0, 'silent', 'silent', 'silent'], 1, 4)).toEqual([1, 0, 2, 3]);
  });

  test('tries every server within two rounds, whatever they reply', async () => {
    const behavior = fc.oneof(fc.constantFrom<Behavior>('silent', 'stale'), fc.nat(6));
    await fc.assert(
      fc.property(fc.array(behavior, { minLength: 1, maxLength: 7 }), fc.nat(6), async (all, first) => {
        expect(new Set(await tried(all, first % all.length, 2 * all.length)).size).toBe(all.length);
      }),
      { seed: 1, numRuns: 1000 },
    );
  });
});
