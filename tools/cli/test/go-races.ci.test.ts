import { readResults } from '@lockstep/grader';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { needGo, planted, type Edit } from '../../go/test/example.ts';
import { lockstep, makeFolder } from './run-cli.ts';

beforeEach(needGo);

const UNLOCKED: Edit = ['r.mu.Lock()\n\tdefer r.mu.Unlock()\n\treturn r.currentTerm', 'return r.currentTerm'];
/** This name is taken only in the second build. */
const CLASH: Edit = ['type Entry struct', 'var lockstepRace int\n\ntype Entry struct'];
const TEST = ['test', 'raft', '--impl', 'own', '--test', 'A/initial-election', '--seeds', '1'];
const raft = async (...edits: Edit[]): Promise<string> =>
  (await planted(edits)).files.get('raft1/raft.go') ?? '';

test('a race is found even in one short test. It is advice, and its command replays it', async () => {
  const cwd = makeFolder({ 'own/raft.go': await raft(UNLOCKED) });
  const { status, out } = await lockstep(TEST, { cwd });
  expect(status).toBe(0);
  expect(out).toMatch(/Data race on Raft.currentTerm.*Checked 1 run for data races, and found 1\./s);
  const replay = /replay raft\S+ .* --race$/m.exec(out)?.[0].split(' ') ?? [];
  expect(await lockstep(replay, { cwd })).toMatchObject({
    status: 1,
    out: expect.stringContaining('Data race on Raft.currentTerm'),
  });
});

test(
  'a race on a map that crashes no run fails the command, as it holds the grade',
  { tags: 'full' },
  async () => {
    // A single write never gets a pause, so only the check can find this race.
    const once: Edit = [
      'go r.tick()',
      'm := map[int]int{}; go func() { m[0]++ }(); go func() { _ = m[0] }(); go r.tick()',
    ];
    const cwd = makeFolder({
      'class/own/raft.go': await raft(once),
      'grading.yaml':
        'version: lockstep-grading/1\nseeds: 1\nsecret: none\nlabs: { raft: { tests: [raft/A/initial-election] } }\n',
    });
    const { status, out } = await lockstep([...TEST, '--junit', '../races.xml'], { cwd: join(cwd, 'class') });
    expect(readFileSync(join(cwd, 'races.xml'), 'utf8')).toContain('<failure type="data race"');
    expect(out).toContain("A race on a map can crash Go, so this code doesn't pass.");
    expect(out).not.toContain('crashed');
    expect(status).toBe(1);
    await lockstep(['grade', 'class', '--config', 'grading.yaml', '--out', 'out'], { cwd });
    expect(readFileSync(join(cwd, 'out/results.json'), 'utf8')).toContain('unlike-go');
  },
);

test('--fail-on-race exits with 1 for a race, and with 0 after the fix', async () => {
  const run = async (code: string, ...flags: string[]) =>
    lockstep([...TEST, '--fail-on-race', ...flags], { cwd: makeFolder({ 'own/raft.go': code }) });
  expect(await run(await raft(UNLOCKED))).toMatchObject({
    status: 1,
    out: expect.stringContaining('Data race on'),
  });
  expect(await run(await raft(), '-race')).toMatchObject({ status: 0 });
  expect(await run(await raft(), '-race=false')).toMatchObject({ status: 2 });
});

test("code that can't be checked is still tested, and the last lines say so", async () => {
  const cwd = makeFolder({ 'own/raft.go': await raft(CLASH) });
  expect(await lockstep([...TEST, '--no-race'], { cwd })).toMatchObject({
    status: 0,
    out: expect.stringContaining("Data races weren't checked. Add --race"),
  });
  expect(await lockstep(TEST, { cwd })).toMatchObject({
    status: 0,
    out: expect.stringContaining("Data races couldn't be checked"),
  });
  expect(await lockstep([...TEST, '--fail-on-race'], { cwd })).toMatchObject({ status: 1 });
});

test('`raceCeiling` caps the points of code with a race, and the class report shows the race', async () => {
  const cwd = makeFolder({
    'class/ann/raft.go': await raft(),
    'class/bo/raft.go': await raft(UNLOCKED),
    'grading.yaml':
      'version: lockstep-grading/1\nseeds: 1\nsecret: none\n' +
      'raceCeiling: 75\nlabs: { raft: { tests: [raft/A/initial-election] } }\n',
  });
  await lockstep(['grade', 'class', '--config', 'grading.yaml', '--out', 'out'], { cwd });
  expect(readResults(join(cwd, 'out/results.json'))?.submissions).toMatchObject([
    { points: 4, labs: [{ raceCheck: { runs: 1, races: [] } }] },
    { points: 3, labs: [{ ceiling: { percent: 75, property: 'data race' } }] },
  ]);
  expect(readFileSync(join(cwd, 'out/report.html'), 'utf8')).toContain('Data race on Raft.currentTerm');
});
