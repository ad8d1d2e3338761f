import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

/** A dozen schedules are only enough to find a bug that needs no fault. */
const FEW = ['--max-schedules', '12'];

describe('lockstep explore', () => {
  test('says how many schedules and orders of events it has tried', async () => {
    const { status, out } = await lockstep(['explore', 'raft', '--scenario', 'election', ...FEW], {
      cwd: makeFolder(),
    });
    expect(out).toMatch(/raft\/scenario\/election: 12 schedules, \d+ different orders of events/);
    expect(out).toContain('no violation (stopped at the limit)');
    expect(status).toBe(0);
  });

  test('finds a catalogued bug, and reports the scenario and the violated property', async () => {
    const { status, out, err } = await lockstep(['explore', 'raft', '--bug', 'two-appliers', ...FEW], {
      cwd: makeFolder(),
    });
    expect(err).toContain('two-appliers: found in 1 schedule');
    expect(out).toMatch(/two-appliers +snapshot-installation .*no crash/);
    expect(status).toBe(0);
  });

  test('ends with status 1 when a bug is not found', async () => {
    const args = ['explore', 'raft', '--scenario', 'election', '--bug', 'figure-8-commit', ...FEW];
    const { status, out } = await lockstep(args, { cwd: makeFolder() });
    expect(out).toContain('0 of 1 bug found.');
    expect(status).toBe(1);
  });

  test(
    'counts only the schedules that it ran, even if the code crashes its process, and saves that code',
    { tags: 'full' },
    async () => {
      const cwd = makeFolder();
      const example = join(ROOT, 'examples/submissions/raft/async-loops');
      const text = readFileSync(join(example, 'raft.ts'), 'utf8');
      const violations = async (statement: string): Promise<string | undefined> => {
        cpSync(example, join(cwd, 'own'), { recursive: true });
        const broken = text.replace(
          /^( *)this\.#electionDeadline = /m,
          `$1if (this.#state.term > 1) ${statement};\n$&`,
        );
        writeFileSync(join(cwd, 'own/raft.ts'), `${broken}\nconst again = (): number => again() + 1;\n`);
        const args = ['explore', 'raft', '--impl', 'own', '--scenario', 'election', '--all'];
        const { out } = await lockstep([...args, '--max-schedules', '4'], { cwd });
        return /\d+ violations?/.exec(out)?.[0];
      };
      const ofErrors = await violations(`throw new Error('as often')`);
      expect([ofErrors, await violations('again()')]).toEqual([
        expect.stringContaining('violation'),
        ofErrors,
      ]);
      const file = '.lockstep/failures/raft-scenario-election-1.json';
      expect((await lockstep(['replay', file, '--recorded'], { cwd })).status).toBe(1);
      expect((await lockstep(['replay', file, '--shrink'], { cwd })).err).toContain("Can't shrink");
    },
  );

  test.each([
    [['--minutes', 'ten'], 'It must be a number of minutes'],
    [['--bug', 'two-applier'], 'Did you mean two-appliers?'],
    [['--bug', 'two-appliers', '--impl', '.'], '--bug tests the reference'],
    [['--scenario', 'elections'], 'Did you mean election?'],
  ])('refuses %j with one sentence', async (args, sentence) => {
    const { status, err } = await lockstep(['explore', 'raft', ...args], { cwd: makeFolder() });
    expect([status, err]).toEqual([2, expect.stringContaining(sentence)]);
  });
});
