/* A learner's path through Nx, in a clone. Each test continues where the one before it stopped. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { copyWorkspace, type CopiedWorkspace } from '../../editions/test/copied-workspace.ts';

const RUNS = '--test */B/basic* --seeds 1 --jobs 1';
const STORE = 'lab work/kv --test kv/B/basic --jobs 1';
const REPLAYED = 'instead of running the command';
const BROKEN = "\nthrow new Error('broken on purpose');\n";

let workspace: CopiedWorkspace;
const inCopy = (path: string): string => join(workspace.root, path);

function git(...args: string[]): void {
  execFileSync('git', ['-c', 'user.name=Ann', '-c', 'user.email=ann@example.org', ...args], {
    cwd: workspace.root,
    stdio: 'pipe',
  });
}

function commit(): void {
  git('add', '--all');
  git('commit', '--quiet', '--message=Work');
}

async function nx(line: string, folder = '.'): Promise<{ status: number; output: string }> {
  const { status, stdout, stderr } = await workspace.runIn(folder, 'nx', ...line.split(' '));
  expect(stdout + stderr).not.toMatch(/\(node:\d+\)/);
  return { status, output: stdout + stderr };
}

/** Says how a command on one project ended. */
async function outcomeOf(line: string, folder?: string): Promise<'failed' | 'passed' | 'replayed'> {
  const { status, output } = await nx(line, folder);
  if (status !== 0) return 'failed';
  return output.includes(REPLAYED) ? 'replayed' : 'passed';
}

async function affected(options = ''): Promise<string[]> {
  const { output } = await nx(`show projects --affected --json ${options}`.trim());
  return (JSON.parse(output) as string[]).toSorted();
}

/** Changes a file until the end of the block. */
function edited(path: string, edit = (text: string): string => text + BROKEN): Disposable {
  const before = readFileSync(inCopy(path), 'utf8');
  expect(edit(before)).not.toBe(before);
  writeFileSync(inCopy(path), edit(before));
  return { [Symbol.dispose]: () => writeFileSync(inCopy(path), before) };
}

beforeAll(() => {
  workspace = copyWorkspace();
  git('init', '--quiet', '--initial-branch=main');
  commit();
});

afterAll(() => workspace.delete());

test('a begun lab affects only its own project, and its starter fails', async () => {
  for (const lab of ['raft', 'kv']) expect(await outcomeOf(`begin ${lab}`)).toBe('passed');
  expect(await affected()).toEqual(['work/kv', 'work/raft']);
  expect(await outcomeOf('lab work/raft --step 1 --seeds 1 --jobs 1')).toBe('failed');
  expect((await nx('test work/raft')).output).toContain('has no tests of your own');
});

test("a store depends on the learner's Raft only if it runs on it", async () => {
  cpSync(inCopy('examples/submissions/raft/async-loops'), inCopy('work/raft'), { recursive: true });
  cpSync(inCopy('examples/submissions/kv/mailbox'), inCopy('work/kv'), { recursive: true });
  expect(await affected('-t lab --files work/raft/raft.ts')).toEqual(['work/raft']);
  edited('work/kv/vitest.config.mjs', (text) => text.replace("'kv'", "'kv', { with: ['raft=../raft'] }"));
  expect(await affected('-t lab --files work/raft/raft.ts')).toEqual(['work/kv', 'work/raft']);
  expect((await nx('graph --print')).output.replaceAll(/\s/g, '')).toContain(
    '"source":"work/kv","target":"work/raft"',
  );
  commit();
});

test('a broken Raft fails both labs, and their passes are replayed once it is fixed', async () => {
  const all = `run-many -t lab -p tag:work --parallel 1 ${RUNS}`;
  expect(await nx(all)).toMatchObject({ status: 0 });
  {
    using _ = edited('work/raft/raft.ts');
    const { status, output } = await nx(`affected -t lab --parallel 1 ${RUNS}`);
    expect(status).toBe(1);
    for (const part of ['- work/raft:lab', '- work/kv:lab', 'broken on purpose'])
      expect(output).toContain(part);
  }
  expect(await nx(all)).toEqual({ status: 0, output: expect.stringContaining('2/2 hit') });
});

test('inside a work folder, Nx tests that folder, and never passes on our code', async () => {
  expect(await outcomeOf(`lab ${RUNS}`, 'work/kv')).toBe('replayed');
  expect(await outcomeOf('test @lockstep/sentences')).toBe('passed');
  for (const line of [`lab kv ${RUNS}`, 'test @lockstep/sentences', 'typecheck @lockstep/sentences'])
    expect(await nx(line, 'work/kv')).toEqual({ status: 1, output: expect.stringContaining('not yours') });
  expect(await outcomeOf('grade kv --dry-run', 'work/kv')).toBe('failed');
  expect(await outcomeOf('submit', 'work/kv')).toBe('passed');
  expect(existsSync(inCopy('work/kv/kv-submission.zip'))).toBe(true);
});

test('work that Git ignores is cached too', async () => {
  git('rm', '-r', '--quiet', '--cached', 'work');
  appendFileSync(inCopy('.gitignore'), '/work/\n');
  expect(await outcomeOf('begin kv --test')).toBe('passed');
  for (const line of [STORE, 'test work/kv --seeds 1 --jobs 1', 'typecheck work/kv'])
    expect([await outcomeOf(line), await outcomeOf(line)]).toEqual(['passed', 'replayed']);
});

test.each([
  ['its code', 'work/kv/kv.ts', STORE],
  ['its lower layer', 'work/raft/raft.ts', STORE],
  ["the lab's suite", 'labs/kv/suite/b/index.ts', STORE],
  ['its own test', 'work/kv/tests/first.lockstep.ts', 'test work/kv --seeds 1 --jobs 1'],
])('a pass is not replayed after a mistake in %s', async (_name, path, line) => {
  expect(await outcomeOf(line)).toBe('replayed');
  using _ = edited(path);
  expect(await outcomeOf(line)).toBe('failed');
});

test("a pass is not replayed after a change to the folder's types", async () => {
  using _ = edited('work/kv/.lockstep-api/index.ts', () => 'export {};');
  expect(await outcomeOf('typecheck work/kv')).toBe('failed');
});

test('a pass is not replayed for other seeds, or after a search has found a rare failure', async () => {
  expect(await outcomeOf(STORE)).toBe('replayed');
  // Nx reads both seeds as the number 7, but they make different runs.
  for (const seed of ['7', '007']) expect(await outcomeOf(`${STORE} --seed ${seed}`)).toBe('passed');
  {
    using _ = edited('work/kv/kv.ts');
    expect(await outcomeOf(`${STORE} --seed 812`)).toBe('failed');
  }
  expect(await outcomeOf(STORE)).toBe('passed');
});

test("unit tests run, and a pass doesn't count if the code changed meanwhile", async () => {
  const unitTest = (body: string): void =>
    writeFileSync(
      inCopy('work/raft/log.test.ts'),
      `import { appendFileSync } from 'node:fs';\nimport { test } from 'vitest';\ntest('it', () => { ${body} });`,
    );
  unitTest('');
  expect([await outcomeOf('test work/raft'), await outcomeOf('test work/raft')]).toEqual([
    'passed',
    'replayed',
  ]);
  unitTest(BROKEN);
  expect(await outcomeOf('test work/raft')).toBe('failed');
  unitTest("appendFileSync('raft.ts', '\\n');");
  expect(await nx('test work/raft')).toEqual({ status: 1, output: expect.stringContaining('changed while') });
  unitTest('');
});

test("the unit tests of a folder that may be a student's run only from inside it", async () => {
  cpSync(inCopy('work/raft'), inCopy('class/ann [late'), { recursive: true });
  const { status, output } = await nx('run-many -t test -p class/*');
  expect([status, output]).toEqual([1, expect.stringContaining('without a sandbox')]);
  expect(await outcomeOf('test', 'class/ann [late')).toBe('passed');
  rmSync(inCopy('class'), { recursive: true });
});

test("broken work outside the usual place affects none of our tasks, and our checks don't read it", async () => {
  commit();
  expect(await outcomeOf('begin raft mine/raft')).toBe('passed');
  for (const name of [
    'raft.ts',
    'vitest.config.mjs',
    'tsconfig.json',
    'package.json',
    '.oxfmtrc.json',
    'notes.md',
  ])
    writeFileSync(inCopy(`mine/raft/${name}`), "labTests('raft', { [broken](link)");
  expect(await affected('-t test lint typecheck format documents boundaries')).toEqual(['mine/raft']);
  expect((await nx('lab mine/raft')).output).toContain("can't read the lower layers");
  expect(await outcomeOf('run-many -t format documents -p lockstep --parallel 1')).toBe('passed');
  expect((await workspace.run('oxlint', '--disable-nested-config')).status).toBe(0);
});
