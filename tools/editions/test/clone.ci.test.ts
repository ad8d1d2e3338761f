/* Follows the READMEs in a clone that was never packed, as a reader who studies one system does. */
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { copyWorkspace, type CopiedWorkspace } from './copied-workspace.ts';
import { run, type Ended } from './installed.ts';
import { LIBRARIES, samplesIn } from './samples.ts';

const withExamples = readdirSync(join(REPO_ROOT, 'libs')).filter((name) => {
  const readme = `libs/${name}/README.md`;
  return existsSync(join(REPO_ROOT, readme)) && samplesIn(readme).length > 0;
});

let clone: CopiedWorkspace;
beforeAll(() => void (clone = copyWorkspace()));
afterAll(() => clone.delete());

const read = (path: string): string => readFileSync(join(clone.root, path), 'utf8');

/** Changes a file of the clone until the test ends. */
function edit(path: string, change: (text: string) => string): void {
  const original = read(path);
  writeFileSync(join(clone.root, path), change(original));
  onTestFinished(() => writeFileSync(join(clone.root, path), original));
}

/** Saves a library's example under the name that its README gives, and runs it with tsx. */
function runExample(library: string): Promise<Ended> {
  const readme = `libs/${library}/README.md`;
  const [, file] = /`npx tsx (\S+)`/.exec(read(readme)) ?? [];
  if (file === undefined) throw new Error(`${readme} doesn't say how to run its example.`);
  writeFileSync(join(clone.root, file), samplesIn(readme)[0] ?? '');
  return run(clone.root, join(clone.root, 'node_modules/.bin/tsx'), [file], { LOCKSTEP_SEEDS: '1' });
}

test('every library that the package exports has an example', () => {
  expect(withExamples).toEqual(expect.arrayContaining(LIBRARIES));
});

test.each(withExamples)("the example of %s runs on the library's sources", async (library) => {
  edit(`libs/${library}/src/index.ts`, (source) => `${source}console.log('My edit ran.');\n`);
  const { status, output } = await runExample(library);
  expect(status, output).toBe(0);
  expect(output).toContain('My edit ran.');
});

test('an example ignores the compiled library that packing leaves behind', async () => {
  const dist = join(clone.root, 'dist');
  mkdirSync(join(dist, 'lib'), { recursive: true });
  onTestFinished(() => rmSync(dist, { recursive: true }));
  writeFileSync(join(dist, 'lib/linearizability.js'), "throw new Error('This build is stale.');");
  expect(await runExample('linearizability')).toMatchObject({ status: 0 });
});

test("the line that the README deletes makes the sharded store's example lose its key", async () => {
  const [, path = '', line = ''] =
    /\]\((libs\/\S+\.ts)\), delete the line `(.*?)`/.exec(read('README.md')) ?? [];
  expect(read(path)).toContain(line);
  edit(path, (source) => source.replace(line, ''));
  const { status, output } = await runExample('shardkv');
  expect(output).toContain("'' !== 'a'");
  expect(status).toBe(1);
});
