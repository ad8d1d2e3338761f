import { expect } from 'vitest';
import { textsOf } from '../../viewer/test/browser.ts';
import { chord, continueFromOurs, downloaded, newFile, pasteAll, testStep, typeAtStart } from './student.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

const OWN_TEST = 'tests/mine.lockstep.ts';

test('an entry says what it passed and why it is kept, and shows its difference', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/start');
  await pasteAll(tab);
  expect(await testStep(tab)).toContain('1 passed');
  await typeAtStart(tab, '// after the pass\n');
  await continueFromOurs(tab);
  await typeAtStart(tab, '// on our code\n');
  await tab.click('History');
  await tab.text('.history ul', 'The starter');
  expect(await textsOf(tab.page, '.history li')).toEqual([
    expect.stringMatching(/Your edit.*current/s),
    expect.stringContaining('Our code'),
    expect.stringContaining('Kept from before you continued from ours'),
    expect.stringContaining('passed step 0.1'),
    // The last paste replaced some lines, so the code before it is a version too.
    expect.stringContaining('Your edit'),
    expect.stringContaining('The starter'),
  ]);
  await tab.click('Kept from before');
  await tab.text('.preview', '// after the pass');
  expect(await textsOf(tab.page, '.preview [data-change="-"]')).toContain('// on our code\n');
  await tab.page.click('.history [type=checkbox]');
  expect(await tab.text('.history ul')).not.toContain('Kept from before');
});

test('of 2,000 versions, the dialog lists a page and reads the files of one', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/start');
  await tab.read(`(async () => {
    for (let i = 1; i <= 2000; i++) {
      lockstepWorkspaces.save('raft', { 'raft.ts': '// version ' + i + '\\n' }, 'opened');
      if (i % 50 === 0) await lockstepWorkspaces.sync();
    }
    const { filesOf } = Object.getPrototypeOf(lockstepWorkspaces);
    window.reads = 0;
    lockstepWorkspaces.filesOf = (...all) => (reads++, filesOf.apply(lockstepWorkspaces, all));
  })()`);
  await tab.click('History');
  await tab.text('.preview', '// version 1999');
  expect(await tab.page.$$('.history [aria-pressed]')).toHaveLength(50);
  expect(await tab.read('reads')).toBe(1);
  await tab.click('Show older versions (1951)');
  await tab.click('Restore', '(//dialog//li)[100]');
  await tab.text('.cm-content', '// version 1901');
});

test('own tests outlast our code, the starter and an older version', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/step-0.2');
  await typeAtStart(tab, '// before the test\n');
  await continueFromOurs(tab);
  await newFile(tab, OWN_TEST);
  await typeAtStart(tab, '// my test');
  const restore = async (entry: string): Promise<void> => {
    await tab.click('History');
    await tab.click('Restore', `(//dialog//li[contains(., "${entry}")])[last()]`);
    await tab.page.waitForSelector('.history', { hidden: true });
  };
  const codes = new Set<string | undefined>();
  for (const replace of [
    () => restore('The starter'),
    () => continueFromOurs(tab),
    () => restore('Your edit'),
  ]) {
    await replace();
    const files = await downloaded(tab);
    expect(files[OWN_TEST]).toBe('// my test');
    codes.add(files['raft.ts']);
  }
  expect(codes.size).toBe(3);
});

test("Undo takes back this tab's typing and pasting, and never another tab's", async ({ openLab }) => {
  const [first, second] = [await openLab('#/lab/raft/start'), await openLab('#/lab/raft/start')];
  const starter = (await downloaded(second))['raft.ts'];
  await typeAtStart(first, '// first\n');
  await first.click('Paste it for me');
  await second.page.bringToFront();
  await second.page.waitForSelector('.sample[data-state=pasted]');
  await typeAtStart(second, '// second\n');
  await typeAtStart(first, '');
  await first.text('.cm-content', '// second');
  for (let i = 0; i < 4; i++) await chord(first, 'Control', 'z');
  expect((await downloaded(first))['raft.ts']).toBe(`// second\n${starter}`);
});

test('while saving fails, every page says so, also after a reload, until it works again', async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/raft/start');
  const fill = `{
    const { put } = IDBObjectStore.prototype;
    window.isFull = true;
    IDBObjectStore.prototype.put = function (...all) {
      if (isFull) throw new DOMException('full', 'QuotaExceededError');
      return put.apply(this, all);
    };
  }`;
  await tab.page.evaluateOnNewDocument(fill);
  await tab.read(`void (() => ${fill})()`);
  await typeAtStart(tab, '// not stored yet\n');
  await tab.text('.unsaved', 'storage is full');
  tab.page.on('dialog', (dialog) => void dialog.accept().catch(() => undefined));
  await tab.page.reload();
  await tab.text('.cm-content', '// not stored yet');
  expect(await tab.page.$('.saved')).toBeNull();
  await tab.click('Questions');
  await tab.text('.questions');
  await tab.text('.unsaved', 'storage is full');
  await tab.read('isFull = false');
  await tab.page.waitForSelector('.unsaved', { hidden: true });
});
