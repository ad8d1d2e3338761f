import { readFileSync, rmSync, statSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { buildApp } from '../src/prepare.ts';
import { relate } from '../src/same-job.ts';
import { JobFolder } from './support/job-folder.ts';

/** The digests that the releases stored for word-count, run from the root of a clone. */
const WORD_COUNT = {
  'de04aba and cd46579': '73b291ad4787e9712dd9220118ca8015fd31fbfeb9b80577c5119db96057a699',
  eecf59b6: '1d96371aed1ea0f7b97be24e7e0f359bb0e129a8dad47ebded0da2009359895a',
};
/** What eecf59b6 wrote with four reduce tasks. */
const OUTPUTS = ['', 'Café 1\nfive 1\nfour 1\ntwo 2\n', '', 'one 1\nthree 1\n'];
const FROM_ANOTHER_FOLDER = '0'.repeat(64);

const folder = new JobFolder();
const part = (n: number): string => folder.in(`out/part-0000${n}`);
const outputs = (): string[] => OUTPUTS.map((_, n) => readFileSync(part(n), 'utf8'));

/** Leaves an output folder as the releases did, and returns a function that runs a job in it. */
function earlierJob(app: string, written: readonly string[]) {
  const text = folder.write('text.txt', 'one two two\nthree Café four five\n');
  const { size, mtimeMs } = statSync(text);
  const inputs = [[text, text, size, mtimeMs]];
  const job = JSON.stringify({ app, options: [], inputs, reduceTasks: 4, splitBytes: 33_554_432 });
  folder.write('out/.mr/job.json', JSON.stringify({ version: 'lockstep-mr/1', job }));
  for (const [n, output] of written.entries()) folder.write(`out/part-0000${n}`, output);
  return (name = 'word-count') => folder.run(name, [text], { reduceTasks: 4, workers: 'sequential' });
}

describe('a job of an earlier release', () => {
  it.each(Object.entries(WORD_COUNT))('is recognized as finished: %s', async (_, digest) => {
    const run = earlierJob(digest, OUTPUTS);
    await expect(run('indexer')).rejects.toThrow(/another job/);
    expect(await run()).toEqual({ end: 'finished-before', committed: 4 });
  });

  it('is completed, and outputs of the older application are not mixed with new ones', async () => {
    const run = earlierJob(WORD_COUNT['de04aba and cd46579'], ['', 'Cafe 1\n']);
    const { ino } = statSync(part(0));
    expect(await run()).toMatchObject({ end: 'succeeded', committed: 4 });
    expect(outputs()).toEqual(OUTPUTS);
    expect(statSync(part(0)).ino).toBe(ino);
  });

  it('is recognized by its outputs if it ran from another folder', async () => {
    const run = earlierJob(FROM_ANOTHER_FOLDER, OUTPUTS);
    rmSync(part(3));
    await expect(run('indexer')).rejects.toThrow(/another job/);
    expect(folder.outputs()).toHaveLength(3);
    expect(await run()).toMatchObject({ end: 'succeeded', committed: 4 });
    expect(outputs()).toEqual(OUTPUTS);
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
  [{ app: 'bare' }, { app: 'file:2' }, 'same'],
  [{ app: 'bare', reduceTasks: 2 }, { app: 'file:2', reduceTasks: 3 }, 'different'],
  [{ app: 'bare', code: '1' }, { app: 'grep:1', code: '2' }, 'unverified'],
  [{ app: 'grep:1', code: '1' }, { app: 'grep:1', code: '2' }, 'different'],
])('the stored job %j and the job %j are %s', (stored, current, relation) => {
  expect(relate(JSON.stringify(stored), JSON.stringify(current), 'bare')).toBe(relation);
});
