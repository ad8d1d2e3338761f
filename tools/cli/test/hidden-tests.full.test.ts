import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { suiteWith, THROWS } from './own-suite.ts';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

describe('hidden tests that throw', () => {
  const grading = `version: lockstep-grading/1
seeds: 1
labs:
  raft:
    tests: [raft/A/initial-election, raft/H/*]
    suites: [private]
`;

  /** Grades a copy of an example. @returns its scores by test, the page for the student, and all that was written. */
  async function gradeWith(script: string, change = (code: string) => code) {
    const cwd = makeFolder({
      'private/a.ts': suiteWith(script),
      'grading.yaml': grading,
    });
    cpSync(join(ROOT, 'examples/submissions/raft/async-loops'), join(cwd, 'class/ann'), { recursive: true });
    const code = join(cwd, 'class/ann/raft.ts');
    writeFileSync(code, change(readFileSync(code, 'utf8')));
    const { err, out } = await lockstep(['grade', 'class', '--config', 'grading.yaml', '--out', 'out'], {
      cwd,
    });
    const results = JSON.parse(readFileSync(join(cwd, 'out/results.json'), 'utf8'));
    const exported = await lockstep(['results', 'export', 'gradescope', '--from', 'out'], { cwd });
    return { tests: results.submissions[0].labs[0].tests, exported: exported.out, said: err + out };
  }

  test('cost no points if they also throw on the reference', async () => {
    const { tests, said } = await gradeWith(THROWS);
    expect(tests).toMatchObject([
      { id: 'raft/A/initial-election', status: 'pass' },
      { id: 'raft/H/one', status: 'suite-fault', possible: 0, note: expect.stringContaining('(a.ts:8)') },
    ]);
    expect(said).toContain('because of a problem in the suite');
  });

  test('otherwise cost only their own points, and students learn no more than that', async () => {
    const patient = (code: string): string =>
      code.replace('{ min: 500, max: 1000 }', '{ min: 8000, max: 9000 }');
    const { tests, exported } = await gradeWith(`cluster.claimants()[0].trim();`, patient);
    const message = expect.stringMatching(/^the test threw an error .* 'trim'\) \(a\.ts:8\)$/) as string;
    expect(tests[1]).toMatchObject({ status: 'fail', possible: 1, failure: { message } });
    expect(exported).toContain('the test threw');
    expect(exported).not.toContain('trim');
  });
});
