import { readResults } from '@lockstep/grader';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

/** The reference passes all of these, and the graded code doesn't elect a leader that early. */
const SUITE = `import { expect, test } from '@lockstep/lab-raft/test';
for (const safety of [false, true])
  test(safety ? 'marked' : 'plain', { points: 1, safety }, async (cluster) => {
    await cluster.waitForLeader();
    expect(cluster.world.now).toBeLessThan(620);
  });
`;

test('a failed expect in a hidden test triggers the ceiling only if the test is marked', async () => {
  const own = 'lab: raft, due: 2026-10-01T12:00Z, suites: [hidden.ts], parts: { A: 90, H: 10 }';
  const cwd = makeFolder({
    'hidden.ts': SUITE,
    'grading.yaml': `version: lockstep-grading/1
seeds: 3
safetyCeiling: 60
assignments:
  plain: { ${own}, tests: [raft/A/initial-election, raft/H/plain] }
  marked: { ${own}, tests: [raft/A/initial-election, raft/H/marked] }
`,
  });
  const code = join(ROOT, 'examples/submissions/raft/async-loops');
  for (const [name, points] of Object.entries({ plain: 90, marked: 60 })) {
    const { err } = await lockstep(
      ['grade', code, '--config', 'grading.yaml', '--assignment', name, '--jobs', '1'],
      { cwd },
    );
    expect(readResults(join(cwd, 'results', name, 'results.json'))?.submissions[0]?.points, err).toBe(points);
  }
});
