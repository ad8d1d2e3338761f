import { expect, test } from 'vitest';
import { exportsOf, releasedExports } from '../src/released-exports.ts';

test.each([...releasedExports()])('%s still exports every name that it has released', (specifier, names) => {
  const current = new Set(exportsOf(specifier));
  expect(names.filter((name) => !current.has(name))).toEqual([]);
});
