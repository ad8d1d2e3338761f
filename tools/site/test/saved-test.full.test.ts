import { inThisTurn } from '@lockstep/runner/vitest';
import { unzipSync } from 'fflate';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { overlapsIn } from '../../viewer/test/overlaps.ts';
import { pressByKeys, seek } from './controls.ts';
import { labOf, type Click } from './player.ts';
import { SOLUTIONS } from './solutions.ts';
import { lockstep, type Tab } from './tab.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

/** For each lab: a challenge, and a bug that its solution exposes. */
const JOURNEYS = [
  ['raft', 'two-leaders', 'vote-not-persisted'],
  ['paxos', 'lost-write', 'earlier-ballots-counted'],
  ['zab', 'lost-write', 'old-end-kept'],
  ['kv', 'executed-twice', 'no-duplicate-detection'],
  ['shardkv', 'moved-retry', 'sessions-left-behind'],
  ['dynamo', 'diverged', 'told-once'],
  ['mapreduce', 'lost-work', 'finished-maps-not-redone'],
  ['primary-backup', 'lost-reply', 'output-before-ack'],
] as const;

async function make(tab: Tab, [atMs, name]: Click): Promise<void> {
  await seek(tab, atMs - 1);
  const [title = '', label] = name.split(': ');
  const isDrop = name.startsWith('Drop ');
  const isButton = (text: string): string =>
    `it.tagName === 'BUTTON' && it.textContent.startsWith('${text}')`;
  await pressByKeys(
    tab,
    label === undefined
      ? `it.ariaLabel?.startsWith('${name.replace(/^Drop /, '')}')`
      : `${isButton(label)} && it.closest('[aria-label="${title}"]')`,
  );
  if (isDrop) await pressByKeys(tab, isButton('Drop this message'));
}

for (const [lab, id, bug] of inThisTurn(JOURNEYS))
  test(`a challenge of ${lab} is solved by keyboard, and becomes a test that finds a bug`, async ({
    open,
    folder,
  }) => {
    const [untilMs = 0, ...clicks] = SOLUTIONS[lab]?.[id] ?? [];
    const tab = await open(`#/playground/${lab}/${id}`);
    await tab.page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
    for (const click of clicks) {
      await make(tab, click);
      expect(await overlapsIn(tab.page)).toEqual([]);
    }
    await seek(tab, untilMs);
    await tab.text('.rulings', 'Solved');
    expect(await overlapsIn(tab.page)).toEqual([]);
    await tab.click('Save as a test');
    await tab.text('.save-test', 'Our correct code passes this test.');
    await tab.click('Add to my tests');
    await tab.text('.cm-content', `@lockstep/lab-${lab}/test`);
    // The work is still the starter.
    await tab.text('.results', '0 passed, 1 failed');
    for (const [path, bytes] of Object.entries(unzipSync(await tab.download('Download')))) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), bytes);
    }
    const [file = ''] = await tab.read<string[]>(
      `[...document.querySelectorAll('.file-tabs [aria-pressed=true]')].map((one) => one.title)`,
    );
    const run = (cwd: string, ...more: string[]) =>
      lockstep(cwd, 'test', lab, '--part', 'T', '--seeds', '1', ...more);
    expect(await run(folder, '--impl', '.')).toMatchObject({
      status: 1,
      out: expect.stringContaining(`${lab}/T/`),
    });
    // Inside the student's folder, the command would test the student's code.
    const onReference = (...more: string[]) =>
      run(mkdtempSync(join(tmpdir(), 'lockstep-elsewhere-')), '--suite', join(folder, file), ...more);
    expect(await onReference('--patch', join(labOf(lab).folder, 'bugs', `${bug}.json`))).toMatchObject({
      status: 1,
    });
    expect(await onReference()).toMatchObject({ status: 0 });
  });

test("a test has the moves after a rewind, and isn't offered if our code fails it", async ({ open }) => {
  const play = async (): Promise<Tab> => {
    const [untilMs = 0, ...clicks] = SOLUTIONS['kv']?.['executed-twice'] ?? [];
    const tab = await open('#/playground/kv/executed-twice');
    await tab.page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
    for (const click of clicks) await make(tab, click);
    await seek(tab, untilMs);
    await seek(tab, 1);
    return tab;
  };
  const buttons = `[...document.querySelectorAll('.save-test button:enabled')].map((one) => one.textContent)`;
  const fair = await play();
  await fair.click('Save as a test');
  expect(await fair.text('.save-test', 'Our correct code passes')).toMatch(
    /c1\.append.*drop.*c1\.get.*scenario\.end/s,
  );
  expect(await fair.read(buttons)).toEqual(['Add to my tests', 'Download the file', 'Close']);

  const unfair = await play();
  // Serve the challenge's faulty store as our correct one.
  await unfair.read(`((original) => {
    const faulty = performance.getEntriesByType('resource').find(({ name }) => name.includes('bug-kv-')).name;
    window.fetch = async (url) => url.includes('reference-kv')
      ? Response.json((await (await original(faulty)).json()).implementation)
      : original(url);
  })(fetch)`);
  await unfair.click('Save as a test');
  await unfair.text('.save-test', "These moves can't make a fair test");
  expect(await unfair.read(buttons)).toEqual(['Close']);
});

const OWN = `import { expect, test } from '@lockstep/lab-raft/test';

test('counts', async (cluster) => {
  await cluster.agree('x');
  expect(cluster.servers.length).toBe(4);
});
`;

async function write(tab: Tab, text: string): Promise<void> {
  // A new file's editor appears after its tab, and a locator waits for it.
  await tab.page.locator('.cm-content').click();
  await tab.control('a');
  await tab.page.keyboard.sendCharacter(text);
}

test("a student's own test has types, fails at its own line, and earns nothing", async ({ openLab }) => {
  const tab = await openLab('#/lab/raft', 'async-loops');
  tab.page.once('dialog', (dialog) => void dialog.accept('mine.lockstep.ts'));
  await tab.click('Files');
  await tab.click('New file');
  await tab.text('.file-tabs [aria-pressed=true]', 'mine.lockstep.ts');
  await write(tab, OWN.replace('agree', 'agre'));
  expect(await tab.text('.cm-lintRange-error', 'agre')).toBe('agre');
  await write(tab, OWN);
  await tab.until(`document.querySelector('.cm-lintRange-error') === null`);
  expect(await tab.run('T')).toMatch(/expected.*4.*3.*mine\.lockstep\.ts:5/is);
  await tab.text('.system', 'term', await tab.timeline());
  await write(tab, OWN.replace('toBe(4)', 'toBe(3)'));
  await tab.click('Run tests');
  await tab.text('.results', '1 passed, 0 failed');
  expect(await tab.text('.workbench')).toMatch(/\b0\s*\/ 100 points/);
  await write(tab, 'test(');
  await tab.click('Run tests');
  await tab.text('.results', 'mine.lockstep.ts:1');
  await tab.page.select('.controls > select', '0');
  await tab.click('Run tests');
  await tab.text('.results', 'passed, 0 failed');
});

test('`__proto__` is an ordinary key, as it is in the grader', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft');
  await write(
    tab,
    "const store = {};\nstore['__proto__'] = 'kept';\nthrow new Error(`got ${store['__proto__']}`);\n",
  );
  expect(await tab.run('0')).toContain('got kept');
});
