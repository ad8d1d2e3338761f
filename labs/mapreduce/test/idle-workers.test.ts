import { expect, it } from 'vitest';
import { describeIdle } from '../explain/idle-workers.ts';
import { Watch } from '../src/watch.ts';

it('lists the restarts of the workers only if none has run a task since its last restart', () => {
  const watch = new Watch();
  watch.restarts.set('n1', 19);
  watch.observe({ kind: 'mapping', path: 'in/0', line: 'a' }, { node: 'n1', atMs: 5 });
  watch.restarts.set('n1', 41).set('n2', 3);
  expect(String(describeIdle(watch, ['n1', 'n2']))).toContain(
    'n1 last ran a task at 5.0 ms, before restart 20 of 41; n2 never ran a task (restarts: 3)',
  );
  for (const node of ['c', 'n1', 'n1']) watch.restarted(node);
  expect(String(describeIdle(watch, ['n1', 'n2']))).toContain('last booted: 2 on n1, 0 on n2.');
  watch.observe({ kind: 'reducing', key: 'a' }, { node: 'n2', atMs: 9 });
  expect(describeIdle(watch, ['n1', 'n2'])).toBe('');
});
