import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { copyWorkspace } from '../../editions/test/copied-workspace.ts';

const copy = copyWorkspace();
appendFileSync(join(copy.root, 'labs/dynamo/lab.ts'), 'const unfinished = ;');
writeFileSync(
  join(copy.root, 'grading.yaml'),
  `version: lockstep-grading/1
seeds: 1
assignments:
  one: { lab: raft, tests: [raft/A/initial-election], points: 10, due: 2099-01-01T00:00:00Z }
  two: { lab: dynamo, points: 10, due: 2099-02-01T00:00:00Z }
`,
);
afterAll(() => copy.delete());

const grade = (name: string) =>
  copy.run(
    'lockstep',
    'grade',
    'examples/submissions/raft/async-loops',
    '--config',
    'grading.yaml',
    '--assignment',
    name,
  );

test("another lab's assignment is graded, with a warning that names the mistake", async () => {
  const { status, stderr } = await grade('one');
  expect(stderr).toMatch(/The lab dynamo was left out, .* labs\/dynamo\/lab.ts:\d+/);
  expect(status).toBe(0);
  const results = readFileSync(join(copy.root, 'results/one/results.json'), 'utf8');
  expect(results).toContain('our solution in the example async-loops');
  expect(results).not.toContain('our solution in the example deltas');
});

test("the broken lab's own assignment and tests stop with the mistake", async () => {
  const { status, stderr } = await grade('two');
  expect(stderr).toMatch(/^lockstep: Fix the lab dynamo first.* labs\/dynamo\/lab.ts:\d+/s);
  expect(status).toBe(3);
  expect((await copy.run('lockstep', 'test', 'dynamo')).stderr).toContain('Fix the lab dynamo first');
});

test("another lab's vitest suite passes", async () => {
  const { status, stdout } = await copy.run(
    'vitest',
    'run',
    'labs/raft/test/suite.test.ts',
    '-t',
    'initial-election',
  );
  expect([status, stdout]).toEqual([0, expect.stringMatching(/Tests +\d+ passed/)]);
});
