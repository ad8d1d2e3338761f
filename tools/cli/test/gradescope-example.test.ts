import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { makeFolder, ROOT } from './run-cli.ts';

/** Finishes immediately with one seed, and never with more. */
const LOCKSTEP = `#!/usr/bin/env bash
case "$*" in
  *export*) echo '{ "score": 7 }' > "\${@: -1}" ;;
  *"--seeds 1 "*) ;;
  *) exec sleep 60 ;;
esac
`;

test('the Gradescope autograder stops before its time limit, and reports the results so far', () => {
  const command = 'lockstep/node_modules/.bin/lockstep';
  const root = makeFolder({ [command]: LOCKSTEP });
  chmodSync(join(root, command), 0o755);
  const { PATH = '' } = process.env;
  const { status, signal } = spawnSync('bash', [join(ROOT, 'examples/gradescope/run_autograder')], {
    env: { PATH, AUTOGRADER: root, TIME_LIMIT: '62' },
    timeout: 30_000,
  });
  expect({ status, signal }).toEqual({ status: 0, signal: null });
  expect(JSON.parse(readFileSync(join(root, 'results/results.json'), 'utf8'))).toEqual({ score: 7 });
});
