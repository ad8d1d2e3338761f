import { discoverLabs } from '@lockstep/test-harness/runner';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import ts from 'typescript';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createVitest, type CliOptions } from 'vitest/node';
import { findLab } from '../src/labs/choose.ts';
import { groupTests, type Group } from '../src/vitest/groups.ts';
import { scoringOf } from '../src/labs/course-scoring.ts';
import { lockstep, makeFolder, quietIo, ROOT, writeFiles } from './run-cli.ts';
import { runVitest, startVitest } from './run-vitest.ts';

const ONE_SEED = { LOCKSTEP_SEED: '1' };

/** Returns a work folder with the worked solution up to the step before `step`. */
async function workAt(lab: string, step: string): Promise<string> {
  const cwd = makeFolder();
  await lockstep(['new', lab, 'work', '--step', step], { cwd });
  return join(cwd, 'work');
}

/** Makes a store in a work folder run on the Raft in another folder. */
function useRaft(store: string, raft: string): void {
  const settings = readFileSync(join(store, 'vitest.config.mjs'), 'utf8');
  const option = JSON.stringify({ with: [`raft=${raft}`] });
  writeFiles(store, { 'vitest.config.mjs': settings.replace("labTests('kv')", `labTests('kv', ${option})`) });
}

/** Lists the test files that vitest would run. */
async function chosenFiles(root: string, options: CliOptions): Promise<string[]> {
  const vitest = await createVitest('test', { root, watch: false, ...options });
  try {
    return (await vitest.getRelevantTestSpecifications()).map(({ moduleId }) => relative(root, moduleId));
  } finally {
    await vitest.close();
  }
}

const UNIT_TEST = `import { NotImplemented } from '@lockstep/api';
import { expect, test } from 'vitest';

test('a stub throws an error', () => expect(new NotImplemented('vote')).toBeInstanceOf(Error));
`;

describe('vitest in a work folder', () => {
  test("gives the verdicts of lockstep test, and a failure's cited lines are its stack frames", async () => {
    const cwd = await workAt('raft', '2');
    const { status, output, results } = await runVitest(cwd, ['-t', 'Part A:']);
    await lockstep(['test', 'raft', '--impl', '.', '--part', 'A', '--json', '../usual.json'], { cwd });
    const usual = JSON.parse(readFileSync(join(cwd, '../usual.json'), 'utf8'));

    expect(status).toBe(1);
    expect(Object.fromEntries(results.map((one) => [one.title, one.status === 'passed']))).toEqual(
      Object.fromEntries(
        usual.tests.map((one: { id: string; status: string }) => [one.id, one.status === 'pass']),
      ),
    );
    expect(output).toContain(`${usual.points.earned} of ${usual.points.possible} points`);

    const failed = results.find(({ title }) => title === 'raft/A/re-election');
    expect(failed?.ancestorTitles).toEqual(['Part A: Leader election', 'step 2: Step down']);
    const [report = ''] = failed?.failureMessages ?? [];
    expect(report).toMatch(/The rule[^]*Replay it/);
    const [, marked] = /^ +> +(\d+) /m.exec(report) ?? [];
    const frames = report.match(/(?<=^ {4}at ).*/gm) ?? [];
    expect(frames[0]).toBe(`${join(cwd, 'raft.ts')}:${marked}:1`);
    expect(frames.filter((frame) => !frame.startsWith(cwd))).toEqual([]);
  });

  test('records only the first failure, and the others name the command for their reports', async () => {
    const cwd = await workAt('raft', '6');
    const { results } = await runVitest(cwd, ['-t', 'raft/B/latency$|raft/C/persist-1$'], ONE_SEED);
    const [first, second = ''] = results.map(({ failureMessages }) => failureMessages.join());
    expect(first).toMatch(/raft\/B\/latency, seed 1: too slow[^]*Page /);
    expect(second).toMatch(/raft\/C\/persist-1, seed 1: missing behavior\s+No server has written/);
    expect(second).not.toMatch(/Page |n1 got the reply/);

    const [, file = ''] = /Replay it .* replay (\S+)/.exec(second) ?? [];
    const { out } = await lockstep(['replay', file], { cwd });
    expect(out).toMatch(/raft\/C\/persist-1, seed 1: missing behavior[^]*n1 got the reply/);
  });

  test('reruns on each save, and shows a syntax error as a stack frame', async () => {
    const cwd = await workAt('raft', '2');
    const file = join(cwd, 'raft.ts');
    const code = readFileSync(file, 'utf8');
    const { child, output } = startVitest(cwd, ['--watch', '-t', 'raft/A/initial-election'], ONE_SEED);
    onTestFinished(() => void child.kill());
    await expect.poll(output).toMatch(/1 passed[^]*Waiting for file changes/);

    writeFileSync(file, `const = 1;\n${code}`);
    await expect.poll(output).toMatch(/❯ raft\.ts:1:\d+[^]*Tests failed/);

    writeFileSync(file, `throw new Error('not yet');\n${code}`);
    await expect
      .poll(output)
      .toMatch(/raft\/A\/initial-election, seed 1[^]*not yet[^]*Watching for file changes/);

    writeFileSync(file, `import './later.ts';\n${code}`);
    await expect.poll(output).toMatch(/later\.ts[^]*Tests failed\. Watching/);
    writeFiles(cwd, { 'later.ts': "throw new Error('here at last');" });
    await expect.poll(output).toContain('here at last');
  });

  test("runs a store on the student's own Raft if the settings name it", async () => {
    const [cwd, raft] = [await workAt('kv', '9'), await workAt('raft', '2')];
    appendFileSync(join(raft, 'raft.ts'), "throw new Error('my own Raft');");
    useRaft(cwd, raft);
    const { status, output } = await runVitest(cwd, ['-t', 'kv/B/basic$'], ONE_SEED);
    expect([status, output]).toEqual([1, expect.stringContaining('my own Raft')]);
  });

  test('says to finish an unwritten lower layer first', async () => {
    const [cwd, below] = [await workAt('kv', '9'), makeFolder()];
    await lockstep(['new', 'raft', '.'], { cwd: below });
    useRaft(cwd, below);
    const { results } = await runVitest(cwd, ['-t', 'kv/B/basic$'], ONE_SEED);
    expect(results[0]?.failureMessages.join()).toContain('Finish that lab first');
  });

  test('cancels a run on a save, and then runs all tests on the new code', async () => {
    const cwd = await workAt('raft', '2');
    const code = readFileSync(join(cwd, 'raft.ts'), 'utf8');
    writeFiles(cwd, { 'helper.test.ts': UNIT_TEST });
    // The unit test waits for the lab's tests, so the save drops it from the first run.
    const args = ['--watch', '--no-file-parallelism', '--reporter=verbose'];
    const { child, output } = startVitest(cwd, args, { LOCKSTEP_SEEDS: '50' });
    onTestFinished(() => void child.kill());
    await expect.poll(output).toContain('✓ lab.test.mjs');

    writeFileSync(join(cwd, 'raft.ts'), `const = 1;\n${code}`);
    await expect.poll(output).toMatch(/RERUN[^]*Test Files/);
    const [cancelled, next] = output().split('RERUN');
    expect(cancelled).not.toMatch(/of \d+ points/);
    expect(next).toMatch(/raft\.ts:1: Expected identifier[^]*Test Files +1 failed \| 1 passed/);
  });

  test('stops after three hangs, and fails the other tests', { tags: ['full'] }, async () => {
    const cwd = await workAt('raft', '2');
    const code = readFileSync(join(cwd, 'raft.ts'), 'utf8');
    writeFiles(cwd, { 'raft.ts': code.replace('): Raft {', '): Raft { for (;;);') });
    const { status, results } = await runVitest(cwd, ['-t', 'Part A:'], ONE_SEED);
    expect([status, new Set(results.map((one) => one.status))]).toEqual([1, new Set(['failed'])]);
    expect(
      results.filter(({ failureMessages }) => failureMessages.join().includes('seed 1: hang')),
    ).toHaveLength(3);
    expect(results.at(-1)?.failureMessages.join()).toContain('First fix the tests that hung or crashed');
  });

  test('shows type errors after a pass, and fails only the own tests if those are broken', async () => {
    const cwd = await workAt('raft', '2');
    appendFileSync(join(cwd, 'raft.ts'), 'export const votes: string = 1;');
    writeFiles(cwd, { 'tests/mine.lockstep.ts': 'const = 1;' });
    const { output, results } = await runVitest(cwd, ['-t', 'initial-election|Part T'], ONE_SEED);
    expect(results.map(({ status }) => status)).toEqual(['passed', 'failed']);
    expect(output).toContain('1 type error');
    expect(output).toMatch(/\stests\/mine\.lockstep\.ts:1/);
  });

  test('fails if -t matches no test', async () => {
    const { status, output } = await runVitest(await workAt('raft', '2'), ['-t', 'step 99:']);
    expect([status, output]).toEqual([1, expect.stringContaining('No test matches "step 99:"')]);
  });

  test("doesn't blame -t if no file is related", async () => {
    const { child, output } = startVitest(await workAt('raft', '2'), [
      'related',
      'notes.md',
      '--run',
      '-t',
      'step 1:',
    ]);
    expect(await once(child, 'close'), output()).toEqual([0, null]);
  });

  test("fails without Lockstep's plugin, and doesn't pass an empty file", async () => {
    const cwd = await workAt('raft', '2');
    writeFiles(cwd, { 'vitest.config.mjs': 'export default {};' });
    const { status, output } = await runVitest(cwd);
    expect([status, output]).toEqual([1, expect.stringContaining('No test suite found')]);
  });

  test('finds an own test that was added after the last run', async () => {
    const cwd = await workAt('raft', '2');
    const countTests = async (): Promise<number> => {
      const { child, output } = startVitest(cwd, ['run', '-t', 'step 1:']);
      await once(child, 'close');
      return Number(/Tests .*\((\d+)\)/.exec(output())?.[1]);
    };
    const before = await countTests();
    await lockstep(['new', 'raft', cwd, '--test'], { cwd });
    expect(await countTests()).toBeGreaterThan(before);
  });

  // The Vitest extension for VS Code lists tests with this call.
  test('lets an editor list the tests without running the file', async () => {
    const root = await workAt('raft', '2');
    const vitest = await createVitest('test', { root, watch: false });
    onTestFinished(() => vitest.close());
    const [file] = await vitest.parseSpecifications(await vitest.globTestSpecifications());
    const names = [...(file?.children.allTests() ?? [])].map(({ fullName }) => fullName);
    expect(names).toContain('Part A: Leader election > step 2: Step down > raft/A/re-election');
  });
});

describe('vitest --changed and vitest related', () => {
  test("count a store's sources, its own tests and its lower layer, under any name", async () => {
    const top = makeFolder();
    const [store, raft] = [join(top, 'my (2) [labs]/kv'), join(top, 'my (2) [labs]/{my,raft}')];
    await lockstep(['new', 'kv', store], { cwd: top });
    await lockstep(['new', 'raft', raft], { cwd: top });
    useRaft(store, raft);
    const git = (...args: string[]): void => void execFileSync('git', args, { cwd: top, stdio: 'ignore' });
    git('init');
    git('add', '.');
    git('-c', 'user.name=Ann', '-c', 'user.email=ann@example.com', 'commit', '-m', 'Start');

    writeFiles(store, { 'notes.md': 'No source.' });
    expect(await chosenFiles(store, { changed: true })).toEqual([]);
    for (const file of [join(store, 'tests/mine.lockstep.ts'), join(raft, 'new.ts'), join(raft, '日志.ts')]) {
      writeFiles(dirname(file), { [basename(file)]: '' });
      expect(await chosenFiles(store, { changed: true }), file).toEqual(['lab.test.mjs']);
      rmSync(file);
    }
    expect(await chosenFiles(store, { related: ['kv.ts'] })).toEqual(['lab.test.mjs']);
    symlinkSync(store, join(top, 'link'));
    expect(await chosenFiles(store, { related: [join(top, 'link/kv.ts')] })).toEqual(['lab.test.mjs']);
    expect(await chosenFiles(store, { related: ['../other/raft.ts'] })).toEqual([]);
  });

  test("count a library's sources for its lab's suite in the repository", async () => {
    const options = { project: ['raft', 'dynamo'], related: ['libs/raft/src/receivers.ts'] };
    const files = await chosenFiles(ROOT, options);
    expect(files).toContain(join('labs/raft/test/suite.test.ts'));
    expect(files.filter((file) => file.includes('dynamo'))).toEqual([]);
  });
});

test('a unit test can import code that imports p-queue, with nothing to install', async () => {
  const cwd = await workAt('raft', '2');
  writeFiles(cwd, {
    'writes.ts': `import PQueue from 'p-queue'; export const writes = new PQueue({ concurrency: 1 });`,
    'writes.test.ts': `import { expect, test } from 'vitest';
      import { writes } from './writes.ts';
      test('a write returns its result', async () => expect(await writes.add(() => 7)).toBe(7));`,
  });
  const { results, output } = await runVitest(cwd, ['writes.test.ts']);
  expect(results, output).toMatchObject([{ title: 'a write returns its result', status: 'passed' }]);
});

test("an editor finds the types in a unit test, and they don't change those of the solution", async () => {
  const cwd = await workAt('raft', '2');
  const timer = 'export const timer: number = setTimeout(() => {}, 1);';
  writeFiles(cwd, { 'helper.test.ts': UNIT_TEST, 'timer.ts': timer });
  const { config } = ts.readConfigFile(join(cwd, 'tsconfig.json'), (path) => ts.sys.readFile(path));
  config.compilerOptions.paths.vitest = [join(ROOT, 'node_modules/vitest/dist/index.d.ts')];
  const { fileNames, options } = ts.parseJsonConfigFileContent(config, ts.sys, cwd);
  expect(fileNames.map((file) => basename(file))).toContain('helper.test.ts');
  const errors = ts.getPreEmitDiagnostics(ts.createProgram(fileNames, options));
  expect(errors.map(({ messageText }) => messageText)).toEqual([]);
});

test('the groups of every lab have each of its graded tests exactly once', async () => {
  const idsIn = ({ groups, tests }: Group): string[] => [...groups.flatMap(idsIn), ...tests];
  for (const lab of await discoverLabs()) {
    const ids = groupTests(quietIo().io, lab, undefined).flatMap(idsIn);
    const graded = lab.parts.flatMap(({ tests }) => tests.map(({ id }) => id));
    expect(ids.filter((id) => !id.includes('/0/')).sort()).toEqual(graded.sort());
  }
});

test("a step has the tests that a course doesn't grade, as in lockstep test --step", async () => {
  const terms = {
    deductions: true,
    points: {},
    otherSuites: {},
    hiddenPoints: 0,
    summary: [],
    rules: [],
    scoring: scoringOf({}),
  };
  const course = { ...terms, ungraded: ['raft/B/late-request'] };
  const lab = { ...findLab(await discoverLabs('raft'), 'raft'), course };
  const steps = groupTests(quietIo().io, lab, undefined).flatMap(({ groups }) => groups);
  expect(steps.find(({ name }) => name.startsWith('step 5a:'))?.tests).toContain('raft/B/late-request');
});

describe('lockstep new in a folder of 1.7.0', () => {
  const settings = `import { fileURLToPath } from 'node:url';

const api = fileURLToPath(new URL('.lockstep-api/index.ts', import.meta.url));

export default { resolve: { alias: { '@lockstep/api': api } } };
`;

  test('adds the graded tests, keeps the code, and says how to install vitest', async () => {
    const cwd = makeFolder({ 'raft.ts': '// mine', 'vitest.config.mjs': settings.replaceAll('\n', '\r\n') });
    const { out } = await lockstep(['new', 'raft', '.'], { cwd });
    expect(out).toContain('Updated for this version of Lockstep: vitest.config.mjs\n');
    expect(out).not.toMatch(/Added.*vitest\.config/);
    expect(out).toContain('npm install --save-dev vitest');
    expect(readFileSync(join(cwd, 'vitest.config.mjs'), 'utf8')).toContain("labTests('raft')");
    expect(readFileSync(join(cwd, 'raft.ts'), 'utf8')).toBe('// mine');
  });

  test('keeps settings that the student has edited, and says what to add', async () => {
    const cwd = makeFolder({ 'vitest.config.mjs': `${settings}// mine` });
    const { out } = await lockstep(['new', 'raft', '.'], { cwd });
    expect(out).toContain("add labTests('raft') to its plugins");
    expect(readFileSync(join(cwd, 'vitest.config.mjs'), 'utf8')).toContain('// mine');
  });
});

test("vitest's files and a unit test don't disturb the type check, submit or the grader", async () => {
  const cwd = makeFolder({
    'few.yaml':
      'version: lockstep-grading/1\nsecret: none\nlabs:\n  raft:\n    tests: [raft/A/initial-election]\n',
  });
  await lockstep(['new', 'raft', 'class/ann', '--step', '2'], { cwd });
  writeFiles(cwd, { 'class/ann/helper.test.ts': UNIT_TEST });
  const args = ['--impl', 'class/ann', '--test', 'A/initial-election', '--seed', '1'];
  const tested = await lockstep(['test', 'raft', ...args], { cwd });
  expect([tested.status, tested.out + tested.err]).toEqual([0, expect.not.stringContaining('helper')]);
  const submitted = await lockstep(['submit', 'raft', 'class/ann', '--out', 'class/bob.zip'], { cwd });
  const graded = await lockstep(['grade', 'class', '--config', 'few.yaml', '--seeds', '1'], { cwd });
  expect([submitted.status, graded.status]).toEqual([0, 0]);
  expect(submitted.out + graded.out).not.toMatch(/lab\.test|vitest\.config/);
  expect(readFileSync(join(cwd, 'class/bob.zip'), 'latin1')).not.toContain('.mjs');
});

test("-t finds a test that the quick sample of a library's suite leaves out", async () => {
  const { results } = await runVitest(ROOT, ['labs/raft/test/suite', '-t', 'raft/E/disk-worlds']);
  expect(results).toMatchObject([{ title: 'raft/E/disk-worlds', status: 'passed' }]);
});

test("in a library's folder, vitest runs only that library's tests", async () => {
  const { child, output } = startVitest(join(ROOT, 'libs/kv'), ['list', '--filesOnly']);
  await once(child, 'close');
  expect(new Set(output().match(/^\[.*?\]/gm))).toEqual(new Set(['[@lockstep/kv]']));
});

test("in a library's folder, --outputFile and related take paths relative to that folder", async () => {
  const cwd = join(ROOT, 'libs/raft');
  const file = '.lockstep/vitest-results.json';
  onTestFinished(() => rmSync(join(cwd, file), { force: true }));
  const choice = ['related', 'src/receivers.ts', '--run', '-t', 'no such test'];
  await once(startVitest(cwd, [...choice, '--reporter=json', `--outputFile=${file}`]).child, 'close');
  expect(JSON.parse(readFileSync(join(cwd, file), 'utf8')).testResults).not.toEqual([]);
});

test('given a work folder at the top of a clone, vitest says where to run it', async () => {
  const { child, output } = startVitest(ROOT, ['list', '--filesOnly', await workAt('raft', '2')]);
  expect(await once(child, 'close')).toEqual([1, null]);
  expect(output()).toContain('cd work/raft');
});
