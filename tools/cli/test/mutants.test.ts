import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { mutantsSchema } from '../src/commands/mutants/mutants.ts';
import { lockstep, makeFolder } from './run-cli.ts';

describe('lockstep mutants', () => {
  test('tries a sample, shows the survivors, and writes the outcomes', { tags: 'full' }, async () => {
    const cwd = makeFolder();
    const args = ['mutants', 'raft', '--file', 'rules.ts', '--part', 'A', '--sample', '3', '--seeds', '1'];
    const { status, out, err } = await lockstep([...args, '--json', 'mutants.json'], { cwd });
    const report = mutantsSchema.parse(JSON.parse(readFileSync(join(cwd, 'mutants.json'), 'utf8')));
    expect(report.mutants).toHaveLength(3);
    expect(report.mutants.every(({ file }) => file === 'rules.ts')).toBe(true);
    const killed = report.mutants.filter(({ fate }) => fate === 'killed');
    expect(killed.length).toBeGreaterThan(0);
    expect(killed.every(({ killer }) => killer?.test.startsWith('raft/') === true)).toBe(true);
    const open = report.mutants.filter(
      ({ fate, explanation }) => ['survived', 'unreached'].includes(fate) && explanation === undefined,
    );
    for (const { file, line } of open) expect(out).toContain(`${file}:${line}`);
    expect(out).toContain(`${killed.length} of 3 mutants killed`);
    expect(err).toContain('3 mutants of');
    expect(status).toBe(open.length === 0 ? 0 : 1);

    const again = await lockstep([...args, '--again', 'mutants.json'], { cwd });
    const expected = open.length === 0 ? 'nothing to test' : `0 of ${open.length} mutant`;
    expect(again.out + again.err).toContain(expected);

    await lockstep([...args, '--skip', '2', '--json', 'next.json'], { cwd });
    const next = mutantsSchema.parse(JSON.parse(readFileSync(join(cwd, 'next.json'), 'utf8')));
    const all = [...report.mutants, ...next.mutants].map((one) => JSON.stringify({ ...one, killer: null }));
    expect([all.length, new Set(all).size], '--skip 2 keeps one of the three').toEqual([6, 5]);
  });

  test("mutates a student's solution, and refuses one that fails", { tags: 'ci' }, async () => {
    const cwd = makeFolder();
    await lockstep(['new', 'raft', 'begun', '--step', '5a'], { cwd });
    const args = ['mutants', 'raft', '--impl', 'begun', '--operator', 'no recheck', '--seeds', '1'];
    const { out } = await lockstep([...args, '--part', 'A', '--json', 'mutants.json'], { cwd });
    const { mutants } = mutantsSchema.parse(JSON.parse(readFileSync(join(cwd, 'mutants.json'), 'utf8')));
    expect(new Set(mutants.map(({ file }) => file))).toEqual(new Set(['raft.ts']));
    expect(out).toMatch(/[1-9]\d* of \d+ mutants killed/);
    const failing = await lockstep([...args, '--test', 'raft/C/persist-1'], { cwd });
    expect([failing.status, failing.err]).toEqual([2, expect.stringContaining('fails raft/C/persist-1')]);
  });

  test("refuses --again with a file that the command didn't write", async () => {
    const cwd = makeFolder();
    const missing = await lockstep(['mutants', 'raft', '--again', 'none.json'], { cwd });
    expect([missing.status, missing.err]).toEqual([2, expect.stringContaining("can't read none.json")]);
    writeFileSync(join(cwd, 'other.json'), '{"version":"lockstep-bugs/2"}');
    const other = await lockstep(['mutants', 'raft', '--again', 'other.json'], { cwd });
    expect([other.status, other.err]).toEqual([2, expect.stringContaining('lockstep mutants --json')]);
  });

  test('refuses an unknown file, and suggests a similar name', async () => {
    const { status, err } = await lockstep(['mutants', 'raft', '--file', 'rule.ts'], { cwd: makeFolder() });
    expect(status).toBe(2);
    expect(err).toContain('rules.ts');
  });

  test('refuses an unknown kind of change, and suggests a similar name', async () => {
    const { status, err } = await lockstep(['mutants', 'raft', '--operator', 'leftout'], {
      cwd: makeFolder(),
    });
    expect([status, err]).toEqual([2, expect.stringContaining('Did you mean left out?')]);
  });
});
