import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../src/files.ts';
import { limitsPage } from './limits-page.ts';

const PAGE = join(ROOT, 'docs/limits.md');

test('the table of limits matches the constants', () => {
  if (process.env['UPDATE_DOCS'] === '1') writeFileSync(PAGE, limitsPage());
  expect(readFileSync(PAGE, 'utf8')).toBe(limitsPage());
});
