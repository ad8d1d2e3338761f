/* Nobody sees a child's standard error until the child dies. A warning would then be reported as the cause. */
import { randomUUID } from 'node:crypto';
import { expect, test, vi } from 'vitest';
import { Child } from '../../../test-harness/runner/src/process/child-process.ts';
import { idleRaft, lockstep, makeFolder } from './run-cli.ts';

const TEST = ['test', 'raft', '--impl', '.', '--test', 'raft/A/initial-election', '--seed', '1'];

test('the children that build, type-check and run a solution print no warning', async () => {
  // An earlier test may have left an idle child, so this can't watch for new ones.
  using ask = vi.spyOn(Child.prototype, 'ask');
  // Builds and type errors are cached by the source's text.
  const cwd = makeFolder({ 'raft.ts': `${idleRaft()}\n// ${randomUUID()}\n` });
  await lockstep(TEST, { cwd });

  const children = new Set(ask.mock.contexts as Child[]);
  expect(children.size).toBeGreaterThanOrEqual(3);
  for (const child of children) expect((await child.end()).errorText).toBe('');

  // Those children died while they were idle, so the next command must start new ones.
  const mistyped = makeFolder({ 'raft.ts': `${idleRaft("const n: number = '';")}\n// ${randomUUID()}\n` });
  expect((await lockstep(TEST, { cwd: mistyped })).err).toContain("Type 'string' is not assignable");
});
