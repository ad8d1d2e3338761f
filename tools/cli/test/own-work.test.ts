import { discoverLabs, readSubmission } from '@lockstep/test-harness/runner';
import { junitXml } from '@lockstep/test-harness/text';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { makeRow } from '../../grader/test/helpers.ts';
import { chooseCode } from '../src/code/choose-code.ts';
import { findSuites, resolveRecordedPath } from '../src/code/failure-source.ts';
import { layerFolders } from '../src/code/layers.ts';
import { findOwnWork, placeAmong, enclosingSolution } from '../src/code/own-work.ts';
import { showPass } from '../src/failures/show-pass.ts';
import { findLab } from '../src/labs/choose.ts';
import { UsageError } from '../src/terminal/exit.ts';
import { idleRaft, lockstep, makeFolder, quietIo, ROOT, writeFiles } from './run-cli.ts';

const labs = await discoverLabs();
const raft = findLab(labs, 'raft');
const ONE = ['--test', 'raft/A/initial-election', '--seeds', '1'];
const lastLine = (text: string) => text.trimEnd().split('\n').at(-1);

afterEach(() => process.chdir(ROOT));

test("in a course without a reference, the student's work is the default", async () => {
  const codeOf = async (lab: typeof raft, options: object) =>
    (await chooseCode([lab], lab.id, options))[0].options;
  const inCourse = { ...raft, reference: 'nowhere/raft.ts' };
  process.chdir(makeFolder({ 'work/raft/raft.ts': '' }));
  expect(await codeOf(raft, {})).toEqual({});
  expect(await codeOf(inCourse, {})).toEqual({ impl: 'work/raft' });
  expect(await codeOf(inCourse, { impl: 'other' })).toEqual({ impl: 'other' });
  process.chdir(makeFolder());
  await expect(codeOf(inCourse, {})).rejects.toThrow(UsageError);
});

describe('the solution around the current folder', () => {
  const go = (...folders: string[]) =>
    folders.map((folder) => `${folder}/${folder.includes('raft') ? 'raft' : 'x'}.go`);
  const files = [
    'work/raft/raft.ts',
    'work/raft/tests/deep/x',
    'work/kv/kv.ts',
    'repo/src/Raft.ts',
    'repo/other/.git/x',
    'both/raft.ts',
    'both/kv.ts',
    'mit/src/go.mod',
    'mit/docs/x',
    'old/src/labrpc/x.go',
    'flat/raft.go',
    ...go('mit/src/raft1', 'mit/src/kvsrv1/lock', 'mit/src/shardkv1/shardctrler', 'mit/src/main'),
    ...go('old/src/raft', 'old/src/shardmaster', 'bare/raft', 'bare/kvraft'),
  ];
  const root = makeFolder({
    ...Object.fromEntries(files.map((path) => [path, ''])),
    'suites/raft.ts': "import { definePart } from '@lockstep/test-harness/suite';",
  });
  const fromRoot = (path?: string) => path && relative(root, resolve(path));

  test.each([
    ['work/raft', 'work/raft', 'raft'],
    ['work/raft/tests/deep', 'work/raft', 'raft'],
    ['work/kv', 'work/raft', 'kv'],
    ['repo', 'repo/src', 'raft'],
    ['both', 'both', ''],
    ['mit', 'mit', ''],
    ['mit/docs', 'mit', ''],
    ['mit/src/main', 'mit/src', ''],
    ['mit/src/raft1', 'mit/src', 'raft'],
    ['mit/src/kvsrv1', 'mit/src', 'kv A'],
    ['mit/src/shardkv1/shardctrler', 'mit/src', 'shardkv'],
    ['old/src/shardmaster', 'old/src', 'shardkv A'],
    ['bare/kvraft', 'bare', 'kv B,C'],
    ['flat', 'flat', ''],
  ])('is found from %s', (cwd, folder, lab) => {
    process.chdir(join(root, cwd));
    expect(fromRoot(enclosingSolution(raft))).toBe(folder);
    const place = placeAmong(labs);
    expect([place?.lab, place?.within?.part].join(' ').trim()).toBe(lab);
  });

  test.each([
    ...['.', 'work', 'suites', 'repo/other'].map((folder) => join(root, folder)),
    ...['.', 'libs/raft/src', 'docs'].map((folder) => join(ROOT, folder)),
  ])("isn't taken for granted in folder %#", (cwd) => {
    process.chdir(cwd);
    expect([enclosingSolution(raft), placeAmong(labs)]).toEqual([undefined, undefined]);
  });
});

test("a course's untouched starter doesn't displace a solution in Go, but work in TypeScript does", async () => {
  const root = makeFolder({ 'src/go.mod': '', 'src/raft/raft.go': 'package raft' });
  await lockstep(['new', 'raft', '--lang', 'zh-CN'], { cwd: root });
  const filesIn = async (): Promise<string[]> => {
    const read = await readSubmission({ name: 'ann', path: root });
    return read.ok ? [...read.sources.files.keys()].map((path) => basename(path)) : [];
  };
  process.chdir(root);
  expect([enclosingSolution(raft), findOwnWork(raft)]).toEqual(['src', 'src']);
  expect(await filesIn()).toEqual(['go.mod', 'raft.go']);
  writeFiles(root, { 'work/raft/raft.ts': idleRaft() });
  expect(enclosingSolution(raft)).toBe('work/raft');
  expect(await filesIn()).toContain('raft.ts');
});

test("a course's lower layer is found from a copy of the work, and its missing reference isn't replaced", async () => {
  const inCourse = labs.map((lab) => ({ ...lab, reference: 'nowhere/src/x.ts' }));
  const kv = findLab(inCourse, 'kv');
  process.chdir(join(makeFolder({ 'work/raft/raft.ts': idleRaft(), 'kv2/kv.ts': '' }), 'kv2'));
  expect(layerFolders(inCourse, kv, { impl: '.' })).toEqual(['../work/raft']);
  expect(() => layerFolders(inCourse, kv, { impl: '.', with: ['raft=reference'] })).toThrow('no reference');
});

describe("inside a solution that doesn't work", () => {
  const root = makeFolder({
    'mine/raft.ts': idleRaft(),
    'mine/notes/x': '',
    'other/raft.ts': idleRaft('host.log("x");'),
  });
  const cwd = join(root, 'mine/notes');

  test.each([
    [['test', 'raft', ...ONE]],
    [['test', ...ONE]],
    [['explore', '--scenario', 'election', '--max-schedules', '1']],
    [['replay', 'raft/A/initial-election']],
  ])('%j fails, and passes with --reference, which the last line names', async (args) => {
    expect(await lockstep(args, { cwd })).toMatchObject({ status: 1 });
    const { status, out } = await lockstep([...args, '--reference'], { cwd });
    expect(lastLine(out)).toBe('That was our reference raft. For your own code, use --impl ..');
    expect(status).toBe(0);
  });

  test('a failure from elsewhere is replayed on it, but not one that was found here with --impl', async () => {
    const file = '.lockstep/failures/raft-A-initial-election-1.json';
    await lockstep(['test', 'raft', '--impl', 'other', ...ONE], { cwd: root });
    const foreign = await lockstep(['replay', join(root, file)], { cwd });
    expect(foreign.err).toContain('The failure came from other. This runs the code in ..');
    await lockstep(['test', 'raft', '--impl', '../../other', ...ONE], { cwd });
    expect((await lockstep(['replay', file], { cwd })).out).toContain('the same as when it was recorded');
  });
});

test("the failure of deleted code isn't replayed on a folder of the same name higher up", async () => {
  const root = makeFolder({ 'mine/raft.ts': idleRaft('host.log("x");'), 'project/mine/raft.ts': idleRaft() });
  const cwd = join(root, 'project');
  await lockstep(['test', 'raft', '--impl', 'mine', ...ONE], { cwd });
  rmSync(join(cwd, 'mine'), { recursive: true });
  const file = '.lockstep/failures/raft-A-initial-election-1.json';
  const { status, err } = await lockstep(['replay', file], { cwd });
  expect([status, err]).toEqual([4, expect.stringContaining("came from mine, which wasn't found")]);
});

test.each([
  'results/failures/a.json',
  '.lockstep/failures/a.shrunk.json',
  '.lockstep/failures/a.what-if.json',
])('%s may have been written from higher up, so its code is found there', (file) => {
  const root = makeFolder({ 'mine/raft.ts': '' });
  expect(resolveRecordedPath('mine', join(root, 'project', file))).toBe(join(root, 'mine'));
});

test("a failure's code and suites aren't looked for outside its repository", () => {
  const root = makeFolder({ 'mine/raft.ts': '', 'hidden.ts': '', 'project/.git/HEAD': '' });
  const file = join(root, 'project/results/failures/a.json');
  const failure = { suites: ['hidden.ts'], test: { id: 'raft/H/one', title: '', about: '' } };
  expect(resolveRecordedPath('mine', file)).toBeUndefined();
  expect(() => findSuites(failure, file, [])).toThrow("hidden.ts, which wasn't found");
});

test('a failure that was replayed in a subfolder still finds its suite higher up', () => {
  const root = makeFolder({ 'hidden.ts': '' });
  const failure = { suites: ['hidden.ts'], test: { id: 'raft/H/one', title: '', about: '' } };
  const file = join(root, 'mine/.lockstep/failures/a.json');
  expect(findSuites(failure, file, [])).toEqual([join(root, 'hidden.ts')]);
});

describe('test never reports what it has not run', () => {
  test('elsewhere, its last line says that the code was ours', async () => {
    const cwd = makeFolder({ 'work/raft/raft.ts': idleRaft() });
    const { out } = await lockstep(['test', 'raft', ...ONE], { cwd });
    expect(lastLine(out)).toBe('That was our reference raft. For your own code, use --impl work/raft');
  });

  test('a suite without tests is refused', async () => {
    const cwd = makeFolder({ 'none.ts': 'export default [];' });
    const { status, err } = await lockstep(['test', 'raft', '--suite', 'none.ts', ...ONE], { cwd });
    expect([status, err]).toEqual([2, 'lockstep: There is no test in none.ts.\n']);
  });

  test("code that doesn't build leaves no earlier report behind", async () => {
    const earlier = { 'report.json': '{ "version": "lockstep-test/1" }', 'report.xml': junitXml([]) };
    const cwd = makeFolder({ 'raft.ts': 'oops(', ...earlier });
    await lockstep(['test', ...ONE, '--json', 'report.json', '--junit', 'report.xml'], { cwd });
    expect(['report.json', 'report.xml'].filter((name) => existsSync(join(cwd, name)))).toEqual([]);
  });

  test('JUnit lists the runs that never began', async () => {
    const cwd = makeFolder({ 'raft.ts': idleRaft() });
    await lockstep(['test', ...ONE, '--seeds', '3', '--bail', '--junit', 'report.xml'], { cwd });
    expect(readFileSync(join(cwd, 'report.xml'), 'utf8').match(/not run/g)).toHaveLength(2);
  });

  test("another Lockstep than the course's says so", async () => {
    const cwd = makeFolder({ 'raft.ts': idleRaft() });
    expect((await lockstep(['submit'], { cwd })).out).toContain('will accept');
    writeFiles(cwd, {
      'package.json': '{"dependencies":{"lockstep":"file:lockstep/lockstep-students-1.tgz"}}',
    });
    expect((await lockstep(['test', ...ONE], { cwd })).out).toContain('Run "npm install"');
    const { out, err } = await lockstep(['submit'], { cwd });
    expect(out).not.toContain('will accept');
    expect(err).toContain('Run "npm install"');
  });
});

test('submit says when it creates a folder for the archive, because its name may be a typo', async () => {
  const cwd = makeFolder({ 'mine/raft.ts': idleRaft() });
  const args = ['submit', 'raft', 'mine', '--out', 'hnadin/raft.zip'];
  expect((await lockstep(args, { cwd })).out).toContain('Created the folder hnadin.');
  expect((await lockstep(args, { cwd })).out).not.toContain('Created');
});

test("a replay that misses its test's situation isn't a pass", () => {
  const { io, said } = quietIo();
  const { id = '', situations = {} } =
    raft.parts
      .flatMap(({ tests }) => tests)
      .find((one) => Object.values(one.situations).includes('always') && !one.avoidable?.length) ?? {};
  expect(showPass(io, raft, makeRow(id, '1', { reached: Object.keys(situations) }), 'passes now.')).toBe(0);
  expect(showPass(io, raft, makeRow(id, '1', 'pass'), 'passes now.')).toBe(1);
  expect(said[1]).toContain('void: never reached');
});
