import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'puppeteer-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { renderRunPage, serveRun, type RunView } from '../src/index.ts';
import type { Overrides } from '../src/what-if.ts';
import { click, startBrowser, textOf, textsOf, whyNot } from './browser.ts';
import { sampleView, viewOfRun } from './sample-run.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-viewer-'));
const FILE = join(folder, 'run.html');

let view: RunView;
let browser: Browser | undefined;

beforeAll(async () => {
  view = await sampleView();
  writeFileSync(FILE, await renderRunPage(view));
  if (whyNot() === '') browser = await startBrowser();
});

afterAll(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

const errors: unknown[] = [];

afterEach(() => expect(errors.splice(0)).toEqual([]));

/** Opens a page from its file, as a student would. */
async function open(file = FILE): Promise<Page> {
  const page = await (browser as Browser).newPage();
  page.setDefaultTimeout(0);
  page.on('pageerror', (error) => errors.push(error));
  await page.goto(pathToFileURL(file).href);
  await page.waitForSelector('[role=slider]');
  return page;
}

async function heldBy(page: Page, node: string): Promise<string | undefined> {
  return (await textsOf(page, 'article')).find((text) => text.startsWith(node));
}

/** The moment at the cursor, as a screen reader announces it. */
async function moment(page: Page): Promise<string> {
  return String(await page.evaluate(`document.querySelector('[role=slider]').ariaValueText`));
}

test('a page is one small file that loads nothing', async () => {
  expect(statSync(FILE).size).toBeLessThan(1_000_000);
  const page = await renderRunPage(view);
  expect(page).toContain(`default-src 'none'`);
  // core-js has an assignment `iframe.src=` for Internet Explorer, which is no attribute.
  expect(page).not.toMatch(/(?<!\.)src=|href=/);
});

test("a page calls no built-in that only the site's pages add to a browser", async () => {
  const added = /\b(isError|RegExp\.escape|(to|from|setFrom)(Hex|Base64)|Promise\.try|DisposableStack)\b/;
  expect(added.exec(await renderRunPage(view))?.[0]).toBeUndefined();
});

test('a page carries the license of the library that it embeds', async () => {
  expect(await renderRunPage(view)).toMatch(/Copyright .* Jason Miller\s+Permission is hereby granted/);
});

// oxlint-disable-next-line no-restricted-properties -- the browser is optional; the title says when it is missing
describe.runIf(whyNot() === '')(`in a browser${whyNot()}`, () => {
  test("draws a missed limit's profile, and goes to the messages of a row", { tags: 'ci' }, async () => {
    const file = join(folder, 'limit.html');
    writeFileSync(
      file,
      await renderRunPage(await viewOfRun('raft/B/rpc-bytes', 'resent-until-acknowledged')),
    );
    const page = await open(file);
    expect(await textOf(page, '.profile table')).toMatch(/raft.appendEntries\s+\d+\s+\d+\s+2\d\d%/);
    expect(await textOf(page, '.profile .limit')).toBe('limit');
    await page.keyboard.press('Home');
    const before = await moment(page);
    await click(page, 'raft.appendEntries');
    await page.waitForSelector('.profile polygon.marked');
    expect(await moment(page)).not.toBe(before);
  });

  test("starts at the deciding step, and shows each node's state at the violation", async () => {
    const page = await open();
    expect(await textOf(page, 'h1')).toMatch(/state machines diverge/i);
    expect(await textOf(page, '.opening')).toMatch(
      /committed index 2 \(term 1\) before any entry of its own term/,
    );
    const decided = view.trace.find(({ sequence }) => sequence === view.failure?.event);
    expect(Number.parseFloat(await moment(page))).toBeCloseTo((decided?.atUs ?? 0) / 1000, 0);
    await page.click('.why li:last-child button');
    const held = await heldBy(page, 'n5');
    expect(held).toContain('leader of term 6');
    expect(held).toMatch(/2\s+committed "overwrites" \(term 2\)/);
  });

  test("shows the first mistake's message and node on a laptop, without scrolling", async () => {
    const page = await open();
    await page.setViewport({ width: 1366, height: 768 });
    expect(await textOf(page, '.selected')).toMatch(/n2 raft.appendEntries reply/);
    const bottom = `document.querySelector('.node.active:first-child h3').getBoundingClientRect().bottom`;
    expect(await page.evaluate(bottom)).toBeLessThan(768);
  });

  test('jumps to each step that led to the failure', async () => {
    const page = await open();
    await click(page, 'commits index 2, an entry from term 1', '//li');
    expect(await heldBy(page, 'n2')).toMatch(/commitIndex\s+2 \(was 0\)/);
    await page.keyboard.press('p');
    expect(await heldBy(page, 'n2')).toMatch(/commitIndex\s+0/);
  });

  test('can be navigated by keyboard, across all nodes or on one', async () => {
    const page = await open();
    await page.keyboard.press('Home');
    expect(await moment(page)).toContain('boot');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.down('Shift');
    await page.keyboard.press('ArrowRight');
    const [, node] = /, (\w+): /.exec(await moment(page)) ?? [];
    expect(node).toBe(view.trace[1]?.node);
  });

  test('can be navigated by keyboard after a checkbox was clicked', async () => {
    const page = await open();
    await page.click('[type=checkbox]');
    await page.keyboard.press('Home');
    expect(await moment(page)).toContain('boot');
  });

  test('lists the "what if" changes that its run was made with', async () => {
    const { message = '' } = view.trace.find(({ kind }) => kind === 'send') ?? {};
    const overrides = { [`lose:${message}`]: 1, 'crash:n2:1500000': 50, 'n1/random': 0 };
    const file = join(folder, 'changed.html');
    writeFileSync(file, await renderRunPage({ ...view, overrides }));
    expect(await textOf(await open(file), '.what-if-changes')).toMatch(
      /^What if · Lose raft\.\w+ from n\d to n\d · Crash n2 at 1[.,]?5.*s, for 50 ms$/,
    );
  });

  test('keeps a "what if" that is still running, takes a typed duration, and notices a stopped server', async () => {
    const asked: Overrides[] = [];
    let finish = (): void => undefined;
    const clicked = new Promise<void>((resolve) => (finish = resolve));
    const { url, server } = await serveRun(view, {
      run: async (overrides) => {
        asked.push(overrides);
        await clicked;
        return { ...view, overrides };
      },
      save: () => Promise.reject(new Error('Nothing is saved here.')),
    });
    const page = await (browser as Browser).newPage();
    page.setDefaultTimeout(0);
    await page.goto(url);
    await page.locator('.what-if input').click({ count: 3 });
    await page.keyboard.press('Backspace');
    await page.keyboard.type('500');
    await click(page, 'here, for 500 ms');
    await textOf(page, '.what-if [role=status]', 'Running');
    await click(page, 'Lose ');
    finish();
    await textOf(page, '.what-if ul', 'Lose ');
    expect(asked.map(Object.values)).toEqual([[500], [500, 1]]);
    server.close();
    server.closeAllConnections();
    await click(page, 'Undo');
    await textOf(page, '.what-if [role=status]', 'The server has stopped.');
    expect(await textsOf(page, '.what-if li')).toHaveLength(2);
  });

  test('escapes names that users chose', async () => {
    const implementation = '<img src=x onerror="document.title=1"></script><b>bold</b>';
    const file = join(folder, 'hostile.html');
    writeFileSync(file, await renderRunPage({ ...view, implementation }));
    const page = await open(file);
    expect(await textOf(page, '.origin')).toContain(implementation);
    expect(await page.title()).toContain('raft/E/figure-8-exact');
  });
});
