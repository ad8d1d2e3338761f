import { resultsSchema, type LabResult } from '@lockstep/grader/results';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { exampleFiles, PANICS } from '../../go/test/example-files.ts';
import { hasGo } from '../../go/test/example.ts';
import { RedisServer } from '../../queue/test/redis-server.ts';
import { idleRaft, lockstep, lockstepProcess, makeFolder, ROOT, writeFiles } from './run-cli.ts';

const CONFIG =
  'version: lockstep-grading/1\nseeds: 1\nsecret: none\nlabs:\n  raft:\n' +
  '    tests: [raft/A/initial-election, raft/E/prompt, raft/E/scale-worlds]\n';
const GRADE = ['grade', 'class', '--config', 'grading.yaml', '--out', 'out'];
/** This is correct, but slower than our own lab allows. */
const SLOW = { 'time.Tick(20': 'time.Tick(60' };
const raftWith = (edits: Record<string, string> = SLOW): string => exampleFiles(edits)['raft1/raft.go'] ?? '';

function resultsIn(cwd: string): Record<string, LabResult | undefined> {
  const { submissions } = resultsSchema.parse(
    JSON.parse(readFileSync(join(cwd, 'out/results.json'), 'utf8')),
  );
  return Object.fromEntries(submissions.map(({ name, labs }) => [name, labs[0]]));
}

/** A download from Canvas, with an archive, single files, and a student who writes TypeScript. */
function canvasClass(): string {
  const cwd = makeFolder({
    'grading.yaml': CONFIG,
    'ann/src/raft1/raft.go': raftWith(),
    'ann/src/tester1/persister.go': 'package tester\nfunc (p *Persister) Save(state, snapshot []byte) {}\n',
    'class/bobo_12_902_raft-1.go': raftWith(PANICS),
    'class/cyli_13_903_raft.go': raftWith({ 'r.postpone()': 'r.later()' }),
    'class/dadu_14_904_raft.ts': idleRaft(),
  });
  execFileSync('tar', ['czf', '../class/anli_11_901_lab3a-handin.tar.gz', 'src'], { cwd: join(cwd, 'ann') });
  return cwd;
}

describe('a class that writes Go', () => {
  beforeEach((context) => context.skip(!hasGo, "Go isn't installed"));

  test('is graded from a download, with advice, skipped tests, copies and a correction', async () => {
    const cwd = canvasClass();
    await lockstep([...GRADE, '--sources', 'copies'], { cwd });
    const { 11: ann, 12: bo, 13: cy, 14: da } = resultsIn(cwd);
    expect(ann).toMatchObject({
      points: da?.possible,
      possible: da?.possible,
      advice: [{ test: 'raft/E/prompt' }],
      skippedTests: [{ id: 'raft/E/scale-worlds' }],
      warnings: [expect.stringContaining("differs from MIT's in Save")],
    });
    expect(bo).toMatchObject({ status: 'graded', points: 0 });
    expect(cy).toMatchObject({ status: 'refused', reason: expect.stringContaining('r.later undefined') });
    expect(readFileSync(join(cwd, 'out/report.html'), 'utf8')).toMatch(
      /Advice, which costs no points[^]*<li>raft\/E\/prompt/,
    );
    expect(readdirSync(join(cwd, 'copies/raft-go/submissions/11'), { recursive: true })).toEqual([
      'raft1',
      'raft1/raft.go',
    ]);
    await lockstep(['results', 'export', 'junit', '--from', 'out', '--student', '11', '--to', 'ann.xml'], {
      cwd,
    });
    expect(readFileSync(join(cwd, 'ann.xml'), 'utf8')).toContain('tests="2" failures="0"');

    writeFiles(cwd, { 'mail/raft.go': raftWith() });
    await lockstep(['grade', 'mail/raft.go', '--student', '12', ...GRADE.slice(2)], { cwd });
    await lockstep(GRADE, { cwd });
    expect(resultsIn(cwd)[12]?.points).toBe(ann?.points);
  });

  test("gets the points of a teacher's own test, which is also tried on the reference", async () => {
    const cwd = makeFolder({
      'class/ann/raft.go': raftWith(),
      'grading.yaml': CONFIG.replace(/\[.*\]/, '[raft/H/*]'),
    });
    await lockstep(['new', 'raft', 'hidden', '--suite'], { cwd });
    await lockstep([...GRADE, '--suite', 'hidden/hidden.ts'], { cwd });
    const tests = resultsIn(cwd)['ann']?.tests ?? [];
    expect([...new Set(tests.map(({ status }) => status))]).toEqual(['pass']);
  });

  test('loses no points if Go is missing', async () => {
    const cwd = canvasClass();
    const { out, err } = await lockstepProcess(GRADE, { cwd, env: { PATH: '' } });
    expect(Object.values(resultsIn(cwd)).map((lab) => lab?.status)).toEqual([
      'not-graded',
      'not-graded',
      'not-graded',
      'graded',
    ]);
    expect(out + err).toContain('There is no "go" on the PATH');
  });

  test('is graded through the queue, by a worker without Go', async (context) => {
    context.skip(spawnSync('redis-server', ['--version']).status !== 0, "Redis isn't installed");
    const cwd = makeFolder({
      'grading.yaml': CONFIG,
      'class/ann/raft1/raft.go': raftWith(),
      'class/bo/raft.go': raftWith(PANICS),
    });
    const redis = await RedisServer.start();
    let stop = (): void => undefined;
    const onOutput = (_: string, interrupt: () => void): void => void (stop = interrupt);
    const worker = lockstepProcess(['worker', '--queue', redis.url, '--jobs', '1'], {
      cwd,
      env: { PATH: '' },
      onOutput,
    });
    try {
      await lockstep([...GRADE, '--queue', redis.url], { cwd });
    } finally {
      stop();
      await worker;
      await redis.stop();
    }
    const { ann, bo } = resultsIn(cwd);
    expect([ann?.points, ann?.advice?.length, bo?.status, bo?.points]).toEqual([
      bo?.possible,
      1,
      'graded',
      0,
    ]);
  });

  test("is graded by Gradescope's autograder, which lists no skipped test as failed", () => {
    const root = makeFolder({
      'source/grading.yaml': CONFIG,
      'submission/Makefile': '',
      'submission/src/raft1/raft.go': raftWith(),
    });
    mkdirSync(join(root, 'lockstep/node_modules/.bin'), { recursive: true });
    symlinkSync(join(ROOT, 'tools/cli/bin/lockstep.mjs'), join(root, 'lockstep/node_modules/.bin/lockstep'));
    const { PATH = '', HOME = '' } = process.env;
    spawnSync('bash', [join(ROOT, 'examples/gradescope/run_autograder')], {
      env: { PATH, HOME, AUTOGRADER: root },
    });
    expect(JSON.parse(readFileSync(join(root, 'results/results.json'), 'utf8'))).toMatchObject({
      output: expect.stringMatching(/^([\d.]+) of \1 points\n[^]*Advice, which costs no points/),
      tests: [{ status: 'passed' }, { status: 'passed' }],
    });
  });
});
