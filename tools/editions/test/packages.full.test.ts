import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { beforeAll, describe, expect, it } from 'vitest';
import { packLinearizability } from '../src/index.ts';
import {
  copyExample,
  emptyFolder,
  filesBelow,
  hashesIn,
  install,
  lockstep,
  noticedIn,
  packed,
  projectWith,
  run,
  stateOf,
} from './installed.ts';
import { COMMON, runSamples } from './samples.ts';

const GO_EXAMPLE = join(REPO_ROOT, 'tools/go/example');
const hasGo = spawnSync('go', ['version']).status === 0;

/** The installations share a cache, or each would compile Go's standard library again. */
const GO_CACHE = { LOCKSTEP_CACHE: join(tmpdir(), 'cache-for-go') };

async function expectGoToPass(project: string, lab = 'raft', test = 'A/initial-election'): Promise<void> {
  const args = ['test', lab, '--impl', GO_EXAMPLE, '--test', test, '--seeds', '1'];
  const { output } = await run(project, join(project, 'node_modules/.bin/lockstep'), args, GO_CACHE);
  expect(output).toContain('1 of 1 test passed');
}

/** The example's Raft must fail if it grants every vote, and the report must point into its code. */
async function expectGoFailureExplained(project: string): Promise<void> {
  const raft = join(project, 'in-go/raft1/raft.go');
  cpSync(GO_EXAMPLE, join(project, 'in-go'), { recursive: true });
  writeFileSync(raft, readFileSync(raft, 'utf8').replace('r.votedFor < 0 ||', 'true ||'));
  const args = ['test', 'raft', '--impl', 'in-go', '--test', 'A/two-candidates', '--seeds', '1', '--no-race'];
  const { status, output } = await run(project, join(project, 'node_modules/.bin/lockstep'), args, GO_CACHE);
  expect(status, output).toBe(1);
  expect(output).toMatch(/voted for both[^]*raft1\/raft\.go:\d+/);
}

async function expectVitestToPass(project: string): Promise<void> {
  await lockstep(project, 'new', 'raft');
  const work = copyExample('raft/async-loops', join(project, 'work/raft'));
  const args = ['--no-install', 'vitest', 'run', '-t', 'raft/A/re-election'];
  const { status, output } = await run(work, 'npx', args, { LOCKSTEP_SEED: '1', NO_COLOR: '1' });
  expect(status, output).toBe(0);
  expect(output).toMatch(/Tests +1 passed/);
}

async function packedByNpm(): Promise<string> {
  const clone = emptyFolder();
  execFileSync('git', ['clone', '--quiet', REPO_ROOT, clone]);
  expect(await run(clone, 'npm', ['ci'])).toMatchObject({ status: 0 });
  expect(existsSync(join(clone, 'dist'))).toBe(false);
  expect(await run(clone, 'npm', ['pack'])).toMatchObject({ status: 0 });
  return join(clone, readdirSync(clone).find((name) => name.endsWith('.tgz')) ?? '');
}

let tarball = '';

beforeAll(async () => {
  tarball = await packed();
});

describe('the package, installed in an empty folder', () => {
  it('creates and tests a work folder and replays a failure, without writing to its own folder', async () => {
    const project = await projectWith(tarball);
    const before = stateOf(join(project, 'node_modules/lockstep'));
    expect((await run(project, 'npx', ['--no-install', 'lockstep', 'new', 'raft'])).output).toContain(
      'npx lockstep test raft --impl work/raft',
    );
    const one = ['--part', 'A', '--seeds', '1'];
    const fresh = await lockstep(project, 'test', 'raft', '--impl', 'work/raft', ...one);
    expect(fresh).toMatchObject({ status: 1, output: expect.stringContaining('not implemented') as string });
    copyExample('raft/throws-on-start', join(project, 'broken'));
    const failed = await lockstep(project, 'test', 'raft', '--impl', 'broken', ...one);
    const [, file = ''] = /replay (\S+\.json)/.exec(failed.output) ?? [];
    expect((await lockstep(project, 'replay', file)).output).toContain('the same as when it was recorded');

    copyExample('raft/async-loops', join(project, 'class/ann'));
    const graded = await lockstep(
      project,
      'grade',
      'class',
      '--lab',
      'raft',
      '--seeds',
      '1',
      '--out',
      'results',
    );
    expect(graded.output).toContain('100 of 100 points');

    await lockstep(project, 'new', 'raft', 'hidden', '--suite');
    expect(await run(project, 'npx', ['--no-install', 'tsc', '-p', 'hidden'])).toEqual({
      status: 0,
      output: '',
    });
    const hidden = ['--impl', 'class/ann', '--suite', 'hidden/hidden.ts', '--part', 'H', '--seeds', '1'];
    expect((await lockstep(project, 'test', 'raft', ...hidden)).output).toContain('1 of 1 test passed');
    expect(await lockstep(project, 'site', '--out', 'public', '--labs', 'kv')).toMatchObject({ status: 0 });
    const licenses = filesBelow(join(project, 'public')).find((path) => path.includes('licenses-')) ?? '';
    expect(readFileSync(licenses, 'utf8')).toContain('Marijn Haverbeke');
    expect(stateOf(join(project, 'node_modules/lockstep'))).toEqual(before);
  });

  it('has the libraries, and a course has those that are no solutions', async () => {
    const teacher = await projectWith(tarball);
    await runSamples(teacher);
    const course = emptyFolder();
    expect(await lockstep(teacher, 'course', course, '--labs', 'raft')).toMatchObject({ status: 0 });
    await install(course);
    await runSamples(course, COMMON);
    for (const project of [teacher, course]) expect(noticedIn(project)).toContain('commander');
    const files = filesBelow(join(course, 'node_modules/lockstep/dist/lib'));
    expect(
      files.filter((path) => /createRaft|ReplicatedStateMachine/.test(readFileSync(path, 'utf8'))),
    ).toEqual([]);
  });

  it("tests a solution in Go, and so does the students' edition", async (context) => {
    context.skip(!hasGo, "Go isn't installed");
    const teacher = await projectWith(tarball);
    await expectGoToPass(teacher);
    await lockstep(teacher, 'course', 'course', '--labs', 'raft');
    const course = join(teacher, 'course');
    await install(course);
    await expectGoToPass(course);
  });

  it('tests a MapReduce in Go', async (context) => {
    context.skip(!hasGo, "Go isn't installed");
    await expectGoToPass(await projectWith(tarball), 'mapreduce', 'B/file-crashes');
  });

  it('builds and type-checks a solution when pnpm has linked its dependencies', async () => {
    const project = emptyFolder();
    writeFileSync(join(project, 'package.json'), '{ "private": true }');
    // pnpm fails on esbuild's install script, unless it's told to run or skip it.
    const add = ['pnpm@12.32.0', 'add', '--ignore-scripts', tarball];
    expect(await run(project, 'npx', ['--yes', ...add])).toMatchObject({ status: 0 });
    const entry = join(copyExample('raft/async-loops', join(project, 'mine')), 'raft.ts');
    // Type errors are cached by the source's text.
    writeFileSync(entry, `export const wrong: number = ${JSON.stringify(project)};\n`, { flag: 'a' });
    const { output } = await lockstep(
      project,
      'test',
      'raft',
      '--impl',
      'mine',
      '--part',
      'A',
      '--seeds',
      '1',
    );
    expect(output).toMatch(/(\d+) of \1 tests passed/);
    expect(output).toContain("Type 'string' is not assignable to type 'number'");
  });

  // npm first installs all dependencies of a checkout, which takes longer than everything else here.
  it.each([
    ['the git URL', () => Promise.resolve(`git+file://${REPO_ROOT}`)],
    ['the tarball of npm pack', packedByNpm],
  ])('works the same when installed from %s, including in scripts', async (_, source) => {
    const project = await projectWith(await source(), 'vitest@5.1.2');
    copyExample('raft/async-loops', join(project, 'mine'));
    const test = 'lockstep test raft --impl mine --part A --seeds 1 --json results.json';
    writeFileSync(join(project, 'package.json'), JSON.stringify({ type: 'module', scripts: { test } }));
    expect(await run(project, 'npm', ['test'])).toMatchObject({ status: 0 });
    expect(Object.keys(hashesIn(join(project, 'results.json')))).toContain('raft/A/re-election');
    copyExample('raft/async-loops', join(project, 'class/ann'));
    const graded = await lockstep(project, 'grade', 'class', '--lab', 'raft', '--seeds', '1');
    expect(graded.output).toContain('100 of 100 points');
    await runSamples(project, ['rsm', 'host']);
    expect(noticedIn(project)).toContain('commander');
    await expectVitestToPass(project);
    if (hasGo) await expectGoToPass(project);
    if (hasGo) await expectGoFailureExplained(project);
    expect(await run(project, 'npx', ['--no-install', 'lockstep-cli', '--version'])).toMatchObject({
      status: 0,
    });
  });
});

describe('the checker', () => {
  it('installs alone, with its types', async () => {
    const project = await projectWith(packLinearizability(REPO_ROOT, emptyFolder()), 'typescript@7.1.2');
    writeFileSync(
      join(project, 'try.ts'),
      `import { check, kv } from '@lockstep/linearizability';
const history = [
  { client: 1, call: 0, ret: 1, input: { op: 'put', key: 'x', value: 'a' } },
  { client: 2, call: 2, ret: 3, input: { op: 'get', key: 'x' }, output: '' },
] as const;
const verdict: 'linearizable' | 'violated' | 'unknown' = check(kv, history).verdict;
// @ts-expect-error a verdict is no number
const wrong: number = verdict;
console.log(verdict, typeof wrong);`,
    );
    const compiler = ['tsc', '--strict', '--target', 'es2022', '--module', 'nodenext', 'try.ts'];
    const compiled = await run(project, 'npx', ['--no-install', ...compiler, '--lib', 'es2022,dom']);
    expect(compiled).toEqual({ status: 0, output: '' });
    expect((await run(project, 'node', ['try.js'])).output).toBe('violated string\n');
  });
});

describe('a course', () => {
  it('has no worked solution, in its package or on its site, until the teacher releases a part', async () => {
    const teacher = await projectWith(tarball);
    const course = join(teacher, 'course');
    const solution = (cwd: string, step: string) =>
      lockstep(cwd, 'solution', 'mapreduce', '--step', step, '--yes');
    expect((await solution(teacher, '4')).output).toContain('forgetOutput');
    // Names that the solution introduces in parts A and B.
    const namesInCourse = async (): Promise<string[]> => {
      await install(course);
      expect(await lockstep(course, 'site', '--out', 'public')).toMatchObject({ status: 0 });
      const texts = filesBelow(course).map((path) => readFileSync(path, 'utf8'));
      return ['class PairBuffer', 'forgetOutput'].filter((name) => texts.some((text) => text.includes(name)));
    };
    await lockstep(teacher, 'course', 'course', '--labs', 'mapreduce');
    expect(await namesInCourse()).toEqual([]);
    expect(
      readdirSync(join(course, 'public/assets')).flatMap(
        (name) => /^lesson-(\w+)-\w+\.json/.exec(name)?.[1] ?? [],
      ),
    ).toEqual(['course', 'mapreduce']);
    expect((await solution(course, '0.2')).output).toContain('your teacher decides');

    await lockstep(teacher, 'course', 'course', '--update', '--solutions', 'mapreduce:A');
    await lockstep(teacher, 'course', 'course', '--update');
    expect(await namesInCourse()).toEqual(['class PairBuffer']);
    expect(readdirSync(join(course, 'public/assets')).join()).toContain('steps-mapreduce');
    expect(await lockstep(course, 'new', 'mapreduce', '--step', '4')).toMatchObject({ status: 0 });
    expect(await lockstep(course, 'new', 'mapreduce', '--step', '5')).toMatchObject({ status: 2 });
    expect(await solution(course, '4')).toMatchObject({ status: 2 });
  });

  it('has failing starters, accepts correct work, and contains none of its references', async () => {
    const teacher = await projectWith(tarball);
    const made = await lockstep(teacher, 'course', 'course', '--labs', 'raft,kv');
    expect(made).toMatchObject({ status: 0 });
    const course = join(teacher, 'course');
    await install(course);
    const one = ['--part', 'A', '--seeds', '1'];
    expect((await lockstep(course, 'test', 'raft', ...one)).output).toContain('not implemented');
    copyExample('raft/async-loops', join(course, 'work/raft'));
    copyExample('kv/lanes', join(course, 'work/kv'));
    const mine = await lockstep(course, 'test', 'raft', ...one);
    expect(mine.output).toContain('Next: npx lockstep test raft --impl work/raft --part B --watch');
    expect(mine.output).not.toContain('our reference');
    expect(mine).toMatchObject({ status: 0 });
    expect(
      await lockstep(course, 'test', 'kv', '--part', 'B', '--test', 'kv/B/basic', '--seeds', '1'),
    ).toMatchObject({ status: 0 });
    expect(await lockstep(course, 'submit', 'raft')).toMatchObject({ status: 0 });

    expect(await lockstep(course, 'site', '--out', 'public')).toMatchObject({ status: 0 });
    const published = readdirSync(join(course, 'public/assets')).map((name) =>
      name.replace(/-\w+\.\w+$/, ''),
    );
    expect(published.filter((name) => /^(lab|reference|bug|playground-)/.test(name))).toEqual([
      'lab-kv',
      'lab-page',
      'lab-raft',
      'playground-kv',
      'playground-page',
      'playground-raft',
    ]);

    rmSync(join(course, 'work'), { recursive: true });
    const all = filesBelow(course).map((path) => readFileSync(path, 'utf8'));
    const labs = ['raft', 'kv', 'mapreduce', 'primary-backup', 'shardkv', 'paxos', 'zab'];
    const found = referenceLines(...labs).filter((line) => all.some((text) => text.includes(line)));
    expect(found).toEqual([]);
  });

  it('is updated without changing the work in it', async () => {
    const teacher = await projectWith(tarball);
    await lockstep(teacher, 'course', 'course', '--labs', 'raft');
    const work = join(teacher, 'course/work/raft/raft.ts');
    writeFileSync(work, 'export const mine = 1;\n');
    const updated = await lockstep(teacher, 'course', 'course', '--update', '--reference', 'raft');
    expect(updated).toMatchObject({ status: 0 });
    expect(readFileSync(work, 'utf8')).toBe('export const mine = 1;\n');
  });

  it('keeps the labs and references that it has when an update adds one', async () => {
    const teacher = await projectWith(tarball);
    const course = join(teacher, 'course');
    await lockstep(teacher, 'course', 'course', '--labs', 'raft');
    const added = await lockstep(teacher, 'course', 'course', '--update', '--labs', 'kv');
    expect(added.output).toContain('work/kv');
    expect(existsSync(join(course, 'work/kv/kv.ts'))).toBe(true);
    expect(programsIn(course)).not.toContain('reference-raft.json');

    await lockstep(teacher, 'course', 'course', '--update', '--reference', 'raft');
    await lockstep(teacher, 'course', 'course', '--update');
    expect(programsIn(course)).toContain('reference-raft.json');
    expect(programsIn(course)).not.toContain('reference-kv.json');
  });
});

/** The programs in the package that students of a course get. */
function programsIn(course: string): string[] {
  const folder = join(course, 'lockstep');
  const [tarball = ''] = readdirSync(folder).filter((name) => name.endsWith('.tgz'));
  const list = execFileSync('tar', ['-tzf', join(folder, tarball)], { encoding: 'utf8' });
  return list
    .split('\n')
    .filter((path) => path.includes('dist/programs/'))
    .map((path) => basename(path));
}

/** Distinctive lines of the compiled references, as they would appear in a package. */
function referenceLines(...labs: readonly string[]): string[] {
  return labs.flatMap((lab) => {
    const file = join(REPO_ROOT, `dist/programs/reference-${lab}.json`);
    const { js } = JSON.parse(readFileSync(file, 'utf8')) as { js: string };
    // Everything before this is the bundler's own helpers.
    const [, own = ''] = js.split('var __toCommonJS');
    const lines = own
      .split('\n')
      .slice(1)
      .map((line) => line.trim())
      .filter((line) => line.length > 50);
    expect(lines.length).toBeGreaterThan(50);
    return lines;
  });
}
