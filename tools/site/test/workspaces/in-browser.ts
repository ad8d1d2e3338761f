/* The actions of two-tabs.ts on the real site: with its editor, its buttons and its tests. */
import * as fc from 'fast-check';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { questionId } from '../../src/formats.ts';
import { databaseAt } from '../../src/workspaces/workspaces.ts';
import { workedStepsOf } from '../saved.ts';
import { ended, insert, testStep } from '../student.ts';
import type { Tab } from '../tab.ts';
import type { Visit } from '../visit.ts';
import { ACTION, play, type Action, type Desk, type Seat } from './two-tabs.ts';

const LAB = '#/lab/raft/step-0.1';
const QUESTION = '#/questions/raft/3/step-3';
const WORKSPACE = { lab: 'raft', question: questionId('raft', '3') };

/** Lets a tab's session say that its database is full, and how far its clock is ahead. Both outlast a reload. */
const CONDITIONS = `if (window === top) {
  const { put } = IDBObjectStore.prototype;
  IDBObjectStore.prototype.put = function (...args) {
    if (sessionStorage.isFull === 'true') throw new DOMException('Full', 'QuotaExceededError');
    return put.apply(this, args);
  };
  const { now } = Date;
  Date.now = () => now() + Number(sessionStorage.aheadMs ?? 0);
}`;

/** Plays a seed's actions after a step has passed, so that even a short sequence has a tick to keep. */
export async function playInBrowser(visit: Visit, seed: number, length: number): Promise<void> {
  const opening: Action[] = [
    { tab: 0, kind: 'open', isSolved: true },
    { tab: 1, kind: 'test' },
  ];
  await play(await deskIn(visit), [
    ...opening,
    ...(await fc.sample(fc.noBias(ACTION), { seed, numRuns: length })),
  ]);
}

async function deskIn({ open, site, folder }: Visit): Promise<Desk> {
  const [first] = workedStepsOf('raft');
  const [starter = '', solved = ''] = [first?.before['raft.ts'], first?.after['raft.ts']];
  const openTab = async (): Promise<Tab> => {
    const tab = await open('about:blank');
    tab.page.on('dialog', (dialog) => void dialog.accept().catch(() => undefined));
    await tab.page.evaluateOnNewDocument(CONDITIONS);
    await tab.page.goto(site.url + LAB);
    await tab.text('.cm-content');
    return tab;
  };
  const tabs = [await openTab(), await openTab()] as const;
  const inBoth = async (script: string): Promise<void> =>
    void (await Promise.all(tabs.map((tab) => tab.read(script))));
  const state = { isFull: false, aheadMs: 0, round: 0 };
  return {
    seats: [seatAt(tabs[0], folder, first?.before ?? {}), seatAt(tabs[1], folder, first?.before ?? {})],
    starter,
    solved,
    setFull: (isFull) => inBoth(`sessionStorage.isFull = ${(state.isFull = isFull)}`),
    clear: async () => {
      await tabs[0].read(`new Promise((done) => {
        localStorage.clear();
        indexedDB.deleteDatabase(${JSON.stringify(databaseAt(site.url))}).onsuccess = () => done();
      })`);
    },
    wait: (ms) => inBoth(`sessionStorage.aheadMs = ${(state.aheadMs += ms)}`),
    settle: async () => {
      await inBoth('lockstepWorkspaces.sync()');
      if (state.isFull) return;
      // Messages keep their order, so a tab that has heard of the other's last note has heard of all before it.
      state.round++;
      for (const [i, tab] of tabs.entries())
        await tab.read(`lockstepWorkspaces.setNote('tab ${i}', ${state.round})`);
      for (const [i, tab] of tabs.entries())
        await tab.until(`lockstepWorkspaces.note('tab ${1 - i}') === ${state.round}`);
    },
  };
}

function seatAt(tab: Tab, folder: string, starter: object): Seat {
  const { page } = tab;
  const files = `(lockstepWorkspaces.head('raft')?.files ?? ${JSON.stringify(starter)})`;
  const toEnd = async (): Promise<void> => {
    await page.bringToFront();
    await (await page.waitForSelector('.cm-content[aria-label="raft.ts"]'))?.focus();
    await tab.control('End');
  };
  /** The editor reads what was typed from the page a moment later. */
  const type = async (line: string, workspace = 'raft'): Promise<void> => {
    await toEnd();
    await page.keyboard.type(line);
    await tab.until(
      `lockstepWorkspaces.head('${workspace}')?.files['raft.ts'].includes(${JSON.stringify(line)})`,
    );
  };
  const goTo = async (address: string, step: string): Promise<void> => {
    await page.bringToFront();
    await tab.read(`location.hash = '${address}'`);
    await page.waitForSelector(`.segments .current[title^="${step}. "]`);
  };
  return {
    text: () => tab.read(`${files}['raft.ts']`),
    type,
    typeAtOnce: (line) =>
      tab.read(`((files) => lockstepWorkspaces.save(
        'raft', { ...files, 'raft.ts': files['raft.ts'] + ${JSON.stringify(line)} }, 'typing'))(${files})`),
    erase: async (count) => {
      await toEnd();
      for (let i = 0; i < count; i++) await page.keyboard.press('Backspace');
    },
    paste: async (text) => {
      await toEnd();
      await tab.control('a');
      await insert(tab, text);
      await tab.until(`${files}['raft.ts'] === ${JSON.stringify(text)}`);
    },
    openFile: async (text) => {
      const path = join(mkdtempSync(join(folder, 'opened-')), 'raft.ts');
      writeFileSync(path, text);
      await page.bringToFront();
      await tab.upload(path);
    },
    restore: async (index) => {
      await page.bringToFront();
      await tab.click('History');
      await tab.click('Restore', `//dialog//li[${index + 1}]`);
      await page.waitForSelector('.history', { hidden: true });
    },
    test: async () => {
      await goTo(LAB, '0.1');
      await page.waitForSelector('.test-step');
      await testStep(tab);
      await goTo(LAB, '0.1');
    },
    stop: () => startAndStop(tab),
    answer: async (line) => {
      await goTo(QUESTION, '3');
      await type(line, WORKSPACE.question);
      await goTo(LAB, '0.1');
    },
    reload: async () => {
      await page.bringToFront();
      await page.reload();
      await tab.text('.cm-content');
    },
    ...viewOf(tab),
  };
}

async function startAndStop(tab: Tab): Promise<void> {
  await tab.page.bringToFront();
  // The page renders the Stop button in a microtask, before any worker can have answered.
  await tab.read(`(async (button) => {
    button.click();
    for (let i = 0; i < 100 && !button.textContent.includes('Stop'); i++) await undefined;
    button.click();
  })(document.querySelector('.controls .primary'))`);
  await ended(tab);
}

function viewOf(tab: Tab): Pick<Seat, 'saysSaved' | 'hasTick' | 'passingRuns' | 'history'> {
  const textOf = (workspace: string): string =>
    `lockstepWorkspaces.filesOf('${workspace}', code).then((files) => files?.['raft.ts'])`;
  return {
    saysSaved: () => tab.read(`document.querySelector('.unsaved') === null`),
    hasTick: () => tab.read(`/is-pass/.test(document.querySelector('.segments [title^="0.1"]').className)`),
    passingRuns: () =>
      tab.read(`Promise.all(
        lockstepWorkspaces.runs('raft').filter(({ status }) => status === 'pass')
          .map(({ code }) => ${textOf('raft')}))`),
    history: (of) =>
      tab.read(`lockstepWorkspaces.history('${WORKSPACE[of]}').then((all) => Promise.all(all.map(
        async ({ code, passed, keptFor }) => ({
          text: await ${textOf(WORKSPACE[of])},
          hasPassed: passed.length > 0,
          isKept: passed.length > 0 || keptFor !== undefined,
        }))))`),
  };
}
