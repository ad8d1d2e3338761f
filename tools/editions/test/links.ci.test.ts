import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { execSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkText, documentsIn } from '../../checks/src/documents.ts';
import { emptyFolder } from './installed.ts';

test("every link in the package's pages leads to something in the package", () => {
  const listing = execSync('npm pack --dry-run --ignore-scripts --json', {
    cwd: REPO_ROOT,
    encoding: 'utf8',
  });
  const [{ files }] = Object.values(JSON.parse(listing)) as [{ files: { path: string }[] }];
  const root = emptyFolder();
  for (const { path } of files)
    if (!path.startsWith('dist/')) cpSync(join(REPO_ROOT, path), join(root, path));
  const pages = documentsIn(root);
  expect(pages).toContain(join(root, 'labs/README.md'));
  expect(pages.flatMap((page) => checkText(root, page))).toEqual([]);
});
