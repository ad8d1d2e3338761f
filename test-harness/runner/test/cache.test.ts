import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { keepNote, readCached, readNote, writeCached } from '../src/cache.ts';
import { runChild } from '../src/process/child-process.ts';
import { WORKING_WALLS } from '../src/process/os-walls.ts';
import { folderOf } from './run/echo.ts';

describe('a cache file', () => {
  const content = Buffer.from([0xff, 10, 0, 10]);

  it('returns its bytes, unless any byte of the file changes or it is cut short', () => {
    const file = join(folderOf({}), 'new-folder', 'value');
    writeCached(file, content);
    expect(readCached(file)).toEqual(content);
    const whole = readFileSync(file);
    for (const [at, byte] of whole.entries()) {
      for (const damaged of [whole.with(at, byte ^ 1), whole.subarray(0, at)]) {
        writeFileSync(file, damaged);
        expect(readCached(file)).toBeUndefined();
      }
    }
  });

  it("stays missing if it can't be written", () => {
    const file = join(folderOf({ 'not-a-folder': '' }), 'not-a-folder', 'value');
    writeCached(file, content);
    expect(readCached(file)).toBeUndefined();
  });
});

it("forgets which sandbox layers work when a child doesn't start", async () => {
  keepNote(WORKING_WALLS, 'stale');
  const child = { script: '/no/such/script.cjs', nodeFlags: [], dataMb: 1000, maxLineBytes: 1000 };
  await runChild({ ...child, input: '', onLine: () => undefined });
  expect(readNote(WORKING_WALLS, String)).not.toBe('stale');
});
