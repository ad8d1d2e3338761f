import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { makeFolder, ROOT } from './run-cli.ts';

/** Its score is the number of seeds of the last round that it started. */
const LOCKSTEP = `#!/usr/bin/env bash
case "$*" in
  *export*) echo "{ \\"score\\": $(cat "$AUTOGRADER/seeds") }" > "\${@: -1}" ;;
  *) echo "$6" > "$AUTOGRADER/seeds" ;;
esac
`;

/** Records its limit, and reports that the time ran out in every round but the first. No test waits for a clock. */
const TIMEOUT = `#!/usr/bin/env bash
echo "$3" > "$AUTOGRADER/limit"
"\${@:4}"
[[ "$*" == *"--seeds 1 "* ]] || exit 124
`;

test('the Gradescope autograder stops before its time limit, and reports the results so far', () => {
  const command = 'lockstep/node_modules/.bin/lockstep';
  const root = makeFolder({ [command]: LOCKSTEP, timeout: TIMEOUT });
  for (const script of [command, 'timeout']) chmodSync(join(root, script), 0o755);
  const { PATH = '' } = process.env;
  const { status, signal } = spawnSync('bash', [join(ROOT, 'examples/gradescope/run_autograder')], {
    env: { PATH: `${root}:${PATH}`, AUTOGRADER: root, TIME_LIMIT: '3600' },
  });
  expect({ status, signal }).toEqual({ status: 0, signal: null });
  expect(JSON.parse(readFileSync(join(root, 'results/results.json'), 'utf8'))).toEqual({ score: 1 });
  expect(Number(readFileSync(join(root, 'limit'), 'utf8'))).toBeLessThanOrEqual(3600 - 60);
});
