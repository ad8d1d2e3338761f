import { expect, test } from 'vitest';
import { buildCache } from '../src/build/compile.ts';

test("installing bubblewrap changes Go's cache only if the compiler then runs as a different user", () => {
  expect(buildCache(['bubblewrap'], 0)).not.toBe(buildCache(['other-user'], 0));
  expect(buildCache(['bubblewrap'], 1000)).toBe(buildCache([], 1000));
});
