import { expect, test } from 'vitest';
import { commandsIn, lockstep, makeFolder } from './run-cli.ts';

test('a suggested command keeps its words, wherever the clone and the work are', async () => {
  const folder = "Ann's work";
  const { out } = await lockstep(['new', 'raft', folder], { cwd: makeFolder() });
  expect(commandsIn(out)).toContainEqual(expect.arrayContaining(['test', 'raft', '--impl', folder]));
});
