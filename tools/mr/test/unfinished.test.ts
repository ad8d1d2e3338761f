import { renameSync, rmSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { MR_LIMITS } from '../src/limits.ts';
import { findInputs } from '../src/prepare.ts';
import { JobFolder } from './support/job-folder.ts';

const folder = new JobFolder();

/** What 1.9.0 stored for a word count with two outputs. */
const MANIFEST_1 = JSON.stringify({
  version: 'lockstep-mr/1',
  job:
    '{"app":"word-count:e57d2d8bc2bd160838b0dae0a8b8fb5400a8d40a2b51155cce6cba2466c3c9d2","options":[],' +
    '"inputs":[["text","/text",28,1799184697243.7246]],"reduceTasks":2,"splitBytes":33554432}',
});

describe('a job whose last reduce task fails', () => {
  const run = () => {
    const app = folder.write(
      'app.ts',
      `import { existsSync } from 'node:fs';
      export const app = {
        map: (line, { emit }) => emit(line, 1),
        partition: (key) => Number(key),
        reduce(key, _, { write }) {
          if (key === '2' && !existsSync(${JSON.stringify(folder.in('fixed'))})) throw new Error('bad');
          write(key);
        },
      };`,
    );
    return folder.run(app, [folder.in('text')], { workers: 'sequential' });
  };

  it('shows no output, is refused as an input, and keeps its work for the next run', async () => {
    folder.write('text', '0\n1\n2\n');
    expect(await run()).toMatchObject({ end: 'failed', committed: 2 });
    expect(folder.outputs()).toEqual([]);
    await expect(findInputs([folder.in('out'), folder.in('text')])).rejects.toThrow(/out is unfinished/);
    await expect(folder.run('word-count', [folder.in('text')])).rejects.toThrow(/holds an unfinished job/);

    const foreign = folder.write('out/part-00000', 'mine\n');
    await expect(run()).rejects.toThrow(/didn't write .*part-00000/);
    rmSync(foreign);

    folder.write('fixed', '');
    expect(await run()).toMatchObject({ end: 'succeeded', committed: 3 });
    expect(folder.lines()).toEqual(['0', '1', '2']);
    expect(await findInputs([folder.in('out')])).toHaveLength(3);
  });
});

describe('an output folder of 1.9.0', () => {
  const write = (): string => {
    folder.write('old/.mr/job.json', MANIFEST_1);
    folder.write('old/part-00000', '');
    return folder.write('old/part-00001', 'one 1\ntwo 2\n');
  };

  it('is an input if its job finished, even with an output under a longer name', async () => {
    const last = write();
    expect(
      (await folder.runHere('grep', [folder.in('old')], { options: { pattern: 'two' } })).join(),
    ).toContain('two 2');
    renameSync(last, `${last}.txt`);
    expect(await findInputs([folder.in('old')])).toHaveLength(2);
  });

  it("is refused if it lacks an output, and so are the folder's files", async () => {
    const last = write();
    rmSync(folder.in('old/part-00000'));
    for (const input of [folder.in('old'), last])
      await expect(findInputs([input])).rejects.toThrow(/old is unfinished/);
  });
});

it('a job or a text beyond a limit is refused before anything is written', async () => {
  const text = folder.write('text', 'a\n'.repeat(MR_LIMITS.mapTasks));
  await expect(folder.run('sort', [text], { splitBytes: 1 })).rejects.toThrow('at most 1000000 map tasks');
  await expect(folder.run('sort', [text], { reduceTasks: 1e9 })).rejects.toThrow('--reduce can be at most');
  await expect(folder.run('sort', [text], { workers: MR_LIMITS.workers + 1 })).rejects.toThrow(
    '--workers can be',
  );
  await expect(folder.generate(10, 1e9)).rejects.toThrow('--words can be at most');
  expect(folder.outputs('')).toEqual(['text']);
});
