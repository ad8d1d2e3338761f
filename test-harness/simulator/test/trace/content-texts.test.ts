import { expect, test } from 'vitest';
import { ContentTexts } from '../../src/trace/content-texts.ts';

test('repeated content is formatted once, and different content with the same hash is formatted again', () => {
  const texts = new ContentTexts();
  const first = texts.of({ term: 1 }, 7, 10);
  expect(texts.of({ term: 1 }, 7, 10)).toBe(first);
  expect(texts.of({ term: 1000 }, 7, 11).preview).toBe('{term: 1000}');
});

test('a long content has a short preview and a longer detail', () => {
  const content = Array.from({ length: 20 }, () => 'x'.repeat(80));
  const text = new ContentTexts().of(content, 1, 1);
  expect([text.preview, text.detail(content).length]).toEqual(['[20 items]', 1680]);
});

test('a list of one is "1 item"', () => {
  expect(new ContentTexts().of({ a: { b: [1] } }, 1, 1).preview).toBe('{a: {b: [1 item]}}');
});
