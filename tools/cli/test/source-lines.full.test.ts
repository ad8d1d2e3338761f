import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { click, startBrowser, textOf, textsOf, whyNot } from '../../viewer/test/browser.ts';
import { idleRaft, lockstep, makeFolder } from './run-cli.ts';

const TEST = [
  'test',
  'raft',
  '--impl',
  '.',
  '--test',
  'raft/A/initial-election',
  '--jobs',
  '1',
  '--seeds',
  '1',
];
const FILE = '.lockstep/failures/raft-A-initial-election-1';

const RAFT = `export default (host: any, _peers: unknown, apply: any) => {
  const invent = () => {
    if (host.id === '') return;
    // No statement here.
    apply({ kind: 'command', index: 7, term: 1, command: '<b>made up</b>' }); // \u001b[2J
  };
  host.clock.after(5, () => invent());
  return { start() {}, status: () => ({ term: 0, isLeader: false }), snapshot() {} };
};`;

test("a failure and its replay print the student's line, its surroundings and its caller", async () => {
  const cwd = makeFolder({ 'raft.ts': RAFT });
  for (const args of [TEST, ['replay', `${FILE}.json`], ['replay', `${FILE}.json`, '--recorded']]) {
    const { out } = await lockstep(args, { cwd });
    expect(out).toMatch(
      /4 . +\/\/ No statement here\.\n +> +5 . +apply\(.*\n.*\n +called from raft\.ts:7 {2}host\.clock/,
    );
    expect(out).not.toContain('\u001b');
  }
});

test.each([
  ['a hang', 'for (;;);'],
  ['a failed call that nothing catches', "void host.peer('n2').missing(1).then(String);"],
])('the report of %s quotes its line', async (_, line) => {
  const cwd = makeFolder({ 'raft.ts': RAFT.replace(/apply\(\{.*/, line) });
  const { out } = await lockstep(TEST, { cwd });
  expect(/> +5 . +(.*)/.exec(out)?.[1]).toBe(line);
});

test('code that notices the inserted calls gets its own failure, without lines', async () => {
  const cwd = makeFolder({ 'raft.ts': idleRaft('host.log.info(String(() => 1));') });
  const { status, out } = await lockstep(TEST, { cwd });
  expect(status).toBe(1);
  expect(out).not.toContain('side effects');
  expect(JSON.parse(readFileSync(join(cwd, `${FILE}.json`), 'utf8'))).not.toHaveProperty('lines');
  expect((await lockstep(['replay', `${FILE}.json`], { cwd })).out).toContain(', the same');
});

test('--watch prints one failure before the table', async () => {
  const { err } = await lockstep([...TEST.slice(0, -1), '2', '--watch'], {
    cwd: makeFolder({ 'raft.ts': RAFT }),
    onOutput: (text, interrupt) => void (text.includes('Watching') && interrupt()),
  });
  expect(err.match(/^✗ .*, seed \d/gm)).toEqual(['✗ raft/A/initial-election, seed 1']);
});

test('a value on the page leads to the step and the line that set it', async (context) => {
  context.skip(whyNot() !== '', whyNot());
  const code = RAFT.replace(
    '  host.clock',
    "  let mood = 'calm';\n  host.clock.after(2, () => (mood = '<i>'));\n  host.clock",
  );
  const cwd = makeFolder({ 'raft.ts': code });
  // The report has no reason to show that line, but the page has it.
  expect((await lockstep(TEST, { cwd })).out).not.toContain('mood');
  const browser = await startBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.goto(pathToFileURL(join(cwd, `${FILE}.html`)).href);
  expect(await textOf(page, '.node dl > div:has(.writer)')).toMatch(/mood\s*"<i>"\s*raft\.ts:8/);
  expect(await page.$eval('.node .writer', (one) => one.getAttribute('title'))).toContain('leaves out');
  await page.setViewport({ width: 390, height: 700 });
  await page.click('.node .writer');
  expect(await textOf(page, '.listing [aria-current]', 'mood')).toContain('after(2');
  expect(await textOf(page, '#states')).toMatch(/at 2(\.0+)? ms/);
  expect(await (await page.$('.listing [aria-current]'))?.isIntersectingViewport()).toBe(true);
});

test("the page marks a step's lines, and a line's number leads to its steps", async (context) => {
  context.skip(whyNot() !== '', whyNot());
  const cwd = makeFolder({ 'raft.ts': RAFT });
  await lockstep(TEST, { cwd });
  const browser = await startBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.goto(pathToFileURL(join(cwd, `${FILE}.html`)).href);
  expect(await textOf(page, '.listing [aria-current]')).toContain('<b>made up</b>');
  expect(await textsOf(page, '.listing .ran button')).toEqual(['2', '3', '5', '7']);
  await click(page, '1', '//*[@class="listing"]');
  expect(await textOf(page, '.source [role=status]', 'raft.ts:1')).toMatch(/: 3$/);
  expect(await textOf(page, '.selected')).toContain('boot');
});
