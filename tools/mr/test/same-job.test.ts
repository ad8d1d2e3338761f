import { readFileSync, rmSync, statSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { buildApp } from '../src/prepare.ts';
import { compareJobFingerprints } from '../src/same-job.ts';
import { JobFolder } from './support/job-folder.ts';

/** The digests that format 1 stored for word-count. */
const WORD_COUNT = {
  'a bare hash': '1d96371aed1ea0f7b97be24e7e0f359bb0e129a8dad47ebded0da2009359895a',
  'a name and a hash': 'word-count:e57d2d8bc2bd160838b0dae0a8b8fb5400a8d40a2b51155cce6cba2466c3c9d2',
};
/** What it wrote with four reduce tasks. */
const OUTPUTS = ['', 'Café 1\nfive 1\nfour 1\ntwo 2\n', '', 'one 1\nthree 1\n'];

const folder = new JobFolder();
const part = (n: number): string => folder.in(`out/part-0000${n}`);
const outputs = (): string[] => OUTPUTS.map((_, n) => readFileSync(part(n), 'utf8'));

/** Leaves an output folder in format 1, and returns a function that runs a job in it. */
function earlierJob(app: string, written: readonly string[]) {
  const text = folder.write('text.txt', 'one two two\nthree Café four five\n');
  const { size, mtimeMs } = statSync(text);
  const inputs = [[text, text, size, mtimeMs]];
  const job = JSON.stringify({ app, options: [], inputs, reduceTasks: 4, splitBytes: 33_554_432 });
  folder.write('out/.mr/job.json', JSON.stringify({ version: 'lockstep-mr/1', job }));
  for (const [n, output] of written.entries()) folder.write(`out/part-0000${n}`, output);
  return (name = 'word-count') => folder.run(name, [text], { reduceTasks: 4, workers: 'sequential' });
}

describe('an output folder of format 1', () => {
  it.each(Object.entries(WORD_COUNT))('is checked and accepted, if it has %s', async (_, digest) => {
    const run = earlierJob(digest, OUTPUTS);
    await expect(run('indexer')).rejects.toThrow(/differ from this job's/);
    expect(await run()).toEqual({ end: 'finished-before', committed: 4 });
    expect(outputs()).toEqual(OUTPUTS);
  });

  it('is completed if its outputs are the same as today', async () => {
    const run = earlierJob(WORD_COUNT['a name and a hash'], OUTPUTS);
    rmSync(part(3));
    expect(await run()).toMatchObject({ end: 'succeeded', committed: 4 });
    expect(outputs()).toEqual(OUTPUTS);
  });

  it('is refused and left alone if the same code read another text', async () => {
    const run = earlierJob((await buildApp('word-count')).digest, ['', 'Cafй 1\n']);
    await expect(run()).rejects.toThrow(/another version of Lockstep.*remove it/);
    expect(folder.outputs()).toHaveLength(2);
    expect(readFileSync(part(1), 'utf8')).toBe('Cafй 1\n');
  });
});

it('an application keeps its digest when its comments change or it moves, but not when its code changes', async () => {
  const digestOf = async (file: string, comment: string, value: number): Promise<string> => {
    const source = `export const app = {\n  // ${comment}\n  map() { return ${value}; },\n};`;
    return (await buildApp(folder.write(file, source))).digest;
  };
  const first = await digestOf('a/app.ts', 'before', 1);
  expect(await digestOf('b/app.ts', 'after', 1)).toBe(first);
  expect(await digestOf('a/app.ts', 'before', 2)).not.toBe(first);
});

it.each([
  [{ app: 'grep:1' }, { app: 'grep:2' }, 'unverified'],
  [{ app: 'grep:1' }, { app: 'sort:2' }, 'different'],
  [{ app: 'file:1' }, { app: 'file:2' }, 'different'],
  [{ app: 'file:1' }, { app: 'file:1' }, 'same'],
  [{ app: 'file:1' }, { app: 'file:1', contents: ['a'] }, 'unverified'],
  [{ app: 'file:1', contents: ['b'] }, { app: 'file:1', contents: ['a'] }, 'different'],
  [{}, { app: 'file:2', code: '2' }, 'unverified'],
  [{ reduceTasks: 2 }, { app: 'file:2', reduceTasks: 3 }, 'different'],
  [{ app: 'grep:1', code: '1' }, { app: 'grep:1', code: '2' }, 'different'],
])('the stored job %j and the job %j are %s', (stored, current, relation) => {
  expect(compareJobFingerprints(JSON.stringify(stored), JSON.stringify(current))).toBe(relation);
});
