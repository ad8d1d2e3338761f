import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../src/files.ts';
import { emptyParts, packagesOf, PARTS, record } from '../src/full-run.ts';

test('the weekly workflow runs every part of the full run', () => {
  const workflow = readFileSync(join(ROOT, '.github/workflows/test.yml'), 'utf8');
  expect(workflow).toContain(`part: [${PARTS.join(', ')}]`);
});

test('the part "rest" has exactly the packages that no other part has', () => {
  const [flag, others] = packagesOf(PARTS.filter((part) => part !== 'rest')) ?? [];
  expect([flag, packagesOf(['rest'])]).toEqual(['--projects', ['--exclude', `tag:work,${others}`]]);
  expect([packagesOf(PARTS), packagesOf(['searches'])]).toEqual([['--exclude', 'tag:work'], undefined]);
});

test("a failed part's record stays until that part passes", () => {
  const root = mkdtempSync(join(tmpdir(), 'records-'));
  const [go, site] = [
    { path: 'tools/go/test/a.test.ts', seconds: 6, isOk: true },
    { path: 'tools/site/test/b.test.ts', seconds: 60, isOk: true },
  ];
  const linesOf = (parts: string[], ...outcomes: (typeof go)[]) =>
    record(parts, outcomes, root).slice(1).join('\n');
  expect(linesOf(['go', 'site'], go, { ...go, isOk: false }, site)).toMatch(
    /^✗ go +0.2 min\n✓ site +1.0 min$/,
  );
  expect(linesOf(['site'], site)).toMatch(/^✗ go +failed in an earlier run/);
  expect(readFileSync(join(root, 'dist/full-run/go.tsv'), 'utf8')).toContain(`failed\t6\t${go.path}`);
  expect(linesOf(['go']), 'a part in which nothing ran').toMatch(/^✗ go/);
  expect(linesOf(['go'], go) + linesOf(['site'], site)).not.toContain('✗');
});

test("one part's tests don't hide that nothing ran in another", () => {
  expect(emptyParts(['labs', 'go'], [{ path: 'tools/go/test/a.test.ts', seconds: 1, isOk: true }])).toEqual([
    'labs',
  ]);
});
