import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labs } from '../src/commands/labs/labs.ts';
import { processIo } from '../src/terminal/io.ts';
import { lockstep, makeFolder } from './run-cli.ts';

test('the overview fits a screen, also in a pipe', async () => {
  const { out } = await lockstep(['labs'], { cwd: makeFolder() });
  expect(out).toContain('Raft');
  expect(out.split('\n').length).toBeLessThan(24);
});

test('the overview and the list of steps show the progress in work, and mark the next step', async () => {
  const cwd = makeFolder();
  await lockstep('new raft --step 2'.split(' '), { cwd });
  expect((await lockstep(['labs'], { cwd })).out).toMatch(/^raft +3 of \d+ +\d+ of 100 +2 /m);
  const { out } = await lockstep(['labs', 'raft'], { cwd });
  expect(out.match(/^[✓→] +\S+/gm)?.map((row) => row.replace(/ +/, ''))).toEqual([
    '✓0.1',
    '✓0.2',
    '✓1',
    '→2',
  ]);
  expect(out).toMatch(/^✓ +1 +(\d+) of \1 .*\n→ +2 +0 of \d/m);
  expect(out).toContain('test raft --impl work/raft --watch --advance');
  const chinese = await lockstep('labs raft --lang zh-CN'.split(' '), { cwd });
  expect(chinese.out).toMatch(/work\/raft：已完成 3\/\d+ 步/);
  expect(chinese.out).not.toMatch(/\d of \d/);
});

test('work without stored runs gets no ticks, but the command that finds its step', async () => {
  const { out } = await lockstep(['labs', 'raft'], { cwd: makeFolder({ 'work/raft/raft.ts': '' }) });
  expect(out).toMatch(/hasn't been tested here yet.*\n.* --watch --advance/);
  expect(out).not.toMatch(/[✓→]/);
});

test("a lab's tests fit a terminal of 80 columns, and a pipe gets one line for each", async () => {
  const linesOf = async (isTTY: boolean) => {
    let text = '';
    const screen = { isTTY, columns: 80, write: (more: string) => (text += more) };
    await labs(
      processIo({ env: { NO_COLOR: '1' }, stdout: screen, stderr: screen }),
      { tests: true },
      'raft',
    );
    return text.trimEnd().split('\n').slice(2);
  };
  expect((await linesOf(true)).filter((line) => line.length > 80)).toEqual([]);
  expect((await linesOf(false)).filter((line) => !/^(Part | {2}raft\/)/.test(line))).toEqual([]);
});

test('mistakes lists those of the step that the learner is at, and asks for a step if there is no work', async () => {
  const cwd = makeFolder();
  expect((await lockstep(['mistakes', 'kv'], { cwd })).err).toContain('Name a step with --step.');
  await lockstep('new kv --step 2.3'.split(' '), { cwd });
  expect((await lockstep(['mistakes', 'kv'], { cwd })).out).toContain('These mistakes fail step 2.3.');
});

test.each([
  ['solution raft', 'solution raft --step 5a --yes'],
  ['labs raft --hint 1', 'labs raft --step 5a --hint 2'],
])('`%s` is about the step that the learner is at', async (command, offer) => {
  const cwd = makeFolder();
  await lockstep('new raft --step 5a'.split(' '), { cwd });
  const { out, err } = await lockstep(command.split(' '), { cwd });
  expect(out + err).toContain(offer);
});

test("in the work's own folder, the total names that folder", async () => {
  const cwd = makeFolder();
  await lockstep('new raft mine --step 2'.split(' '), { cwd });
  expect((await lockstep(['labs', 'raft'], { cwd: join(cwd, 'mine') })).out).toMatch(
    /^mine: 3 of \d+ steps/m,
  );
});

test('new says how to continue work that is begun, and sends nobody back to the first steps', async () => {
  const cwd = makeFolder();
  await lockstep('new raft --step 2'.split(' '), { cwd });
  const { out } = await lockstep(['new', 'raft'], { cwd });
  expect(out).toMatch(/To continue: .* --watch --advance/);
  expect(out).not.toContain('first steps');
});
