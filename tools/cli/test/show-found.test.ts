import { jobBase } from '@lockstep/runs';
import { discoverLabs, runJob } from '@lockstep/test-harness/runner';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadImplementation } from '../src/code/load.ts';
import { showFound } from '../src/commands/explore/show-found.ts';
import { processIo } from '../src/terminal/io.ts';
import { makeFolder, ROOT } from './run-cli.ts';

test('a failure that a search found is shown even if the recorded run passes', async () => {
  const labs = await discoverLabs('raft');
  const [lab] = labs;
  const found = lab?.parts.flatMap(({ tests }) => tests).find(({ id }) => id === 'raft/B/basic-agree');
  if (lab === undefined || found === undefined) throw new Error('the Raft lab has no such test');
  const run = { test: found.id, seed: '1' };
  const starter = await loadImplementation(labs, lab, { impl: join(ROOT, 'labs/raft/starter') });
  const [failed] = (await runJob({ ...jobBase(starter), runs: [run] }, () => undefined)).rows;
  if (failed === undefined) throw new Error('the run has no result');

  let out = '';
  const stream = { write: (text: unknown) => (out += String(text)) };
  const cwd = process.cwd();
  process.chdir(makeFolder());
  try {
    const io = processIo({ env: { CI: '1' }, stdout: stream, stderr: stream });
    await showFound(io, await loadImplementation(labs, lab, {}), found, run, failed);
  } finally {
    process.chdir(cwd);
  }
  expect(out).toContain('raft/B/basic-agree, seed 1');
});
