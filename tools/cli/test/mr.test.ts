import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

const EXAMPLES = join(ROOT, 'examples/submissions/mapreduce');

async function count(implementation: string) {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'text.txt'), 'one two\ntwo\n');
  const impl = ['--impl', join(EXAMPLES, implementation), '--reduce', '1', '--workers', '1'];
  const outcome = await lockstep(['mr', 'run', 'word-count', 'text.txt', '--out', 'out', ...impl], { cwd });
  const parts = readdirSync(join(cwd, 'out')).filter((name) => name.startsWith('part-'));
  return { ...outcome, counts: parts.map((name) => readFileSync(join(cwd, 'out', name), 'utf8')) };
}

test('a job runs on the coordinator and the workers of a submission', async () => {
  expect(await count('tokens')).toMatchObject({ status: 0, counts: ['one 1\ntwo 2\n'] });
});

test('a submission that creates no workers is refused with the reason', async () => {
  const { status, err } = await count('no-worker');
  expect(status).toBe(2);
  expect(err).toMatch(/The implementation can't be used: .* the functions coordinator and worker\./);
});
