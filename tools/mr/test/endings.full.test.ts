import type { JobProgress } from '@lockstep/api';
import { buildReference, REPO_ROOT, toNodeModule } from '@lockstep/test-harness/runner';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { labIn } from '../../../test-harness/runner/src/run/labs.ts';
import { HeldCount } from './support/held-count.ts';
import { JobFolder } from './support/job-folder.ts';

describe('a job', () => {
  const folder = new JobFolder();
  let text: string;
  beforeEach(() => {
    text = folder.write('text.txt', 'one two\ntwo\n');
  });

  it('refuses a folder that another command is using', async () => {
    mkdirSync(folder.in('text'));
    const held = new HeldCount(folder, 'map');
    let second: Promise<unknown> | undefined;
    const first = await folder.run(held.app, [folder.in('text')], {
      events: {
        progress: () => {
          second ??= folder
            .run(held.app, [folder.in('text')])
            .catch((error: unknown) => error)
            .finally(() => held.release());
        },
      },
    });
    expect(String(await second)).toMatch(/Another command is using .*out/);
    expect(first.end).toBe('succeeded');
  });

  it.each([
    [
      'word-cuont',
      /There is no file word-cuont, and no application with that name: choose from word-count, /,
    ],
    ['grep', /grep can't be used: grep needs a pattern: --set pattern=REGEXP\./],
  ])('refuses the application %s', async (app, why) => {
    await expect(folder.run(app, [text])).rejects.toThrow(why);
    // The corrected command can still use the folder.
    expect((await folder.run('word-count', [text])).end).toBe('succeeded');
  });

  it("can read another job's outputs, and can resume in a folder named after its application", async () => {
    const cwd = process.cwd();
    process.chdir(folder.in(''));
    try {
      await folder.run('word-count', ['text.txt'], { out: folder.in('output') });
      await folder.run('word-count', ['output'], { out: folder.in('word-count') });
      expect(folder.lines('word-count').sort()).toEqual(['one 1', 'two 1']);
      expect((await folder.run('word-count', ['output'], { out: folder.in('word-count') })).end).toBe(
        'finished-before',
      );
    } finally {
      process.chdir(cwd);
    }
  });

  it.each(['map', 'async map'])('that fails reports the line in the application: %s', async (map) => {
    const lines = [
      'interface Gone { a: 1 }',
      '',
      `export const app = { ${map}(line) {`,
      '  throw new Error(line);',
      '}, reduce() {} };',
    ];
    const app = folder.write('own.ts', lines.join('\n'));
    for (const workers of [2, 'sequential'] as const) {
      const { end, committed, failure } = await folder.run(app, [text], { workers });
      expect([end, committed, failure]).toEqual([
        'failed',
        0,
        expect.stringMatching(/one two \(own\.ts:4\)$/),
      ]);
    }
    expect(folder.outputs()).toEqual([]);
  });

  it("doesn't take a busy machine for dead", async () => {
    const app = folder.write(
      'slow.ts',
      `export const app = {
        map(line, { emit }) { const end = Date.now() + 150; while (Date.now() < end); emit(line, 1); },
        reduce(key, values, { write }) { write(key + ' ' + values.length); },
      };`,
    );
    const died: string[] = [];
    const lines = folder.write('lines.txt', 'x\n'.repeat(20));
    await folder.run(app, [lines], { workers: 1, events: { died: (id) => died.push(id) } });
    expect([folder.lines(), died]).toEqual([['x 20'], []]);
  });

  it('fails if its workers keep timing out, instead of repeating their tasks for ever', async () => {
    const app = folder.write(
      'slow.ts',
      `export const app = {
        map() { Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 4000); },
        reduce() {},
      };`,
    );
    const inputs = ['a.txt', 'b.txt'].map((name) => folder.write(name, 'x\n'));
    // Code from `--impl` gets the contract's timeout, which is shorter than these records.
    const built = await buildReference(await labIn(join(REPO_ROOT, 'labs/mapreduce')));
    if (!built.ok) throw new Error(String(built.message));
    const code = toNodeModule(built.bundle);
    const { end, failure } = await folder.run(app, inputs, { workers: 1, code });
    expect([end, failure]).toEqual(['failed', expect.stringContaining('keep timing out')]);
  });

  it('fails if no worker responds for minutes', async () => {
    const app = folder.write(
      'stuck.ts',
      'export const app = { map() { Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0); }, reduce() {} };',
    );
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
    onTestFinished(() => void vi.useRealTimers());
    const progress = ({ workers, map }: JobProgress) => {
      if (workers === 0 && map.attempts > 0) vi.advanceTimersByTime(5 * 60_000);
    };
    const { end, failure } = await folder.run(app, [text], { workers: 1, events: { progress } });
    expect([end, failure]).toEqual(['failed', expect.stringContaining('no worker has responded')]);
  });

  it('fails if its workers keep exiting, and reports how they exited', async () => {
    const app = folder.write('app.ts', `export const app = { map() { process.exit(7); }, reduce() {} };`);
    const outcome = await folder.run(app, [text]);
    expect(outcome.end).toBe('failed');
    expect(String(outcome.failure)).toMatch(/w\d keeps crashing: it exited with status 7/);
  });
});
