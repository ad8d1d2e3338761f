import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { execSync } from 'node:child_process';
import { cpSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkText, documentsIn } from '../src/documents.ts';

test("every link in the package's pages leads to something in the package", () => {
  const listing = execSync('npm pack --dry-run --ignore-scripts --json', {
    cwd: REPO_ROOT,
    encoding: 'utf8',
  });
  const [{ files }] = Object.values(JSON.parse(listing)) as [{ files: { path: string }[] }];
  const root = mkdtempSync(join(tmpdir(), 'links-'));
  for (const { path } of files)
    if (!path.startsWith('dist/')) cpSync(join(REPO_ROOT, path), join(root, path));
  const pages = documentsIn(root);
  expect(pages).toContain(join(root, 'labs/README.md'));
  expect(pages.flatMap((page) => checkText(root, page))).toEqual([]);
});
