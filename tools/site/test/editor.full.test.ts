import { expect } from 'vitest';
import type { Files } from '@lockstep/handouts/files';
import type { LabContent } from '../src/formats.ts';
import { chord, find, write } from './student.ts';
import type { Tab } from './tab.ts';
import { testIn, testWithFirefox } from './visit.ts';

const test = testIn('chromium');
const testInBoth = testWithFirefox();
const saved = (tab: Tab) => tab.read<Files>(`lockstepWorkspaces.head('raft').files`);

testInBoth("the editor completes, explains and checks with the contract's types", async ({ open }) => {
  const tab = await open('#/lab/raft');
  await (await tab.page.waitForSelector('.cm-content'))?.click();
  await tab.control('End');
  await tab.page.keyboard.type('declare const h: Host; h.serv', { delay: 20 });
  await tab.text('.cm-tooltip-autocomplete', 'serve');
  expect(await tab.text('.explanation', 'Host.serve')).toMatch(/\n(\w+ ){4}/);
  await tab.page.keyboard.press('Escape');
  await tab.text('.cm-lintRange-error', 'serv');
});

test('names lead to their definitions, are imported on completion, and calls show their parameters', async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/raft/start');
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
  await tab.until(
    `/import {[^}]*RpcError[^}]*} from '@lockstep.api'/.test(lockstepWorkspaces.head('raft').files['raft.ts'])`,
  );
  await tab.page.keyboard.down('Control');
  await (await tab.page.waitForSelector('xpath///*[@class="cm-line"]//span[. = "RaftInspection"]'))?.click();
  await tab.page.keyboard.up('Control');
  await tab.text('.cm-activeLine', 'interface RaftInspection');
});

test('text of several lines that arrives as typing keeps every line break', async ({ openLab, site }) => {
  const tab = await openLab('#/lab/raft/start');
  await write(tab, [['raft.ts', 'void command;', 'one;\ntwo;']]);
  const { starter } = site.asset<LabContent>('en/raft.json');
  expect((await saved(tab))['raft.ts']).toBe(starter['raft.ts']?.replace('void command;', 'one;\ntwo;'));
});

test('files are created, renamed and deleted, and the history previews and restores them', async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/raft/start');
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
  await tab.text('.preview', 'entries.ts');
  await tab.text('.preview [data-change="+"]', '// mine');
  await tab.click('The starter');
  await tab.text('.preview', 'your current code');
  await tab.click('Restore');
  await tab.text('.file-tabs', 'entries.ts');
  for (const item of ['Open files or zip', 'Open folder'])
    await Promise.all([tab.page.waitForFileChooser().then((chooser) => chooser.cancel()), choose(item)]);
});

test('the first Tab and Ctrl+E each reach the editor', async ({ openLab }) => {
  const tab = await openLab('#/lab/kv/the-contract');
  for (const key of ['Tab', 'Enter'] as const) await tab.page.keyboard.press(key);
  await tab.page.waitForSelector('.cm-content:focus');
  await tab.page.click('.sheet h1');
  await chord(tab, 'Control', 'e');
  await tab.page.waitForSelector('.cm-content:focus');
  expect(await tab.read('String(getSelection())')).toBe('');
  await tab.page.click('.brand');
  await tab.page.waitForSelector('.skip', { hidden: true });
});
