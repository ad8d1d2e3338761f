import { beforeEach, describe, expect, it } from 'vitest';
import { JobFolder } from './support/job-folder.ts';

describe('a job', () => {
  const folder = new JobFolder();
  let text: string;
  beforeEach(() => {
    text = folder.write('text.txt', 'one two\ntwo\n');
  });

  it('refuses a folder that contains other files', async () => {
    folder.write('out/diary.txt', 'dear diary');
    await expect(folder.run('word-count', [text])).rejects.toThrow(
      /out is not empty and doesn't belong to a job/,
    );
    expect(folder.outputs()).toEqual(['diary.txt']);
  });

  it("leaves the user's files in its output folder alone", async () => {
    const run = () => folder.run('word-count', [text], { workers: 'sequential', reduceTasks: 1 });
    await run();
    for (const name of ['part-7', 'tmp-notes.txt']) folder.write(`out/${name}`, 'mine\n');
    await run();
    expect(folder.outputs()).toEqual(['part-00000', 'part-7', 'tmp-notes.txt']);
  });

  it('refuses the folder of another job, however that job differs', async () => {
    await folder.run('word-count', [text]);
    const other = folder.write('other.txt', 'three\n');
    await expect(folder.run('indexer', [text])).rejects.toThrow(/holds the outputs of another job/);
    await expect(folder.run('word-count', [other])).rejects.toThrow(/another job/);
    await expect(folder.run('word-count', [text], { reduceTasks: 2 })).rejects.toThrow(/another job/);
    await expect(folder.run('word-count', [text], { options: { k: '1' } })).rejects.toThrow(/another job/);
    expect(await folder.run('word-count', [text])).toEqual({ end: 'finished-before', committed: 3 });
    folder.write('text.txt', 'one two\ntwo\nchanged\n');
    await expect(folder.run('word-count', [text])).rejects.toThrow(/another job/);
    expect(folder.lines()).toHaveLength(2);
  });

  it('fails with the line on which its application keeps throwing, and commits nothing', async () => {
    const source =
      'interface Gone { a: 1 }\n\nexport const app = { map(line) {\n  throw Error(`no ${line}`);\n}, reduce() {} };';
    const outcome = await folder.run(folder.write('own.ts', source), [text]);
    expect(outcome).toMatchObject({
      end: 'failed',
      committed: 0,
      failure: expect.stringMatching(/: no one two \(own\.ts:4\)$/),
    });
  });

  it.each([
    ['no TypeScript', 'export const app = {', /can't be bundled: .*found end of file/],
    [
      'no application',
      'export const app = { map() {} };',
      /must export `app` \(or a default\) with map and reduce/,
    ],
    [
      'an import of nothing',
      "import './nothing.ts'; export const app = {};",
      /Could not resolve ".\/nothing.ts"/,
    ],
  ])('refuses a file that contains %s', async (_, source, why) => {
    await expect(folder.run(folder.write('app.ts', source), [text])).rejects.toThrow(why);
  });
});
