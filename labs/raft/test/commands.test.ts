import { expect, it } from 'vitest';
import { showAmong } from '../src/commands.ts';

it('adds the start of the nonce only if another command has the same name', () => {
  expect(showAmong('put#12345678', ['put#12345678', 'get#abcdef00'])).toBe('"put"');
  expect(showAmong('put#12345678', ['put#abcdef00'])).toBe('"put#1234"');
  const long = 'x'.repeat(30);
  expect(showAmong(`${long}#12345678`, [`${long}#abcdef00`])).toBe('"xxxxxxxxxxxx…#1234" (30 characters)');
});
