import { REPO_ROOT } from '../../../test-harness/runner/src/repo.ts';
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { click, startBrowser, textOf, textsOf, whyNot } from '../../viewer/test/browser.ts';

const IMPLEMENTATION = join(REPO_ROOT, 'examples/submissions/raft/figure-8');
const folder = mkdtempSync(join(tmpdir(), 'lockstep-what-if-'));

let browser: Browser | undefined;
let server: ChildProcess | undefined;

/** Starts a Lockstep command in an environment with no browser to open. */
function lockstep(...args: readonly string[]): ChildProcess {
  const binary = join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs');
  return spawn(process.execPath, [binary, ...args], { cwd: folder, env: { CI: '1', HOME: folder } });
}

/** The output of a command, up to a match or its end. */
function outputOf(child: ChildProcess, until?: RegExp): Promise<string> {
  return new Promise((resolve, reject) => {
    let text = '';
    const heed = (chunk: unknown): void => {
      text += String(chunk);
      const [match] = until?.exec(text) ?? [];
      if (match !== undefined) resolve(match);
    };
    child.stdout?.on('data', heed);
    child.stderr?.on('data', heed);
    child.on('error', reject);
    child.on('close', () => (until === undefined ? resolve(text) : reject(new Error(text))));
  });
}

beforeAll(async () => {
  if (whyNot() === '') browser = await startBrowser();
});

afterAll(async () => {
  server?.kill('SIGINT');
  await browser?.close();
  rmSync(folder, { recursive: true });
});

// oxlint-disable-next-line no-restricted-properties -- the browser is optional; the title says when it is missing
describe.runIf(whyNot() === '')(`in a browser${whyNot()}`, () => {
  test('a change makes a passing run fail, can be saved, and outlasts a reload', async () => {
    server = lockstep('view', 'raft/C/figure-8', '--impl', IMPLEMENTATION, '--serve');
    const address = await outputOf(server, /http:\S+(?=\n)/);
    const page = await (browser as Browser).newPage();
    page.setDefaultTimeout(0);
    await page.goto(address);
    expect(await textOf(page, 'header')).toContain('This run passes.');
    await page.type('[type=search]', 'applies "first"');
    await page.keyboard.press('Enter');
    await click(page, 'Crash n1 here, for 200 ms');
    await textOf(page, '.what-if [role=status]', 'The runs diverge at');
    expect(await textOf(page, '.why')).toContain('the test fails here');
    await click(page, 'Save as a failure file');
    const saved = await textOf(page, '.what-if [role=status]', 'Saved as');
    const [, file = ''] = /Saved as (\S+)\. /.exec(saved) ?? [];
    expect(await outputOf(lockstep('replay', file))).toContain('the same as when it was recorded');

    const divergence = async (changes: number): Promise<number> => {
      await page.waitForSelector(`.what-if li:nth-child(${changes})`);
      const status = await textOf(page, '.what-if [role=status]', 'The runs diverge at');
      return Number(/[\d.]+/.exec(status)?.[0]);
    };
    await page.reload();
    const first = await divergence(1);
    expect(await textOf(page, '.why')).toContain('the test fails here');
    for (let i = 0; i < 30; i++) await page.keyboard.press('ArrowRight');
    const timers = (await textsOf(page, '.options button')).filter((text) => text.startsWith('Fire'));
    expect(timers).toContainEqual(
      expect.stringMatching(/timer \d+ now \(\d+ ms, set at [\d.]+ ms by \S+\.ts:\d+/),
    );
    await click(page, 'Fire ');
    expect(await divergence(2), 'the second change is compared with the first').toBeGreaterThan(first);
  });
});
