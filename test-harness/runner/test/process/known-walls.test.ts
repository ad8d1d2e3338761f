import { afterAll, describe, expect, it } from 'vitest';
import { areKnownToWork, forgetWalls, rememberWalls } from '../../src/process/known-walls.ts';
import { runChild } from '../../src/process/child-process.ts';

afterAll(forgetWalls);

// Other systems do not say what state they are in, so nothing is remembered there.
const isLinux = process.platform === 'linux';

describe('walls that were seen to stand', () => {
  it('are known the next time, and others are not', () => {
    rememberWalls(['limits']);
    expect(areKnownToWork(['limits'])).toBe(isLinux);
    expect(areKnownToWork(['limits', 'bubblewrap'])).toBe(false);
  });

  it('are tried out again when a child did not start', async () => {
    rememberWalls(['limits']);
    const child = { script: '/no/such/script.cjs', nodeFlags: [], dataMb: 1000, maxLineBytes: 1000 };
    await runChild({ ...child, input: '', onLine: () => undefined });
    expect(areKnownToWork(['limits'])).toBe(false);
  });
});
