import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { makeFolder, ROOT } from './run-cli.ts';

/** Its score is the number of seeds of the last round that it started. */
const LOCKSTEP = `#!/usr/bin/env bash
case "$*" in
  *export*) echo "{ \\"score\\": $(cat "$AUTOGRADER/seeds") }" > "\${@: -1}" ;;
  *lab3a) echo 25 > "$AUTOGRADER/seeds" ;;
  *--stored-only) echo 0.5 > "$AUTOGRADER/seeds" ;;
  *) echo "$6" > "$AUTOGRADER/seeds" ;;
esac
`;

/** Records its limit, and reports that the time ran out in every round but the first. No test waits for a clock. */
const TIMEOUT = `#!/usr/bin/env bash
echo "$3" > "$AUTOGRADER/limit"
"\${@:4}"
[[ "$*" == *"--seeds 1 "* ]] || exit 124
`;

test.each([
  ['1 5 20', 1, 'its last complete round', ''],
  ['5 20', 0.5, 'the finished tests of its first round', ''],
  ['1', 25, 'the assignment that it was packed for', 'lab3a'],
])(
  'with the seeds %s, the Gradescope autograder stops in time, and gives %d for %s',
  (seeds, score, _, assignment) => {
    const command = 'lockstep/node_modules/.bin/lockstep';
    const root = makeFolder({
      [command]: LOCKSTEP,
      timeout: TIMEOUT,
      'source/assignment': `${assignment}\n`,
    });
    for (const script of [command, 'timeout']) chmodSync(join(root, script), 0o755);
    const { PATH = '' } = process.env;
    const { status, signal } = spawnSync('bash', [join(ROOT, 'examples/gradescope/run_autograder')], {
      env: { PATH: `${root}:${PATH}`, AUTOGRADER: root, TIME_LIMIT: '3600', SEEDS: seeds },
    });
    expect({ status, signal }).toEqual({ status: 0, signal: null });
    expect(JSON.parse(readFileSync(join(root, 'results/results.json'), 'utf8'))).toEqual({ score });
    expect(Number(readFileSync(join(root, 'limit'), 'utf8'))).toBeLessThanOrEqual(3600 - 60);
  },
);

test.each([
  ['warns without a lock file', { 'grading.yaml': '# testsFrom' }, true],
  ['includes the lock file', { 'grading.yaml': '', 'grading.lock.json': '{}' }, false],
  ['needs no lock file with testsFrom', { 'grading.yaml': 'labs: { raft: { testsFrom: 1.7.0 } }' }, false],
])('packing the autograder %s', (_, files, warns) => {
  const cwd = makeFolder({ ...files, 'bin/git': '#!/bin/sh\n', 'bin/zip': '#!/bin/sh\nls\n' });
  for (const script of ['bin/git', 'bin/zip']) chmodSync(join(cwd, script), 0o755);
  cpSync(join(ROOT, 'examples/gradescope/pack.sh'), join(cwd, 'pack.sh'));
  const env = { ...process.env, PATH: `${join(cwd, 'bin')}:${process.env['PATH']}` };
  const { status, stdout, stderr } = spawnSync('bash', ['pack.sh'], { cwd, env, encoding: 'utf8' });
  expect([status, stderr.includes('grading.lock.json is missing')], stderr).toEqual([0, warns]);
  expect(stdout.split('\n')).toEqual(expect.arrayContaining(Object.keys(files)));
});
