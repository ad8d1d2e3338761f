import { resultsSchema } from '@lockstep/grader/results';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { needGo, PACKAGE } from '../../go/test/example.ts';
import { RedisServer } from '../../queue/test/redis-server.ts';
import { lockstep, lockstepProcess, makeFolder, writeFiles } from './run-cli.ts';

const read = (name: string): string => readFileSync(join(PACKAGE, 'example/mr', name), 'utf8');
const [COORDINATOR, WORKER] = [read('coordinator.go'), read('worker.go')];
const IN_PLACE = WORKER.replace('fmt.Sprint("draft-", os.Getpid())', 'name');
const TEST = ['test', 'mapreduce', '--impl', 'mit', '--test', 'late-reduce-crash', '--seeds', '1'];
const FILE = '.lockstep/failures/mapreduce-B-late-reduce-crash-1.json';

function repository(worker: string, coordinator = COORDINATOR): Record<string, string> {
  return {
    'mit/src/go.mod': 'module 6.5840\ngo 1.22\n',
    'mit/src/mr/coordinator.go': coordinator,
    'mit/src/mr/worker.go': worker,
  };
}

beforeEach(needGo);

describe('a MapReduce in Go, without a Raft', () => {
  test('fails, is replayed in Chinese, and passes while watching once it is fixed', async () => {
    const cwd = makeFolder(repository(IN_PLACE));
    expect((await lockstep(TEST, { cwd })).out).toMatch(/truncates mr-out-\d[^]*os\.WriteFile\(draft/);
    expect((await lockstep(['replay', FILE, '--recorded', '--lang', 'zh-CN'], { cwd })).out).toContain(
      '截断',
    );
    const searched = await lockstep(['explore', 'mapreduce', '--impl', 'mit', '--minutes', '1'], { cwd });
    expect(searched.err).toContain('has no search');
    let waits = 0;
    const { out } = await lockstep([...TEST, '--watch'], {
      cwd,
      onOutput: (text, interrupt) => {
        if (text.split('Watching').length - 1 === waits) return;
        if (++waits === 1) writeFiles(cwd, { 'mit/src/mr/worker.go': WORKER });
        else interrupt();
      },
    });
    expect(out).toContain('1 of 1 test passed');
  });

  test.each([
    ['2020', WORKER, COORDINATOR.replace('func MakeCoordinator', 'func MakeMaster')],
    [
      '2026',
      WORKER.replace('func Worker(', '$&socket string, '),
      COORDINATOR.replace('func MakeCoordinator(', '$&socket string, '),
    ],
  ])('passes with the interface of %s', async (year, worker, coordinator) => {
    const { out, err } = await lockstep(TEST, { cwd: makeFolder(repository(worker, coordinator)) });
    expect(err + out).toMatch(new RegExp(`interface of ${year}[^]*1 of 1 test passed`));
  });

  test('is handed in, and graded through the queue beside single files and TypeScript', async (context) => {
    context.skip(spawnSync('redis-server', ['--version']).status !== 0, "Redis isn't installed");
    const cwd = makeFolder({
      ...repository(WORKER),
      'class/bo_coordinator.go': COORDINATOR,
      'class/bo_worker.go': IN_PLACE,
      'class/bo_go.mod': 'module 6.5840\ngo 1.22\n',
    });
    expect((await lockstep(['grade', 'class'], { cwd })).err).toContain('--lab mapreduce');
    const preview = await lockstep(['grade', 'class', '--lab', 'mapreduce', '--dry-run'], { cwd });
    expect(preview.out).toMatch(/198 runs to do in Go\. .*\s*$/);
    await lockstep(['new', 'mapreduce', 'class/cy'], { cwd });
    await lockstep(['submit', 'mapreduce', 'mit'], { cwd });
    const archive = readdirSync(cwd).find((name) => /\.(?:zip|tgz|gz)$/.test(name)) ?? '';
    renameSync(join(cwd, archive), join(cwd, 'class', archive.replace(/^[^.]+/, 'ann')));
    writeFiles(cwd, { 'grading.yaml': 'version: lockstep-grading/1\nseeds: 1\nsecret: none\n' });
    const redis = await RedisServer.start();
    let stop = (): void => undefined;
    const onOutput = (_: string, interrupt: () => void): void => void (stop = interrupt);
    const worker = lockstepProcess(['worker', '--queue', redis.url, '--jobs', '1'], { cwd, onOutput });
    try {
      await lockstep(
        [
          'grade',
          'class',
          '--lab',
          'mapreduce',
          '--config',
          'grading.yaml',
          '--out',
          'out',
          '--queue',
          redis.url,
        ],
        { cwd },
      );
    } finally {
      stop();
      await worker;
      await redis.stop();
    }
    const { submissions } = resultsSchema.parse(
      JSON.parse(readFileSync(join(cwd, 'out/results.json'), 'utf8')),
    );
    expect(submissions.map(({ name, labs: [lab] }) => [name, lab?.points, lab?.possible])).toEqual([
      ['ann', 100, 100],
      ['bo', 90, 100],
      ['cy', 0, 100],
    ]);
  });
});
