import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { usersFrames } from '../src/errors.ts';

test("a user's frames are told from the harness's, even in folders with the same names", () => {
  const ours = join(import.meta.dirname, '../src/run.ts');
  const users = ['/home/ann/simulator/src/node.ts', '/home/ann/shop/libs/api/src/cart.ts'];
  const frameOf = (file: string): string => `at run (${file}:1:2)`;
  const stack = [ours, pathToFileURL(ours).href, ...users].map((file) => `    ${frameOf(file)}`).join('\n');
  expect(usersFrames({ stack })).toBe(users.map(frameOf).join('\n'));
});
