import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../src/files.ts';
import { packagesOf, PARTS } from '../src/full-run.ts';

test('the weekly workflow runs every part of the full run', () => {
  const workflow = readFileSync(join(ROOT, '.github/workflows/test.yml'), 'utf8');
  expect(workflow).toContain(`part: [${PARTS.join(', ')}]`);
});

test('the part "rest" has exactly the packages that no other part has', () => {
  const [flag, others] = packagesOf(PARTS.filter((part) => part !== 'rest')) ?? [];
  expect([flag, packagesOf(['rest'])]).toEqual(['--projects', ['--exclude', others]]);
  expect([packagesOf(PARTS), packagesOf(['searches'])]).toEqual([[], undefined]);
});
