import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

/** Failure files as each release wrote them, and the code that failed. Never regenerate or edit them. */
const RELEASED = join(ROOT, 'tools/cli/test/fixtures/released-failures');

describe.each([
  ['de04aba-primary-backup.json', 'f7a14141923bd624', 'one primary'],
  ['cd46579-raft.json', 'f1afb6f82df03fb0', 'election safety'],
  ['eecf59b6-primary-backup.json', 'f7a14141923bd624', 'one primary'],
])('the stored failure %s', (file, hash, property) => {
  test('opens, and replays with its hash', async () => {
    const cwd = makeFolder();
    cpSync(RELEASED, cwd, { recursive: true });
    expect(readFileSync(join(cwd, file), 'utf8')).toContain(hash);
    const { status, out } = await lockstep(['replay', file], { cwd });
    expect(out).toContain(property);
    expect(out).toContain(`Trace hash: ${hash}, the same`);
    expect(status).toBe(1);
  });
});
