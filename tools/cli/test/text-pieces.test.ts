import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { textPieces } from '../src/histories/text-pieces.ts';

test('one invalid byte in a history leaves the valid characters of its line alone', async () => {
  const bytes = Buffer.concat([Buffer.from('café\ncafé 键 '), Buffer.from([0xff, 0x0a])]);
  let text = '';
  for await (const piece of textPieces(Readable.from([bytes]))) text += piece;
  expect(text).toBe('café\ncafé 键 ÿ\n');
});
