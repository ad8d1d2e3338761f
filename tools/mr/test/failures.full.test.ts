import { spawn } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { JobProgress } from '@lockstep/api';
import { beforeEach, describe, expect, it } from 'vitest';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { HeldCount } from './support/held-count.ts';
import { awkCount, JobFolder, merged } from './support/job-folder.ts';
import { kill, when } from './support/when.ts';

const ROUNDS = 10;
const BYTES = 4_000_000;
const SPLIT = 200_000;

const inMapPhase = ({ map }: JobProgress): boolean => map.done >= 3 && map.done < map.total;
const inReducePhase = ({ map, reduce }: JobProgress): boolean =>
  map.done === map.total && reduce.done >= 1 && reduce.done < reduce.total;

describe('a word count', () => {
  const folder = new JobFolder();
  let text: string;
  beforeEach(async () => {
    text = await folder.generate(BYTES);
  });

  const expectWhole = (reduceTasks: number): void => {
    expect(folder.outputs()).toEqual(Array.from({ length: reduceTasks }, (_, n) => `part-0000${n}`));
    expect(readdirSync(join(folder.in('out'), '.mr')).filter((name) => !/^lock-\d+$/.test(name))).toEqual([
      'job.json',
    ]);
    expect(merged(folder.in('out')).equals(awkCount(text))).toBe(true);
  };

  it(`matches awk and sort exactly if a worker is killed during its map tasks, in all ${ROUNDS} rounds`, async () => {
    for (let round = 0; round < ROUNDS; round++) {
      const died: string[] = [];
      const victim = `w${1 + (round % 2)}`;
      const held = new HeldCount(folder, 'map');
      const outcome = await folder.run(held.app, [text], {
        out: folder.in(`out${round}`),
        splitBytes: SPLIT,
        events: {
          ...when(inMapPhase, (pids) => kill(pids.get(victim))),
          died: (id) => {
            died.push(id);
            held.release();
          },
        },
      });
      expect(outcome).toMatchObject({ end: 'succeeded', committed: 3 });
      expect(died).toEqual([victim]);
      // The dead worker's map tasks run again.
      expect(outcome.progress?.map.attempts).toBeGreaterThan(outcome.progress?.map.total ?? Infinity);
      expect(merged(folder.in(`out${round}`)).equals(awkCount(text))).toBe(true);
    }
  });

  it('survives a worker that is killed during the reduce phase', async () => {
    const died: string[] = [];
    const held = new HeldCount(folder, 'reduce');
    const outcome = await folder.run(held.app, [text], {
      splitBytes: SPLIT,
      reduceTasks: 9,
      events: {
        ...when(inReducePhase, (pids) => kill(pids.get('w1'))),
        died: (id) => {
          died.push(id);
          held.release();
        },
      },
    });
    expect(outcome).toMatchObject({ end: 'succeeded', committed: 9 });
    expect(died).toEqual(['w1']);
    expectWhole(9);
  });

  it('survives when all processes are killed at once, including the coordinator', async () => {
    const died: string[] = [];
    const held = new HeldCount(folder, 'map');
    const outcome = await folder.run(held.app, [text], {
      splitBytes: SPLIT,
      events: {
        ...when(inMapPhase, (pids) => {
          for (const pid of pids.values()) kill(pid);
        }),
        died: (id) => {
          died.push(id);
          if (died.length === 3) held.release();
        },
      },
    });
    expect(outcome.end).toBe('succeeded');
    expect(died.sort()).toEqual(['coordinator', 'w1', 'w2']);
    expectWhole(3);
  });

  it('that is interrupted shows no output, and the same command finishes it', async () => {
    const controller = new AbortController();
    const held = new HeldCount(folder, 'reduce');
    const first = await folder.run(held.app, [text], {
      splitBytes: SPLIT,
      reduceTasks: 9,
      signal: controller.signal,
      events: when(inReducePhase, () => controller.abort()),
    });
    expect(first.end).toBe('interrupted');
    expect(first.committed).toBeGreaterThan(0);
    expect(folder.outputs()).toEqual([]);

    held.release();
    let found: unknown;
    const second = await folder.run(held.app, [text], {
      splitBytes: SPLIT,
      reduceTasks: 9,
      events: { started: (...started) => (found = started) },
    });
    expect(found).toEqual(['unfinished', first.committed]);
    expect(second).toMatchObject({ end: 'succeeded', committed: 9 });
    expectWhole(9);

    const third = await folder.run(held.app, [text], { splitBytes: SPLIT, reduceTasks: 9 });
    expect(third).toEqual({ end: 'finished-before', committed: 9 });
  });

  // oxlint-disable-next-line no-restricted-properties -- it looks processes up in /proc, which is Linux's alone
  it.skipIf(!existsSync('/proc/self'))(
    'whose command is killed can be finished by a new command',
    async () => {
      const held = new HeldCount(folder, 'map');
      const args = [
        'mr',
        'run',
        held.app,
        text,
        '--out',
        folder.in('out'),
        '--reduce',
        '3',
        '--split',
        String(SPLIT),
      ];
      const command = spawn(process.execPath, [join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs'), ...args], {
        stdio: 'ignore',
      });
      const nodes = join(folder.in('out'), '.mr/nodes');
      while (!existsSync(nodes) || !readdirSync(nodes).some((name) => existsSync(join(nodes, name, 'local'))))
        await new Promise((resolve) => setTimeout(resolve, 5));
      kill(command.pid);
      await new Promise((resolve) => command.on('exit', resolve));
      held.release();
      const outcome = await folder.run(held.app, [text], { splitBytes: SPLIT });
      expect(outcome.end).toBe('succeeded');
      expectWhole(3);
    },
  );
});
