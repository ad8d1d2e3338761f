import { makeRandom } from '@lockstep/host';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { chooseScene, FAULT_KINDS } from '../src/faults/scenes.ts';
import { Stage } from '../src/faults/stage.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each([1, 2, 3, 5])('every scene plays to its end in a group of %i', async (size) => {
  const servers = Array.from({ length: size }, (_, n) => `n${n + 1}`);
  const random = makeRandom('scenes');
  const signalled = new Set<string>();
  const stage = new Stage({
    groups: new Map([['store', servers]]),
    frontEnds: new Map([['front-end', {}]]),
    random,
    controls: { signal: (id) => void signalled.add(id), order: () => undefined },
    command: async () => 'OK',
    note: () => undefined,
  });
  stage.leads('store', { id: 'n1', term: 1 });
  for (const scene of new Set(Array.from({ length: 500 }, () => chooseScene(FAULT_KINDS, random)))) {
    await Promise.all([scene?.play(stage), vi.runAllTimersAsync()]);
    stage.heal();
  }
  expect([...signalled].sort()).toEqual(servers);
});
