import { expect, it } from 'vitest';
import { describeProcessExit } from '../src/index.ts';

const NODE = '\n\nNode.js v20.20.2\n';

it.each([
  [
    'code that is not written yet',
    `x.cjs:7\n    throw it;\n    ^\n\nNotImplemented: part A\n    at worker (x.ts:7:3)${NODE}`,
    'it exited with status 1: NotImplemented: part A',
  ],
  [
    'an error',
    `x.cjs:1\nnull.x;\n     ^\n\nTypeError: no x\n    at y (x.ts:1:3)${NODE}`,
    'it exited with status 1: TypeError: no x',
  ],
  ['its last words', `full\nno place left${NODE}`, 'it exited with status 1: no place left'],
  ['nothing', '', 'it exited with status 1'],
])('a process that ends with %s', (_, output, text) => {
  expect(describeProcessExit({ status: 1, signal: null, output })).toBe(text);
});
