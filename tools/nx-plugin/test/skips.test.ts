import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { ViteUserConfig } from 'vitest/config';
import { startVitest } from 'vitest/node';
import { skipsIn } from '../src/executors/test/skips.ts';

const FILES = {
  'tiers.test.js':
    "test('quick', () => {}); describe('slow', { tags: 'full' }, () => test('one', () => {}));",
  'wine.test.js': "describe.runIf(false)('needs Wine', () => { test('a', () => {}); test('b', () => {}); });",
  'go.test.js': "test('builds', { tags: 'ci' }, (context) => context.skip('no Go'));",
};

test('a skipped test is named, unless it belongs to a higher tier', { tags: 'ci' }, async () => {
  const root = mkdtempSync(join(tmpdir(), 'skips-'));
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(root, name), text);
  const tags = [{ name: 'ci' }, { name: 'full', skip: true }];
  const options = {
    root,
    config: false as const,
    globals: true,
    watch: false,
    maxWorkers: 1,
    reporters: [{}],
  };
  const vitest = await startVitest('test', [], options, { test: { tags } } satisfies ViteUserConfig);
  await vitest.close();
  expect(skipsIn(vitest.state.getTestModules(), root).toSorted()).toEqual([
    'go.test.js: skipped 1 (no Go)',
    'wine.test.js: skipped 2 (needs Wine > a)',
  ]);
});
