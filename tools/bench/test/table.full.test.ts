import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { SCENARIOS } from '../src/table/scenarios.ts';
import { COMMAND, Trial } from '../src/table/trial.ts';

const top = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
afterAll(() => rmSync(top, { recursive: true, force: true }));

test('every scenario runs with its smallest input, and together they run every command', async () => {
  const lines: string[] = [];
  for (const scenario of SCENARIOS) {
    const folder = mkdtempSync(join(top, 'trial-'));
    const trial = new Trial({ root: REPO_ROOT, folder, size: 1, seed: '1', isWarmUp: true });
    await scenario.run(trial);
    expect(trial.measured.size, scenario.name).toBeGreaterThan(0);
    lines.push(...trial.commands);
  }
  const help = execFileSync(process.execPath, [join(REPO_ROOT, COMMAND), '--help', '--lang', 'en'], {
    encoding: 'utf8',
  });
  const commands = help.match(/(?<=^ {2})[a-z]+/gm) ?? [];
  expect(commands).toContain('grade');
  const untimed = commands.filter((name) => !lines.some((line) => line.includes(`${COMMAND}' '${name}'`)));
  expect(untimed).toEqual(['help']);
});
