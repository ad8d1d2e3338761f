import { discoverLabs } from '@lockstep/test-harness/runner';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { handoutsOf } from '../src/commands/course/course.ts';
import { findLab } from '../src/labs/choose.ts';
import { COURSE_MISTAKES } from '../src/labs/mistakes.ts';
import { isOnlyLayer } from '../src/labs/offered-labs.ts';
import { lockstep, makeFolder } from './run-cli.ts';

const run = (cwd: string, line: string): ReturnType<typeof lockstep> => lockstep(line.split(' '), { cwd });

test("a failure on the learner's own store is blamed on that store, and not on their edits", async () => {
  const cwd = makeFolder();
  await run(cwd, 'new reshard mine --step 4');
  await run(cwd, 'new kv store --step 3');
  const line = 'test reshard --impl mine --step 3 --seeds 1 --jobs 1';
  const sound = await run(cwd, line);
  expect(sound.out.match(/(?<=This ran on our )\w+/g)).toEqual(['raft', 'kv']);
  const entry = join(cwd, 'store/kv.ts');
  const code = readFileSync(entry, 'utf8');
  writeFileSync(entry, code.replace(/async putIf\(.*\{\n/, "$&throw new Error('lost');\n"));
  const { out } = await run(cwd, `${line} --with kv=store`);
  expect(out).toContain('your kv fails its own test kv/');
  expect(out).toMatch(/passes on our kv, so test yours first:\n.*test kv --impl store$/m);
  expect(out).not.toMatch(/your edits|Work on step|lockstep mistakes/);
});

test('the first stop of a course names every option that its references need', async () => {
  const { err } = await run(makeFolder(), 'course out --labs reshard');
  expect(err).toMatch(/--reference\s+raft,kv[^]*--with-shared-code/);
});

test("a course has another lab's limits only if a handout links to them", async () => {
  const all = await discoverLabs();
  const pagesOf = (id: string): string[] => {
    const own = [findLab(all, id)];
    return [...handoutsOf(own, { own, below: [] }, new Map()).keys()];
  };
  expect(pagesOf('reshard')).not.toContain('labs/shardkv/limits.md');
  expect(pagesOf('paxos')).toContain('labs/raft/limits.md');
});

test('a course offers only the labs that its teacher has chosen', () => {
  const [chosen, below] = [{ folder: makeFolder({ [COURSE_MISTAKES]: '[]' }) }, { folder: makeFolder() }];
  expect([isOnlyLayer(chosen, true), isOnlyLayer(below, true)]).toEqual([false, true]);
  expect(isOnlyLayer(below, false)).toBe(false);
});

test('Chinese has spaces between a conjunction and the names of files', async () => {
  const cwd = makeFolder();
  await run(cwd, 'new reshard');
  const { out } = await run(cwd, 'labs reshard --step 8 --lang zh-CN');
  expect(out).toMatch(/reshard\.ts 和\s\S*rpc\.ts/);
});

test("a pass on another layer doesn't show that an edit broke the test", async () => {
  const cwd = makeFolder();
  await run(cwd, 'new kv store --step 3');
  const adviceAfter = async (folder: string, layer: string): Promise<string> => {
    await run(cwd, `new reshard ${folder} --step 4`);
    const line = `test reshard --impl ${folder} --step 3 --seeds 1 --jobs 1`;
    await run(cwd, `${line} --with kv=${layer}`);
    const entry = join(cwd, folder, 'reshard.ts');
    const code = readFileSync(entry, 'utf8');
    writeFileSync(entry, code.replace(/async changeTo\(.*\{\n/, "$&throw new Error('lost');\n"));
    return (await run(cwd, line)).out;
  };
  expect(await adviceAfter('same', 'reference')).toContain('before your edits');
  expect(await adviceAfter('other', 'store')).not.toContain('before your edits');
});
