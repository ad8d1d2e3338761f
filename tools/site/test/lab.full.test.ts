import { discoverLabs } from '@lockstep/runner';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, BrowserContext } from 'puppeteer-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { startBrowser, textsOf, whyNot } from '../../viewer/test/browser.ts';
import type { Document, Files, LabContent } from '../src/formats.ts';
import { siteText } from '../src/handout/site-text.ts';
import { destinationOf } from '../src/page/lab/outline.ts';
import { chord, ended, find, RAFT_STEPS, testStep, write } from './student.ts';
import { host, lockstep, sourcesIn, Tab, type Hosted } from './tab.ts';

/* A lab's page, tested by using each of its controls. */

const RAFTS = 'examples/submissions/raft';
const labs = await discoverLabs();
const folder = mkdtempSync(join(tmpdir(), 'lockstep-lab-page-'));
let site: Hosted;
let browser: Browser;
let context: BrowserContext;
const tabs: Tab[] = [];

beforeAll(async () => {
  const built = await lockstep(folder, 'site', '--out', 'site');
  expect(built.status, built.out).toBe(0);
  site = await host(join(folder, 'site'));
}, 240_000);
afterAll(() => (site.close(), rmSync(folder, { recursive: true })));

async function open(route: string, example?: string): Promise<Tab> {
  const tab = await Tab.open(context, site.url + route);
  tabs.push(tab);
  tab.page.setDefaultTimeout(Number(process.env['LOCKSTEP_PATIENCE'] ?? 120_000));
  await tab.page.setViewport({ width: 1366, height: 768 });
  await tab.text('.cm-content');
  if (example !== undefined) await tab.upload(...sourcesIn(`${RAFTS}/${example}`));
  return tab;
}

const read = async <T>({ page }: Tab, expression: string): Promise<T> =>
  (await page.evaluate(expression)) as T;
const of = (selector: string): string => `document.querySelector('${selector}')`;
const until = (tab: Tab, expression: string) => tab.page.waitForFunction(expression, { polling: 50 });
const saved = (tab: Tab) => read<Files>(tab, `lockstepVersions.list('raft')[0].files`);
const selection = (tab: Tab) => read<string>(tab, 'String(getSelection())');

async function next(tab: Tab, title: string): Promise<void> {
  await tab.page.click('.handout footer a:last-child, .onward a');
  await tab.text('.sheet h1', title);
}

async function pasteAll({ page }: Tab): Promise<void> {
  for (const button of await page.$$('[data-do=paste]')) await button.click();
  await page.waitForSelector('.sample[data-state=open]', { hidden: true });
}

describe.each(['en', 'zh-CN'])('the pages in %s', (language) => {
  const contentOf = (id: string) => site.asset<LabContent>(`${language}/${id}.json`);
  const htmlOf = ({ pages }: LabContent) =>
    pages.map(({ html, step }) => `${step?.preface ?? ''}${html}`).join('');
  const TERMINAL = /npx |npm |<code>--|\bterminal\b|终端|work\/[a-z]/;

  test.each(labs)('of $id have each test in one step, 100 points and no word of the terminal', (lab) => {
    const content = contentOf(lab.id);
    const steps = content.pages.flatMap(({ step }) => step ?? []);
    const tests = content.parts.flatMap((part) => part.tests.map(({ id }) => id));
    expect(steps.flatMap((step) => step.tests).sort()).toEqual(tests.sort());
    expect(steps.reduce((sum, { points }) => sum + points, 0)).toBeCloseTo(100);
    expect(
      htmlOf(content)
        .split('\n')
        .filter((line) => TERMINAL.test(line)),
    ).toEqual([]);
    expect(content.pages.map(({ id }) => id)).toEqual(
      site.asset<LabContent>(`en/${lab.id}.json`).pages.map(({ id }) => id),
    );
    const first = content.pages.find(({ step }) => step !== undefined);
    expect(first?.actions).toHaveLength(first?.html.match(/<figure/g)?.length ?? NaN);
  });

  test.each(labs)("of $id keep all of the handout's links, and each one leads somewhere", (lab) => {
    const html = htmlOf(contentOf(lab.id));
    const plain = (text = '') =>
      text
        .replace(/<[^>]*>|`/g, '')
        .replaceAll('&#39;', "'")
        .replace(/\s+/g, ' ');
    const alive = [...html.matchAll(/<(a|button) [^>]*>([^]*?)<\/\1>/g)].map(([, , label]) => plain(label));
    const handout = readFileSync(
      join(lab.folder, language === 'en' ? 'README.md' : `README.${language}.md`),
      'utf8',
    );
    const labels = [...siteText(handout).matchAll(/(?<!!)\[([^\]]+)\]\(/g)].map(([, label]) => plain(label));
    expect(labels.filter((label) => !alive.includes(label))).toEqual([]);
    const links = [...html.matchAll(/href="#\/lab\/([\w-]+)\/([^"]+)"/g)];
    expect(
      links.filter(([, id = '', anchor]) => !destinationOf(contentOf(id), anchor)).map(([all]) => all),
    ).toEqual([]);
  });

  test('of the course have no word of the terminal, and link to the mistakes and the solution', () => {
    const { html } = site.asset<Document>(`${language}/course.json`);
    expect(html).not.toMatch(TERMINAL);
    expect(html).toMatch(/href="#\/lab\/raft\/mistakes"[^]*href="#\/lab\/raft\/solution"/);
  });
});

// oxlint-disable-next-line no-restricted-properties -- the browser is optional; the title says when it is missing
describe.runIf(whyNot() === '')(`a lab in the browser${whyNot()}`, { timeout: 300_000 }, () => {
  beforeAll(async () => void (browser = await startBrowser()), 120_000);
  afterAll(() => browser.close());
  beforeEach(async () => void (context = await browser.createBrowserContext()));
  afterEach(async () => {
    await context.close();
    expect(tabs.splice(0).flatMap(({ errors }) => errors)).toEqual([]);
  });
  describe('steps', () => {
    steps();
  });
  describe('samples and ticks', () => {
    samples();
  });
  describe('running tests', () => {
    running();
  });
  describe('help', () => {
    help();
  });
  describe('the editor', () => {
    editor();
  });
  describe('places', () => {
    places();
  });
  describe('layout', () => {
    layout();
  });
});

function steps(): void {
  test("a student types Raft's first steps and part A, one step at a time", async () => {
    const tab = await open('#/lab/raft');
    await next(tab, 'Elect a single server');
    await tab.text('.cm-activeLine', 'start the election timer');
    await pasteAll(tab);
    expect(await testStep(tab)).toContain('1 passed, 0 failed');
    await tab.text('.handout footer', 'Step passed');
    await next(tab, 'Ask for votes');
    expect(await testStep(tab)).toContain('0 passed, 1 failed');
    await write(tab, RAFT_STEPS['0.2']);
    await testStep(tab);
    await tab.text('.finished', 'First steps done');
    for (const title of ['The contract', 'The simulated world', 'A structure', 'Keep the leader'])
      await next(tab, title);
    await tab.text('.cm-activeLine', 'AppendEntries, as a heartbeat');
    await write(tab, RAFT_STEPS['1']);
    await testStep(tab);
    await tab.text('.score', '4 / 100');
    await next(tab, 'Step down');
    expect(await testStep(tab)).toContain('0 passed, 1 failed');
    await write(tab, RAFT_STEPS['2']);
    await testStep(tab);
    await next(tab, 'Survive repeated elections');
    await write(tab, RAFT_STEPS['3']);
    expect(await testStep(tab)).toContain('3 passed, 0 failed');
    expect(await tab.text('.finished', 'Part A is done')).toContain('+14');
    expect((await tab.download('Download your work', '//main')).subarray(0, 2).toString()).toBe('PK');
    await next(tab, 'Replicate entries');
    await tab.click('Contents');
    expect(await tab.text('.contents')).toContain('5 of 20 steps done. Points left: 86.');
    await tab.click('Keep the leader', '//section');
    await tab.text('.handout footer', 'Step passed');
    await tab.page.click('.handout footer .square');
    await tab.text('.sheet h1', 'A structure');
    await tab.page.click('.segments a:last-child');
    await tab.text('.sheet h1', 'Work at any scale');
  });
}

function samples(): void {
  test.each(labs.flatMap(({ id }) => [[id, id === 'raft' ? 'zh-CN' : 'en']]))(
    'the samples of %s in %s paste into place and pass the first step',
    async (id, language) => {
      const tab = await open(`?lang=${language}#/lab/${id}/start`);
      await pasteAll(tab);
      await testStep(tab);
      await tab.page.waitForSelector('footer.is-done');
    },
  );

  test('a sample can also be copied and pasted over the lines that "Show where" selects', async () => {
    const tab = await open('#/lab/dynamo/start');
    await context.overridePermissions(new URL(site.url).origin, [
      'clipboard-read',
      'clipboard-sanitized-write',
    ]);
    await tab.click('Copy', '//figure');
    await tab.text('.sample', 'Copied.');
    await tab.click('Show where');
    await tab.page.waitForSelector('.cm-content:focus');
    await tab.page.keyboard.sendCharacter(await read<string>(tab, 'navigator.clipboard.readText()'));
    await tab.text('.sample', 'In your code');
    expect(await read<string>(tab, `lockstepVersions.list('dynamo')[0].files['dynamo.ts']`)).not.toContain(
      'put()',
    );
    expect(await testStep(tab)).toContain('1 passed, 0 failed');
  });

  test('a part is not finished if its last step has broken an earlier one', async () => {
    const tab = await open('#/lab/raft/start');
    await pasteAll(tab);
    await testStep(tab);
    await next(tab, 'Ask for votes');
    // Without the second check for a majority, a single server never leads.
    await write(tab, [
      ...RAFT_STEPS['0.2'],
      ['raft.ts', 'if (votes > (this.peers.size + 1) / 2) this.lead();', ''],
    ]);
    expect(await testStep(tab)).toMatch(/1 passed, 1 failed.*broken an earlier step/);
    expect(await tab.page.$('.finished')).toBeNull();
  });

  test('parts that an earlier release saved as passed have their ticks and points', async () => {
    const first = await open('#/lab/kv');
    const { starter } = site.asset<LabContent>('en/raft.json');
    const version = JSON.stringify({ id: '1-2', lab: 'raft', at: 1, files: starter, passed: ['0', 'A'] });
    await first.page.evaluate(`localStorage['lockstep/1/1-2'] = ${JSON.stringify(version)}`);
    const tab = await open('#/lab/raft');
    await tab.text('.score', '14 / 100');
    await tab.text('.controls', 'Step 4');
  });
}

function running(): void {
  test('a failure leads to its timeline and its hints, and runs again alone with any one seed', async () => {
    const tab = await open('#/lab/raft/step-3', 'any-answer');
    await testStep(tab);
    await tab.click('Show the timeline');
    await tab.text('h1', 'raft/A/many-elections', await tab.timeline());
    await tab.click('Hints for step 3');
    await tab.page.waitForSelector('.text details[open]', { visible: true });
    const [, , third] = (await tab.hashes())['raft/A/many-elections']?.split(' ') ?? [];
    await tab.click('Run only this test');
    await tab.text('.results .count', 'of 1');
    await ended(tab);
    await tab.page.locator('.seed').fill('3');
    await tab.page.keyboard.press('Enter');
    await tab.page.waitForSelector(`[data-hashes="${third}"]`);
    await tab.click('Timeline');
    await tab.text('h1', 'seed 3', await tab.timeline());
  });

  test('one seed earns no tick, and a passed test shows its limits', async () => {
    const tab = await open('#/lab/raft/step-6', 'async-loops');
    await tab.run('raft/B/count');
    expect(await tab.text('.score')).toContain('0 / 100');
    await tab.page.click('.results .row');
    await tab.text('.details', 'at most');
    await tab.click('make it count');
    await tab.text('.handout footer', 'Step passed');
  });

  test('an exception in a handler is shown with a link to its line', async () => {
    const tab = await open('#/lab/raft/start');
    await pasteAll(tab);
    await write(tab, RAFT_STEPS['0.2']);
    await write(tab, [['raft.ts', 'const voteGranted =', "JSON.parse('{');\n    const voteGranted ="]]);
    expect(await tab.run('raft/0/three-servers')).toContain('SyntaxError');
    await tab.click('raft.ts:', '//*[@class="results"]');
    await tab.text('.cm-activeLine', 'JSON.parse');
  });

  test('failed tests run and are listed first, under a count of all runs, until "Stop"', async () => {
    const tab = await open('#/lab/raft/step-4');
    await tab.run('raft/E/swarm');
    await tab.upload(...sourcesIn(`${RAFTS}/async-loops`));
    await tab.page.select('.controls > select', '*');
    expect((await textsOf(tab.page, '.results code'))[0]).toBe('raft/E/swarm');
    await tab.page.select('.controls label select', '100');
    await tab.click('Run tests');
    await tab.text('[data-test="raft/E/swarm"] .count', 'of 100');
    expect((await textsOf(tab.page, '.results .count')).length).toBeLessThan(10);
    expect(await tab.text('.summary')).toMatch(/\d+ of \d\d00/);
    await tab.click('Stop');
    expect(await ended(tab)).toContain('Stopped.');
  });

  test.each(['Control', 'Meta'] as const)(
    '%s+Enter runs the tests from the handout and the editor',
    async (held) => {
      const tab = await open('#/lab/raft/start');
      for (const place of ['.sheet h1', '.cm-line']) {
        await tab.page.click(place);
        await chord(tab, held, 'Enter');
        await tab.page.waitForSelector('.results progress');
        expect(await ended(tab)).toContain('1 failed');
      }
    },
  );
}

function help(): void {
  test('the mistakes, the API, linked files and, after a warning, the solution all open', async () => {
    const tab = await open('#/lab/raft/step-8');
    await tab.page.locator('.stuck summary').click();
    await tab.text('.mistakes', 'raft/C/figure-8');
    await tab.click('Common mistakes');
    await tab.text('.sheet', 'Commit safely');
    await tab.click('Back to');
    await tab.click('The API and the editor');
    await tab.click('host.ts');
    await tab.text('.file-tabs', 'host.ts (read-only)');
    await tab.page.goto(`${site.url}#/lab/raft/solution`);
    await tab.text('.warning');
    expect(await tab.page.$('.files')).toBeNull();
    await tab.click('Show the solution anyway');
    await tab.click('rules.ts');
    await tab.page.waitForSelector('.cm-content[aria-label$="rules.ts"]:focus');
    await tab.page.keyboard.type('x');
    expect(await read(tab, `lockstepVersions.list('raft')`)).toEqual([]);
    await tab.page.goto(`${site.url}#/lab/mapreduce/the-contract`);
    await tab.click('sequential.ts');
    await tab.text('.file-tabs', 'sequential.ts (read-only)');
  });
}

function editor(): void {
  test('names lead to their definitions, are imported on completion, and calls show their parameters', async () => {
    const tab = await open('#/lab/raft/start');
    await find(tab, 'raft.ts', 'RaftOptions');
    await tab.page.keyboard.press('F12');
    await tab.text('.file-tabs', 'raft.ts (read-only)');
    await tab.text('.cm-activeLine', 'interface RaftOptions');
    await find(tab, 'raft.ts', 'this.host = host;');
    await tab.page.keyboard.press('End');
    await tab.page.keyboard.type(' host.clock.after(');
    expect(await tab.text('.parameters b')).toContain('number');
    await tab.page.keyboard.type('1, ');
    await tab.text('.parameters b', '=>');
    await tab.page.keyboard.type('RpcErr');
    await tab.text('.cm-tooltip-autocomplete [aria-selected]', '@lockstep/api');
    expect(await tab.text('.cm-completionInfo', 'RpcError')).not.toContain('`');
    await tab.page.click('.cm-tooltip-autocomplete [aria-selected]');
    await until(
      tab,
      `/import {[^}]*RpcError[^}]*} from '@lockstep.api'/.test(lockstepVersions.list('raft')[0].files['raft.ts'])`,
    );
    await tab.page.keyboard.down('Control');
    await (
      await tab.page.waitForSelector('xpath///*[@class="cm-line"]//span[. = "RaftInspection"]')
    )?.click();
    await tab.page.keyboard.up('Control');
    await tab.text('.cm-activeLine', 'interface RaftInspection');
  });

  test('text of several lines that arrives as typing keeps every line break', async () => {
    const tab = await open('#/lab/raft/start');
    await write(tab, [['raft.ts', 'void command;', 'one;\ntwo;']]);
    const { starter } = site.asset<LabContent>('en/raft.json');
    expect((await saved(tab))['raft.ts']).toBe(starter['raft.ts']?.replace('void command;', 'one;\ntwo;'));
  });

  test('files are created, renamed and deleted, and the history previews and restores them', async () => {
    const tab = await open('#/lab/raft/start');
    const answers = ['no name', 'log.ts', 'entries.ts'];
    tab.page.on('dialog', (dialog) => void dialog.accept(answers.shift()));
    const choose = async (item: string) => (await tab.click('Files'), tab.click(item));
    await choose('New file');
    await tab.page.waitForSelector('.cm-content[aria-label="log.ts"]:focus');
    await tab.page.keyboard.type('// mine');
    await choose('Rename');
    await tab.text('.file-tabs', 'entries.ts');
    await choose('Delete');
    expect(Object.keys(await saved(tab)).sort()).toEqual(['raft.ts', 'rpc.ts']);
    await tab.click('History');
    expect(await tab.text('.preview', 'entries.ts')).toContain('+// mine');
    await tab.click('The starter');
    await tab.text('.preview', 'your current code');
    await tab.click('Restore');
    await tab.text('.file-tabs', 'entries.ts');
    for (const item of ['Open files or zip', 'Open folder'])
      await Promise.all([tab.page.waitForFileChooser().then((chooser) => chooser.cancel()), choose(item)]);
  });

  test('the first Tab and Ctrl+E each reach the editor', async () => {
    const tab = await open('#/lab/kv/the-contract');
    for (const key of ['Tab', 'Enter'] as const) await tab.page.keyboard.press(key);
    await tab.page.waitForSelector('.cm-content:focus');
    await tab.page.click('.sheet h1');
    await chord(tab, 'Control', 'e');
    await tab.page.waitForSelector('.cm-content:focus');
    expect(await selection(tab)).toBe('');
  });
}

function places(): void {
  test('Back, a reload, another language and another file keep the step, the scrolling and the results', async () => {
    const tab = await open('#/lab/raft/step-13');
    await tab.run('raft/E/vote-reply');
    await tab.page.click('.text summary');
    await tab.page.evaluate(`${of('.sheet')}.scrollTop = 300; ${of('.cm-scroller')}.scrollTop = 1500`);
    await until(tab, `lockstepVersions.note('scroll/raft')?.['step-13']?.share > 0`);
    const check = async (slack: number): Promise<void> => {
      await tab.page.waitForSelector('[data-test="raft/E/vote-reply"] .failure');
      await tab.page.waitForSelector('.text details[open]');
      await until(tab, `Math.abs(${of('.sheet')}.scrollTop - 300) <= ${slack + 2}`);
      await until(tab, `Math.abs(${of('.cm-scroller')}?.scrollTop - 1500) <= 120`);
      expect(tab.page.url()).toContain('#/lab/raft/step-13');
    };
    await tab.click('rpc.ts', '//*[contains(@class, "file-tabs")]');
    await tab.click('raft.ts', '//*[contains(@class, "file-tabs")]');
    await check(0);
    await tab.page.click('.top [href="#/"]');
    await tab.page.waitForSelector('.workbench', { hidden: true });
    await tab.page.goBack();
    await check(0);
    await tab.page.reload();
    await check(0);
    await tab.page.goto(`${site.url}#/lab/kv`);
    await tab.text('.sheet h1', 'key/value');
    await tab.page.goto(`${site.url}#/lab/raft`);
    await check(0);
    await tab.click('简体中文');
    await tab.text('.lab-tabs', '目录');
    await check(150);
  });

  test.each([
    ['#/lab/raft/part-b-log-replication-20-points', 'step-4'],
    ['#/lab/raft/the-simulated-world', 'the-simulated-world'],
    ['?lang=zh-CN#/lab/raft/模拟环境', 'the-simulated-world'],
    ['#/lab/raft/no-such-heading', 'overview'],
  ])('the address %s leads to %s', async (route, page) => {
    await until(await open(route), `location.hash === '#/lab/raft/${page}'`);
  });

  test('a link to a heading inside a page scrolls to it', async () => {
    const tab = await open('#/lab/raft/ranges');
    expect(await read<number>(tab, `${of('#h-ranges')}.getBoundingClientRect().top`)).toBeLessThan(200);
  });
}

function layout(): void {
  test('panes resize by dragging and by key, keep their size, and reset on a double click', async () => {
    const tab = await open('#/lab/raft/start');
    const width = `Math.round(${of('.handout')}.getBoundingClientRect().width)`;
    const [before, height] = await read<[number, number]>(tab, `[${width}, ${of('.results')}.clientHeight]`);
    await tab.page.mouse.move(before + 1, 400);
    await tab.page.mouse.down();
    await tab.page.mouse.move(before + 201, 400, { steps: 4 });
    await tab.page.mouse.up();
    await tab.page.focus('.along-y');
    await tab.page.keyboard.press('ArrowUp');
    await tab.page.reload();
    await tab.text('.cm-content');
    expect(Math.abs((await read<number>(tab, width)) - before - 200)).toBeLessThan(2);
    expect(await read(tab, `${of('.results')}.clientHeight`)).toBeGreaterThan(height);
    await tab.page.click('.along-x', { count: 2 });
    await until(tab, `${width} === ${before}`);
  });

  test('a phone shows one pane at a time, and returns to the step once it has passed', async () => {
    const tab = await open('#/lab/raft/start');
    await tab.page.setViewport({ width: 360, height: 740 });
    await testStep(tab);
    await tab.page.waitForSelector('.failure', { visible: true });
    await tab.page.waitForSelector('.sheet', { hidden: true });
    await tab.click('Handout');
    await pasteAll(tab);
    await testStep(tab);
    await tab.page.waitForSelector('footer.is-done', { visible: true });
    await tab.click('Code');
    await tab.page.waitForSelector('.cm-content', { visible: true });
    expect(await read(tab, `${of('.workbench')}.scrollWidth`)).toBe(360);
  });
}
