import { expect } from 'vitest';
import { textsOf } from '../../viewer/test/browser.ts';
import RELEASED from './samples/storage-56dda278.json' with { type: 'json' };
import SPLIT_STEP from './samples/storage-f9bf7f42.json' with { type: 'json' };
import { testIn } from './visit.ts';

const test = testIn('chromium');

test('a student who passed steps 8a and 8b in 56dda278 finds their code, ticks and failure at 8c', async ({
  open,
  openLab,
}) => {
  await (await open('#/course')).read(`void Object.assign(localStorage, ${JSON.stringify(RELEASED)})`);
  const tab = await openLab('#/lab/primary-backup');
  expect(await tab.text('.sheet h1 .number')).toBe('8c');
  expect(await textsOf(tab.page, '.file-tabs button')).toEqual(
    expect.arrayContaining(['backup.ts', 'channel.ts', 'inbox.ts', 'primary.ts', 'server.ts', 'signal.ts']),
  );
  const ticked = await tab.read<string[]>(
    `[...document.querySelectorAll('.segments .is-pass')].map(({ title }) => title)`,
  );
  expect(ticked.map((title) => /^\w+/.exec(title)?.[0])).toEqual(['8a', '8b']);
  expect(await tab.text('.results .failure')).toContain('the guest sent packet 5');
});

test('a student who passed step 2.1 in f9bf7f42 finds their code, tick and failure at 2.2', async ({
  open,
  openLab,
}) => {
  await (await open('#/course')).read(`void Object.assign(localStorage, ${JSON.stringify(SPLIT_STEP)})`);
  const tab = await openLab('#/lab/primary-backup');
  expect(await tab.text('.sheet h1 .number')).toBe('2.2');
  expect(await textsOf(tab.page, '.file-tabs button')).toContain('channel.ts');
  expect(
    await tab.read(`[...document.querySelectorAll('.segments .is-pass')].map(({ title }) => title)`),
  ).toEqual(['2.1. Log the inputs']);
  expect(await tab.text('.results .failure')).toContain('the random word 569034388');
});
