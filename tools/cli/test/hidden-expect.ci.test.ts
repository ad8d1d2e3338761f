import { readResults } from '@lockstep/grader';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { idleRaft, lockstep, makeFolder } from './run-cli.ts';

const SUITE = `import { expect, test } from '@lockstep/lab-raft/test';
test('easy', { points: 9 }, (cluster) => cluster.sleep(10));
for (const safety of [false, true])
  test(safety ? 'marked' : 'plain', { points: 1, safety }, async (cluster) => {
    let hasLeader = false;
    void cluster.waitForLeader().then(() => (hasLeader = true));
    await cluster.sleep(2000);
    expect(hasLeader).toBe(true);
  });
`;

test('a failed expect in a hidden test triggers the ceiling only if the test is marked', async () => {
  const own = 'lab: raft, due: 2026-10-01T12:00Z, suites: [hidden.ts], parts: [H], points: 100';
  const cwd = makeFolder({
    'hidden.ts': SUITE,
    'ann/raft.ts': idleRaft(),
    'grading.yaml': `version: lockstep-grading/1
seeds: 1
safetyCeiling: 60
assignments:
  plain: { ${own}, drop: [raft/H/marked] }
  marked: { ${own}, drop: [raft/H/plain] }
`,
  });
  for (const [name, points] of Object.entries({ plain: 90, marked: 60 })) {
    const { err } = await lockstep(
      ['grade', 'ann', '--config', 'grading.yaml', '--assignment', name, '--jobs', '1'],
      { cwd },
    );
    expect(readResults(join(cwd, 'results', name, 'results.json'))?.submissions[0]?.points, err).toBe(points);
  }
});
