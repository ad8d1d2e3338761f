import { expect, test } from 'vitest';
import { failedRow } from '../../src/run/failed-row.ts';
import { changedHash } from '../../src/vitest/trace-hashes.ts';
import { echoLab } from '../run/echo.ts';

const run = (seed: string, traceHash: string) => ({
  ...failedRow({ test: 'echo/A/one', seed }, { kind: 'crash', property: 'p', message: 'm' }),
  traceHash,
});

test('a run of seed 1 must have the pinned hash, and the complaint says how to pin another', async () => {
  const lab = await echoLab();
  const pinned = new Map([['echo/A/one', 'aa']]);
  expect(changedHash(lab, pinned, [run('2', 'bb'), run('1', 'aa')])).toBeUndefined();
  expect(changedHash(lab, pinned, [run('1', 'bb')])).toMatch(/from aa to bb.*`npm run hashes -- echo`/);
  expect(changedHash(lab, new Map(), [run('1', 'bb')])).toContain('has no pinned trace hash');
});
