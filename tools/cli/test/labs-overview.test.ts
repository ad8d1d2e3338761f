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

test("a lab's tests fit a terminal of 80 columns, and a pipe gets one line for each", async () => {
  const linesOf = async (isTTY: boolean) => {
    let text = '';
    const screen = { isTTY, columns: 80, write: (more: string) => (text += more) };
    await labs(processIo({ env: { NO_COLOR: '1' }, stdout: screen, stderr: screen }), {}, 'raft');
    return text.trimEnd().split('\n').slice(2);
  };
  expect((await linesOf(true)).filter((line) => line.length > 80)).toEqual([]);
  expect((await linesOf(false)).filter((line) => !/^(Part | {2}raft\/)/.test(line))).toEqual([]);
});
