import { discoverLabs, REPO_ROOT } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findStartedLabs } from '../src/code/started-labs.ts';
import { suiteReportSchema } from '../src/testing/report/suite-report.ts';
import { idleRaft, lockstep, makeFolder } from './run-cli.ts';

const hashesIn = (file: string): (string | undefined)[] =>
  suiteReportSchema.parse(JSON.parse(readFileSync(file, 'utf8'))).tests.map(({ runs }) => runs[0]?.traceHash);

/** One test from each lab, with one seed. */
const FEW = ['--test', 'slow-*t', '--seeds', '1'];

describe('lockstep test with several labs', () => {
  test('shows the suites in order, each with its own report', async () => {
    const cwd = makeFolder();
    const files = ['--json', 'r.json', '--junit', 'r.xml'];
    const { status, out } = await lockstep(['test', 'raft', 'mapreduce', ...FEW, ...files], { cwd });
    expect(out.indexOf('raft/E/slow-boot')).toBeLessThan(out.indexOf('mapreduce/B/slow-start'));
    expect(out).toMatch(/^raft +1 of 1 +\S+ of \S+$/m);
    expect(out).toMatch(/^mapreduce +1 of 1 +\S+ of \S+$/m);
    expect(status).toBe(0);
    await lockstep(['test', 'mapreduce', ...FEW, '--json', 'one.json'], { cwd });
    expect(hashesIn(join(cwd, 'r-mapreduce.json'))).toEqual(hashesIn(join(cwd, 'one.json')));
    for (const file of ['r-raft.json', 'r-raft.xml', 'r-mapreduce.xml'])
      expect(existsSync(join(cwd, file)), file).toBe(true);
  });

  test(
    "reads each lab's work once from its folder, and fails if one lab fails",
    { tags: 'full' },
    async () => {
      const cwd = makeFolder({
        'work/raft/raft.ts': idleRaft(),
        'work/mapreduce/mapreduce.ts': 'export default 1;',
      });
      const command = ['test', 'raft', 'raft', 'mapreduce', '--impl', 'work', ...FEW];
      const { status, out } = await lockstep(command, { cwd });
      expect(out.match(/^raft +0 of 1 /gm)).toHaveLength(1);
      expect(out).toMatch(/^mapreduce +0 of 1 /m);
      expect(status).toBe(1);
      const bailed = await lockstep([...command, '--bail'], { cwd });
      expect(bailed.out).toMatch(/^mapreduce +not run$/m);
    },
  );

  test("shows the results of the other labs if one can't be run", async () => {
    const cwd = makeFolder({
      'work/raft/raft.ts': 'let x = ;',
      'work/mapreduce/mapreduce.ts': 'export default 1;',
    });
    const command = ['test', 'raft', 'mapreduce', '--impl', 'work', ...FEW];
    const { status, out, err } = await lockstep(command, { cwd });
    expect(err).toContain('raft: work/raft/raft.ts:1: Unexpected ";"');
    expect(out).toMatch(/^raft +not run$/m);
    expect(out).toMatch(/^mapreduce +0 of 1 /m);
    expect(status).toBe(2);
  });

  test.each([
    [['--impl', 'work'], "work/raft doesn't exist"],
    [['--patch', 'bug.json'], '--patch works with only one lab at a time'],
    [['--watch'], '--watch works with only one lab at a time'],
    [['--with', 'raft=paxos'], 'Raft has no lower layer'],
    [['--part', 'E'], 'MapReduce has no part "E"'],
    [['--test', 'election'], 'MapReduce has no test "election"'],
  ])('refuses %j before anything runs', async (options, why) => {
    const { status, out, err } = await lockstep(['test', 'raft', 'mapreduce', ...options], {
      cwd: makeFolder(),
    });
    expect(err).toContain(why);
    expect(out).toBe('');
    expect(status).toBe(2);
  });
});

describe('lockstep test without a lab', () => {
  test.each(['work', '.'])(
    'tests the labs in %s, but no untouched starter in either language',
    async (impl) => {
      const cwd = makeFolder({
        'work/raft/raft.ts': idleRaft(),
        'work/mapreduce/mapreduce.ts': 'export default 1;',
      });
      await lockstep(['new', 'kv'], { cwd });
      expect((await lockstep(['new', 'paxos', '--lang', 'zh-CN'], { cwd })).status).toBe(0);
      const { status, out, err } = await lockstep(['test', '--impl', impl, ...FEW], { cwd });
      expect(err).toMatch(/^Found work on these labs: mapreduce, raft$/m);
      expect(out).toMatch(/^mapreduce +0 of 1 .*\nraft +0 of 1 .* raft\/E\/slow-boot$/m);
      expect(status).toBe(1);
    },
  );

  test('leaves out the labs that have none of the chosen tests', async () => {
    const cwd = makeFolder({ 'raft/raft.ts': 'let x = ;', 'mapreduce/mapreduce.ts': 'export default 1;' });
    const { err } = await lockstep(['test', '--impl', '.', '--part', 'E'], { cwd });
    expect(err).toMatch(/^Found work on these labs: raft$/m);
  });

  test.each([
    [[], 'Name a lab'],
    [['--impl', 'nowhere'], 'There is no folder or archive nowhere'],
    [['--impl', '.'], 'No lab in . has been begun'],
  ])('refuses %j', async (options, why) => {
    const { status, err } = await lockstep(['test', ...options], { cwd: makeFolder() });
    expect(err).toContain(why);
    expect(status).toBe(2);
  });
});

test.each([
  [{}, ['mapreduce', 'raft', 'kv', 'shardkv']],
  [{ pattern: 'crash-at-each-call' }, ['shardkv']],
  [{ part: 'D' }, ['raft']],
])("the choice %j finds these labs in a Go repository, by Go's own tests: %j", async (choice, ids) => {
  const found = await findStartedLabs(await discoverLabs(), join(REPO_ROOT, 'tools/go/example'), choice);
  expect([...found.keys()]).toEqual(ids);
});
