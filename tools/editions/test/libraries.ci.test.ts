/* Uses the compiled libraries as a project outside the checkout does. The full tier also installs the real package. */
import { bundleOf, REPO_ROOT } from '@lockstep/test-harness/runner';
import { PAGE_PROGRAM } from '@lockstep/viewer';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { basename, join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { compileLibraries } from '../src/libraries.ts';
import { NOTICES } from '../src/notices.ts';
import { emptyFolder, run } from './installed.ts';
import { LIBRARIES, runSamples, samplesIn } from './samples.ts';

const project = emptyFolder();
const installed = join(project, 'node_modules/lockstep');
const [first = '', fix = '', model = '', roles = ''] = samplesIn('docs/own-system.md');
const write = (name: string, text: string): void => writeFileSync(join(project, name), text);
const read = (name: string): string => readFileSync(join(project, name), 'utf8');
const node = (args: string[], env = {}) => run(project, process.execPath, args, env);

/** Runs one of the guide's tests with node:test. */
function runTest(text: string, env = {}) {
  write('sample.ts', text.replace("'vitest'", "'node:test'"));
  return node(['--import', 'tsx', 'sample.ts'], env);
}

beforeAll(async () => {
  cpSync(join(REPO_ROOT, 'examples/replicated-queue'), project, { recursive: true });
  cpSync(join(REPO_ROOT, 'package.json'), join(installed, 'package.json'));
  await compileLibraries(join(installed, 'dist/lib'));
  const page = await bundleOf(PAGE_PROGRAM);
  for (const file of [page, page.replace(/-\w+\.cjs$/, '.json')])
    cpSync(file, join(installed, 'dist/programs', basename(file)));
  for (const name of ['@types', 'esbuild', 'tsx', 'vitest'])
    symlinkSync(join(REPO_ROOT, 'node_modules', name), join(project, 'node_modules', name));
});

test('the package exports each entry, and its files by their paths', async () => {
  const entries = readdirSync(join(REPO_ROOT, 'tools/editions/src/exports'), {
    recursive: true,
    encoding: 'utf8',
  });
  expect(entries.flatMap((path) => /([\w-]+)\.ts$/.exec(path)?.[1] ?? []).sort()).toEqual(
    [...LIBRARIES, 'simulate'].sort(),
  );
  expect((await node(['-p', 'require("lockstep/package.json").name'])).output).toBe('lockstep\n');
});

test('each package that is bundled into the libraries has its notice', () => {
  const folder = join(installed, 'dist/lib');
  const code = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.js'))
    .map((path) => readFileSync(join(folder, path), 'utf8'));
  // The bundler puts each source's path above its code.
  const bundled = code.join('').match(/(?<=^\/\/ .*node_modules\/)(@[^/]+\/)?[^/]+/gm) ?? [];
  const listed = readFileSync(join(folder, NOTICES), 'utf8').match(/(?<=Library: )\S+/g) ?? [];
  expect(listed.length).toBeGreaterThan(0);
  expect(new Set(listed)).toEqual(new Set(bundled));
});

test("the first sample of each library's README runs on plain Node", () => runSamples(project));

test("the libraries' types, the example and the guide pass a strict compiler", async () => {
  write('all.ts', LIBRARIES.map((name, i) => `export * as library${i} from 'lockstep/${name}';`).join('\n'));
  const wrong =
    "// @ts-expect-error\nsimulate({ server: () => ({ add(n: number) {} }), script: (c) => c.server('n1').add('1') });";
  write('guide.ts', `${first}${model}${wrong}`.replace("'vitest'", "'node:test'"));
  write('guide-queue.ts', read('queue.test.ts').replace("'vitest'", "'node:test'"));
  write('roles.ts', roles);
  const files = ['all.ts', 'roles.ts', 'guide.ts', 'guide-queue.ts', 'main.ts'];
  write(
    'strict.json',
    JSON.stringify({
      extends: './tsconfig.json',
      compilerOptions: { skipLibCheck: false, lib: ['es2022'] },
      files,
    }),
  );
  const tsc = join(REPO_ROOT, 'node_modules/typescript-native/bin/tsc');
  expect(await node([tsc, '--checkers', '1', '-p', 'strict.json'])).toEqual({ status: 0, output: '' });
});

test("the guide's first test has at most 25 lines, finds its bug, and passes with the fix", async () => {
  expect(first.trim().split('\n').length).toBeLessThanOrEqual(25);
  expect((await runTest(first)).output).toMatch(/"one leader" doesn't hold[^]*Page: .*\.html/);
  expect(await runTest(first.replace(/let votedFor(.*\n){3}/, fix))).toMatchObject({ status: 0 });
});

test("the guide's servers with different roles run", async () => {
  expect(await runTest(roles)).toEqual({ status: 0, output: '' });
});

test('the queue passes its test, unless it executes retries twice', async () => {
  const text = read('queue.test.ts');
  expect(await runTest(text, { LOCKSTEP_SEEDS: '5' })).toMatchObject({ status: 0 });
  write('broken.ts', read('queue.ts').replace(/.*return last\.result.*/, ''));
  const broken = text.replace('./queue.ts', './broken.ts').replace('faults:', 'shrink: false, faults:');
  expect((await runTest(broken)).output).toMatch(/Seed \d+ failed: .*dequeue/);
});

test(
  'the queue runs as three processes, and keeps an item when all are killed',
  { tags: 'full' },
  async () => {
    const listeners = [1, 2, 3].map(() => createServer().listen(0, '127.0.0.1'));
    await Promise.all(listeners.map((one) => once(one, 'listening')));
    const env = { PORTS: listeners.map((one) => (one.address() as AddressInfo).port).join() };
    await Promise.all(listeners.map((one) => once(one.close(), 'close')));
    const main = ['--import', 'tsx', 'main.ts'];
    const start = (id: string) => {
      const child = spawn(process.execPath, [...main, id], { cwd: project, env, stdio: 'ignore' });
      onTestFinished(() => void child.kill('SIGKILL'));
      return child;
    };
    const servers = ['n1', 'n2', 'n3'].map(start);
    expect(await node([...main, 'enqueue', 'milk'], env)).toMatchObject({ status: 0 });
    await Promise.all(servers.map((one) => (one.kill('SIGKILL'), once(one, 'exit'))));
    ['n2', 'n3'].forEach(start);
    expect((await node([...main, 'dequeue'], env)).output).toContain("{ value: 'milk' }");
  },
);
