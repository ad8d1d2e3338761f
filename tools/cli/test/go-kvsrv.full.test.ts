import { readResults } from '@lockstep/grader';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { needGo, planted, type Edit } from '../../go/test/example.ts';
import { lockstep, makeFolder, writeFiles } from './run-cli.ts';

beforeEach(needGo);

const BROKEN_RAFT: Edit = ['func Make(', 'var _ int = ""\nfunc Make('];

async function filesOf(folder: string, wanted: RegExp, ...edits: Edit[]): Promise<Record<string, string>> {
  const files = [...(await planted(edits)).files].filter(([path]) => path === 'go.mod' || wanted.test(path));
  return Object.fromEntries(files.map(([path, text]) => [`${folder}/${path}`, text]));
}

test("a stuck lock is explained and replayed, although the student's Raft doesn't compile", async () => {
  const cwd = makeFolder(
    await filesOf('src', /./, BROKEN_RAFT, ['holder == l.id || ', '', 'kvsrv1/lock/lock.go']),
  );
  const run = (...args: string[]) =>
    lockstep(['test', 'kv', '--impl', 'src', '--seeds', '1', ...args], { cwd });
  expect((await run()).err).toMatch(/raft1\/raft\.go:\d+.*lockstep test --part/s);
  const { status, out } = await run('--test', 'kv/A/lock-in-doubt');
  expect(status).toBe(1);
  expect(out.replace(/\s+/g, ' ')).toContain('A Put on the lock took effect although it returned ErrMaybe');
  writeFiles(cwd, await filesOf('src', /lock/));
  const replay = await lockstep(['replay', '.lockstep/failures/kv-A-lock-in-doubt-1.json'], { cwd });
  expect(replay.out).toContain('passes now');
});

test('each store earns only its own parts', async () => {
  const loose = Object.entries(await filesOf('.', /^kvsrv1/)).map(([path, text]) => [
    path.replace(/.*\//, 'class/ann/'),
    text,
  ]);
  const cwd = makeFolder({
    ...Object.fromEntries(loose.filter(([path]) => path?.endsWith('.go'))),
    ...(await filesOf('class/bo', /raft1/)),
    ...(await filesOf('class/cy', /./, BROKEN_RAFT)),
    ...(await filesOf('class/di', /./, ['for !c.', 'for false && !c.', 'kvsrv1/client.go'])),
    'grading.yaml':
      'version: lockstep-grading/1\nseeds: 1\nsecret: none\n' +
      'labs: { kv: { tests: [kv/A/lock-basic, kv/B/basic], parts: { A: 3, B: 7 } } }\n',
  });
  await lockstep(['grade', 'class', '--config', 'grading.yaml', '--out', 'out'], { cwd });
  const rows = readResults(join(cwd, 'out/results.json'))?.submissions;
  expect(rows?.map((row) => (row.labs[0]?.needsReview ? 'review' : row.points))).toEqual([3, 7, 'review', 7]);
});
