import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

describe('lockstep explore', () => {
  test('searches random runs for a bug that no test targets, shows it, and saves its progress', async () => {
    const cwd = makeFolder();
    const patch = join(ROOT, 'labs/raft/bugs/two-appliers.json');
    const args = ['explore', 'raft', '--patch', patch, '--minutes', '0.001'];
    const { status, out } = await lockstep(args, { cwd });
    expect(out).toMatch(/raft: \d+ runs?, \d+ with new behavior, a violation/);
    expect(out).toMatch(/✗ raft\/search\/\S*worlds, seed \S+: /);
    expect(status).toBe(1);
    const file = /\.lockstep\/failures\/raft-search-\S+\.json/.exec(out)?.[0] ?? '';
    expect((await lockstep(['replay', file], { cwd })).status).toBe(1);
    expect((await lockstep(args, { cwd })).err).toContain('of an earlier search');
  });
});
