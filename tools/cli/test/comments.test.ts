import { displayWidth } from '@lockstep/test-harness/trace';
import { expect, test } from 'vitest';
import { localizerFor } from '../src/language/translate.ts';
import { withComments } from '../src/labs/comments.ts';
import { contractFiles } from '../src/labs/work-settings.ts';

const codeOf = (source: string): string => source.replace(/\/\/.*|\/\*[^]*?\*\//g, '').replace(/\s+/g, ' ');

test('a comment without a translation keeps its English text and its line breaks', () => {
  const source = '/**\n * One.\n *\n * Two.\n */\ntype A = 1; // three\n';
  expect(withComments(source, (text) => text)).toBe(source);
});

test('a long translation is wrapped with a hanging indent, and its links stay whole', () => {
  const translated = withComments('/** A. */', () => `- ${'字'.repeat(48)} {@link Host}。`);
  expect(translated).toBe(`/**\n * - ${'字'.repeat(48)}\n *   {@link Host}。\n */`);
});

test('every line of a wrapped line comment is a comment', () => {
  expect(withComments('  // A.', () => '字'.repeat(53))).toBe(`  // ${'字'.repeat(52)}\n  // 字`);
});

test('Chinese contracts have the code of the English ones, and their Chinese lines fit 110 columns', () => {
  const [english, chinese] = [contractFiles(localizerFor('en')), contractFiles(localizerFor('zh-CN'))];
  expect(Object.values(chinese).map(codeOf)).toEqual(Object.values(english).map(codeOf));
  const lines = Object.values(chinese).flatMap((text) => text.match(/^.*\p{Script=Han}.*$/gmu) ?? []);
  expect(lines.length).toBeGreaterThan(100);
  expect(lines.filter((line) => displayWidth(line) > 110)).toEqual([]);
});
