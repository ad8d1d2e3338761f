/* Nobody sees a child's standard error until the child dies. A warning would then be reported as the cause. */
import { randomUUID } from 'node:crypto';
import { basename } from 'node:path';
import { expect, test, vi } from 'vitest';
import { Child } from '../../../test-harness/runner/src/process/child-process.ts';
import { idleRaft, lockstep, makeFolder } from './run-cli.ts';

test('the children that build, type-check and run a solution print no warning', async () => {
  const start = vi.spyOn(Child, 'start');
  // Builds and type errors are cached by the source's text.
  const cwd = makeFolder({ 'raft.ts': `${idleRaft()}\n// ${randomUUID()}\n` });
  await lockstep(['test', 'raft', '--impl', '.', '--test', 'raft/A/initial-election', '--seed', '1'], {
    cwd,
  });

  const programs = start.mock.calls.map(([{ script, args = [] }]) => basename(args[0] ?? script));
  expect(new Set(programs.map((name) => name.split('-')[0]))).toEqual(new Set(['build', 'run', 'types']));
  for (const { value } of start.mock.results) {
    const child: Child = await value;
    expect((await child.end()).errorText).toBe('');
  }
});
