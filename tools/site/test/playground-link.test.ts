import { expect, test } from 'vitest';
import { playgroundLink } from '../src/page/lesson/playground-link.ts';

test('a lesson offers challenges only if its lab has some', () => {
  expect(playgroundLink('toy', [{ id: 'split' }])).toEqual(['#/playground/toy/split', 'Try the challenges']);
  expect(playgroundLink('toy', [])).toEqual(['#/playground/toy/', 'Playground']);
});
