import { workedSteps } from '@lockstep/handouts/worked-solution';
import { globSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import * as mistakes from '../src/labs/print-mistakes.ts';
import { readSolution } from '../src/labs/stored.ts';
import { FakeKeyboard } from './keyboard.ts';
import { lockstep, makeFolder, ROOT, writeFiles, type Outcome } from './run-cli.ts';

const STEPS = workedSteps(readSolution(join(ROOT, 'labs/kv')));

/** A folder with our solution up to this step. */
function workAt(step: string, edit = (text: string): string => text): string {
  const cwd = makeFolder();
  const files = Object.entries(STEPS.find(({ id }) => id === step)?.after ?? {});
  writeFiles(join(cwd, 'impl'), Object.fromEntries(files.map(([path, text]) => [path, edit(text)])));
  return cwd;
}

/** Starts a watch, and types the next text whenever the line of keys appears. That line also ends a screen. */
async function typing(
  cwd: string,
  flags: string,
  texts: readonly (string | (() => string))[],
): Promise<Outcome & { readonly screens: string[] }> {
  const keyboard = new FakeKeyboard();
  const modes: boolean[] = [];
  const args = `test kv --impl impl --watch --jobs 1 --minutes 0 ${flags}`.split(' ');
  const outcome = await lockstep(args, {
    cwd,
    keyboard,
    onOutput: (output) => {
      const text = texts[modes.length];
      if (text === undefined || output.split('q:quit').length - 1 <= modes.length) return;
      modes.push(keyboard.isRaw);
      setImmediate(() => keyboard.write(typeof text === 'string' ? text : text()));
    },
  });
  expect([...modes, keyboard.isRaw]).toEqual([...texts.map(() => true), false]);
  return { ...outcome, screens: outcome.out.split('q:quit') };
}

test("keys give a step's help, a failure's page and its closer look, so that no command is left to type", async () => {
  const cwd = workAt('0.2', (text) => text.replace('old.value + value', 'value'));
  const failures = join(cwd, '.lockstep/failures');
  const pages = (): string[] => globSync('*.html', { cwd: failures });
  const withoutPage = (): string => (pages().forEach((name) => rmSync(join(failures, name))), 'p');
  const keys = ['h', 'S', 'm', 'l', 'p', 'n', 'r', withoutPage, 'z', 'npx lockstep quit', 'q'];
  const { screens, status } = await typing(cwd, '--advance', keys);
  expect(screens[0]).toMatch(
    /at step 0\.2.*\nh:hint 1\/1 {2}s:read step 0\.2 {2}m:mistakes {2}l:list {2}r:run {2}$/s,
  );
  expect(screens.slice(1, 11)).toEqual(
    [
      /^\s*Hint 1: how does a clerk/,
      /^\s*Step 0\.2: /,
      /^\s*These mistakes fail step 0\.2/,
      /✓ +0\.1 .*\n→ +0\.2 /,
      /^\s*There is no failure to show/,
      /^\s*You can skip only an optional step/,
      /✗ kv\/0\/versions.*p:failure page {2}z:zoom in/s,
      /^\s*The failure's page: .*kv-0-versions.*\.html/,
      /^\s*From [\d.]+ ms to [\d.]+ ms:.*n1 entries.*store\.ts:\d+/s,
      /^\s*Save a file, or press one of these keys/,
    ].map((pattern) => expect.stringMatching(pattern)),
  );
  expect(`${screens[0]}${screens[7]}`).not.toMatch(/--hint|mistakes kv|To read/);
  expect(pages()).toHaveLength(1);
  expect(status).toBe(130);
});

test('code that is ahead stops at a question, and a key then shows our answer', async () => {
  const { screens } = await typing(workAt('3b'), '--advance --step 3a', ['r', '\u0003']);
  expect(screens[0]).toMatch(/Step 3a passes.*Step 3b: .*Question:/s);
  expect(screens[0]).not.toContain('One design for');
  expect(screens[1]).toMatch(/One design for step 3b.*Moving on to step 4/s);
});

test('a key skips an optional step, and the next watch begins after it', async () => {
  const cwd = workAt('0.1');
  const { screens } = await typing(cwd, '--advance --step 9', ['n', 'q']);
  expect(screens[0]).toContain('n:skip');
  expect(screens[1]).toContain('Moving on to step 10');
  expect((await lockstep(['labs', 'kv'], { cwd: join(cwd, 'impl') })).out).toMatch(/→ +10 /);
});

test('an internal error in a key ends the watch, and restores the terminal', async () => {
  using _broken = vi.spyOn(mistakes, 'printMistakes').mockImplementation(() => {
    throw new Error('broken');
  });
  const { status, err } = await typing(workAt('0.1'), '--advance --step 3b', ['m']);
  expect([status, err]).toEqual([3, expect.stringContaining('inside Lockstep itself: broken')]);
});
