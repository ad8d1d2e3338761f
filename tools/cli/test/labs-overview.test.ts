import { expect, test } from 'vitest';
import { labs } from '../src/commands/labs/labs.ts';
import { processIo } from '../src/terminal/io.ts';

test.each([
  [true, undefined, false],
  [true, 'raft', true],
  [false, undefined, true],
])('with a terminal (%s) and the lab %s, labs lists single tests: %s', async (isTTY, lab, hasTests) => {
  let text = '';
  const screen = { isTTY, write: (more: string) => (text += more) };
  await labs(processIo({ env: {}, stdout: screen, stderr: screen }), {}, lab);
  expect([text.includes('Raft'), text.includes('raft/A/initial-election')]).toEqual([true, hasTests]);
});
