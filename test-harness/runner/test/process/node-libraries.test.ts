import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { nodeLibraries } from '../../src/process/node-libraries.ts';

test("the sandbox gets the libraries of a dynamically linked Node, but no addon and none of the system's", () => {
  const loaded = ['linux-vdso.so.1', '/env/bin/../lib/libnode.so.137', '/lib/libc.so.6', '/app/a.node'];
  expect(nodeLibraries(loaded)).toEqual([resolve('/env/lib/libnode.so.137')]);
});
