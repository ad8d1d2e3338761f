import { expect, test } from 'vitest';
import { renderComparisonPage } from '../src/index.ts';

test('the comparison page has a column and a run for each algorithm, and escapes text', () => {
  const page = renderComparisonPage({
    figures: [{ name: 'calls for a <command>', values: [2, undefined] }],
    runs: [
      { title: 'Raft', page: 'raft.html' },
      { title: 'Zab', page: 'zab.html' },
    ],
    about: 'A leader returns.',
  });
  expect(page).toContain('calls for a &lt;command');
  expect(page).toMatch(/<td>2<\/td><td>–<\/td>/);
  expect(page).toContain('href="zab.html"');
  expect(page).toContain('<iframe src="zab.html"');
});
