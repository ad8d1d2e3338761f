import { expect, test } from 'vitest';
import { HISTORY } from '../src/index.ts';

test('long texts that were released as strings are still strings', () => {
  const texts: readonly string[] = [HISTORY.english.surplus, HISTORY.english['first without order']];
  expect(texts.map((text) => typeof text)).toEqual(['string', 'string']);
});
