import { adaptLabToDialect, otherLanguage } from '@lockstep/runs';
import { discoverLabs, PACKAGE_LABS, type LabInfo } from '@lockstep/test-harness/runner';
import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { needGo, planted } from '../../go/test/example.ts';
import { cacheWith } from '../../go/test/module-cache.ts';
import { chooseTests, findLab, type TestChoice } from '../src/labs/choose.ts';
import { ownCommand } from '../src/terminal/shell.ts';
import { withGoFlags } from '../src/commands/test/go-flags.ts';
import { lockstep, lockstepProcess, makeFolder, ROOT, writeFiles } from './run-cli.ts';

const [labs, go] = [await discoverLabs(), await otherLanguage()];

function inGo(name: string, edition: string): LabInfo {
  const [lab, dialect] = [findLab(labs, name), { id: 'go', edition, compiler: '' } as const];
  const sources = { name: '', root: '', files: new Map(), unread: new Map() };
  return adaptLabToDialect(
    { ...lab, courseTests: go.courseTests?.(lab, dialect, sources) },
    go,
    dialect,
    () => false,
  );
}

function chosen(name: string, edition: string, choice: TestChoice): string {
  const within = PACKAGE_LABS.get(name);
  const tests = chooseTests(inGo(name, edition), { ...choice, ...(within && { within }) });
  return tests.map(({ id }) => id.replace(/^\w+\//, '')).join(' ');
}

test.each([
  ['-run 3A -race -count 20', '--run=3A --race --seeds=20'],
  ['-v -failfast -count=1 -timeout 10m -race=false -p 1', '--logs --bail --seeds=1 --no-race --jobs=1'],
  ['--run=Basic -test.run X ./...', '--run=Basic --run=X'],
  ['. ../kvraft1/ ./mr/... --impl . --json ./out.json', 'kvraft1 mr --impl . --json ./out.json'],
])('the flags "%s" mean what they do in go test', (typed, ours) => {
  expect(withGoFlags(['test', ...typed.split(' ')])).toEqual(['test', ...ours.split(' ')]);
  expect(withGoFlags(['grade', ...typed.split(' ')])).toEqual(['grade', ...typed.split(' ')]);
});

test('an unsupported flag of go test gets a list of the supported flags', () => {
  expect(() => withGoFlags(['test', '-skip=Figure8'])).toThrow(/no -skip\. .* -run, -count/);
});

describe("a package's path", () => {
  const root = makeFolder({
    'ann/src/go.mod': '',
    'ann/src/raft1/raft.go': '',
    'ann/src/kvraft1/rsm/rsm.go': '',
    'bob/src/labrpc/labrpc.go': '',
    'bob/src/raft/raft.go': '',
  });
  const from = (cwd: string, typed: string): string => {
    process.chdir(join(root, cwd));
    try {
      return withGoFlags(['test', ...typed.split(' ')])
        .slice(1)
        .join(' ');
    } finally {
      process.chdir(ROOT);
    }
  };

  test.each([
    ['ann/src', 'raft1/ 6.5840/kvraft1/rsm', 'raft1 rsm'],
    ['ann/src/raft1', '../kvraft1/rsm', 'rsm'],
    ['ann/src/raft1', '../...', '--impl=..'],
    ['ann', './src/...', '--impl=src'],
    ['ann/src/raft1', '../../../bob/src/raft', 'raft --impl=../../../bob/src'],
    ['.', 'ann/src/kvraft1/rsm', 'rsm --impl=ann/src'],
  ])('names a lab and its code: in %s, %s', (cwd, typed, ours) => expect(from(cwd, typed)).toBe(ours));

  test('is refused beside one of another solution', () => {
    expect(() => from('.', './ann/src/raft1 ./bob/src/raft')).toThrow('different solutions');
  });
});

describe("MIT's names choose our tests", () => {
  test.each<[string, string, TestChoice, string]>([
    ['raft1', '2025', { run: '3A' }, 'A/initial-election A/re-election A/many-elections'],
    ['raft', '2020', { run: '^TestFigure8|Backup' }, 'B/backup C/figure-8 C/figure-8-unreliable'],
    ['raft', '2025', { run: '(?i)rpcbytes/sub' }, 'B/rpc-bytes'],
    ['raft', '2025', { run: 'Basic', part: '3D' }, 'D/snapshot-basic'],
    ['raft', '2025', { pattern: 'TestFigure83C,stale-replies' }, 'A/stale-replies C/figure-8'],
    ['kvraft', '2024', { run: 'Basic' }, 'B/basic'],
    ['kvsrv', '2024', { run: 'Basic' }, 'A/basic'],
    ['rsm', '2025', { run: '4C' }, 'R/snapshot'],
    ['rsm', '2026', { run: 'Shutdown' }, 'R/shutdown'],
    ['lock', '2025', {}, 'A/lock-basic A/lock-contention A/lock-unreliable'],
    ['shardkv', '2024', { part: '5A' }, 'B/static B/rejection'],
    ['mr', '2026', { run: 'Wc' }, 'A/word-count'],
  ])('in %s of %s, %j', (name, edition, choice, ids) => expect(chosen(name, edition, choice)).toBe(ids));

  test("a whole part of MIT's is a whole part of ours, also in TypeScript", () => {
    expect(chosen('raft', '2025', { part: '3A' })).toBe(chosen('raft', '2025', { part: 'A' }));
    expect(chosen('kvraft', '2022', { part: '3b' })).toBe(chosen('kvraft', '2022', { part: 'C' }));
    const raft = findLab(labs, 'raft');
    expect(chooseTests(raft, { part: '3B' })).toEqual(chooseTests(raft, { part: 'B' }));
  });

  test.each<[string, TestChoice, string]>([
    ['raft', { run: '2A' }, 'No test of MIT\'s in raft matches "2A"'],
    ['raft', { run: '(' }, "isn't a regular expression"],
    ['raft', { pattern: 'TestBakup3B' }, 'Did you mean TestBackup3B'],
  ])('and nothing is no pass: in %s, %j', (name, choice, message) => {
    expect(() => chosen(name, '2025', choice)).toThrow(message);
  });
});

test("printed commands begin with lockstep if the shell has it, and not only during npm's command", () => {
  const folder = makeFolder();
  for (const bin of ['bin', '.bin']) {
    mkdirSync(join(folder, bin));
    symlinkSync(join(ROOT, 'tools/cli/bin/lockstep.mjs'), join(folder, bin, 'lockstep'));
    vi.stubEnv('PATH', join(folder, bin));
    const command = ownCommand();
    vi.unstubAllEnvs();
    expect(command === 'lockstep').toBe(bin === 'bin');
  }
});

describe("in a Go student's package", { tags: 'ci' }, () => {
  async function repository(edit: (raft: string) => string): Promise<string> {
    const files = Object.fromEntries(
      [...(await planted([])).files].map(([path, text]) => [`src/${path}`, text]),
    );
    const root = makeFolder({ ...files, 'src/raft1/raft.go': edit(files['src/raft1/raft.go'] ?? '') });
    return join(root, 'src/raft1');
  }

  test("an old Raft doesn't get the results of the new one beside it", async (context) => {
    needGo(context);
    const newer = await repository((raft) => raft);
    const cwd = newer.slice(0, -1);
    cpSync(newer, cwd, { recursive: true });
    expect(await lockstep(['test'], { cwd })).toMatchObject({
      status: 2,
      err: expect.stringContaining('This would test raft1'),
    });
  });

  test("a test without a counterpart isn't counted as passed", async (context) => {
    needGo(context);
    const cwd = await repository((raft) => raft);
    const declared = ['TestInitialElection3A', 'TestMine3A'].map((name) => `func ${name}(t *testing.T) {}\n`);
    writeFiles(cwd, { 'raft_test.go': `package raft\n${declared.join('')}` });
    const { status, out } = await lockstep(
      ['test', '-run', '3A', '-v', '-count', '1', '--no-race', '--junit', 'a.xml'],
      { cwd },
    );
    expect(readFileSync(join(cwd, 'a.xml'), 'utf8')).toMatch(/TestMine3A[^]*<skipped/);
    expect(out).toMatch(/✓ raft\/A\/initial-election.*\n +TestInitialElection3A\n/);
    expect(out).toContain('Not run, and so not passed: TestMine3A');
    expect(out).toContain('The code printed nothing.');
    expect(status).toBe(4);
  });

  test.for([[['raft']], [['raft', 'kv']]])(
    "Ctrl-C while %j compiles isn't an error in the code",
    async ([names = []], context) => {
      needGo(context);
      const cwd = await repository((raft) => `${raft}\nvar x = missing\n`);
      const { status, err } = await lockstep(['test', ...names, '--no-race'], {
        cwd,
        onOutput: (text, interrupt) => /^Found Go code.*\n$/.test(text) && interrupt(),
      });
      expect([status, err]).toEqual([130, expect.not.stringContaining('missing')]);
    },
  );

  test('a failure has a short command, its own lines come unchanged, and submit vendors', async (context) => {
    needGo(context);
    const cwd = await repository((raft) =>
      raft
        .replace('\tgo r.tick()', '\thello.Say()\n\ttime.AfterFunc(time.Second, func() { panic("stop") })')
        .replace('import (', '$&\n\t"example.org/hello"'),
    );
    const manifest = readFileSync(join(cwd, '../go.mod'), 'utf8');
    const hello = 'package hello\nimport "fmt"\nfunc Say() { fmt.Println("000123 TIMR\\tS0") }\n';
    const { moduleCache, sums } = cacheWith(makeFolder(), {
      'example.org/hello@v1.0.0': { 'hello.go': hello },
    });
    writeFiles(cwd, { '../go.mod': `${manifest}\nrequire example.org/hello v1.0.0\n`, '../go.sum': sums });
    const env = { GOMODCACHE: moduleCache };
    const args = ['-run', 'InitialElection', '-count', '1', '--no-race'];
    const { status, out } = await lockstepProcess(['test', '-v', ...args], { cwd, env });
    expect([status, out]).toEqual([1, expect.stringMatching(/ s\d .*000123 TIMR/)]);
    const [, file = ''] = / replay (raft-A-initial-election-1\.json)$/m.exec(out) ?? [];
    const raw = await lockstepProcess(['replay', file, '--raw'], { cwd, env });
    expect(raw.out).toMatch(/^000123 TIMR\tS0\n/);
    expect(raw.out).not.toContain('initial-election');
    const atRoot = await lockstepProcess(['replay', file], { cwd: join(cwd, '../..'), env });
    expect([atRoot.status, atRoot.err]).toEqual([1, expect.not.stringContaining('The failure came from')]);
    const zip = join(makeFolder(), 'ann.zip');
    expect(await lockstepProcess(['submit', '--out', zip], { cwd, env })).toMatchObject({ status: 0 });
    expect(readFileSync(zip, 'latin1')).toContain('vendor/example.org/hello/hello.go');
  });
});
