import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect, test } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

test('the tour passes tests, explains a failure, and says what to do next', async () => {
  const { status, out } = await lockstep(['tour'], { cwd: makeFolder() });
  expect(status).toBe(0);
  expect(out).toMatch(/✓ kv\/A\/unreliable[^]*as a page: [^]* new kv[^]* new raft/);
});

test('npm start and npm run global install the dependencies only if they are missing', () => {
  const script = 'tools/cli/bin/install.mjs';
  const cwd = makeFolder({
    [script]: readFileSync(join(ROOT, script), 'utf8'),
    'tools/cli/bin/lockstep.mjs': 'console.log(...process.argv.slice(2));',
    'package-lock.json': '{}',
    npm: '#!/bin/sh\necho npm "$@"; mkdir -p node_modules; touch node_modules/.package-lock.json',
  });
  chmodSync(join(cwd, 'npm'), 0o755);
  const env = { PATH: `${cwd}${delimiter}${process.env['PATH']}` };
  const run = (command: string) => String(spawnSync(command, { cwd, env, shell: true }).stdout);
  const start = `${manifest.scripts.start} --lang en`;
  expect([start, start, manifest.scripts.global].map(run)).toEqual([
    'npm ci --ignore-scripts\ntour --lang en\n',
    'tour --lang en\n',
    'npm install --global --ignore-scripts .\n',
  ]);
});
