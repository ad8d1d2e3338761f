import { expect, it } from 'vitest';
import { blockedGoroutines, waitsForLock } from '../src/run/stacks.ts';

it.each([
  ['sync.Mutex.Lock', true],
  ['sync.RWMutex.RLock', true],
  ['chan send', false],
])('takes a goroutine in "%s" for one that waits for a lock: %s', (state, expected) => {
  const dump = `goroutine 7 [${state}]:\nsolution/kv.apply()\n\tsolution@v0.0.0/kv/server.go:12`;
  const stack = blockedGoroutines('s0', dump).join('\n');
  expect(stack).toContain('kv/server.go:12');
  expect(waitsForLock({ stack })).toBe(expected);
});
