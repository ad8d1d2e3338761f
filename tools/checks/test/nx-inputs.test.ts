import { OUR_FOLDERS } from '@lockstep/nx-plugin/learner/folders';
import type { ProjectGraph } from '@nx/devkit';
import { existsSync, readFileSync } from 'node:fs';
import { join, matchesGlob, relative, sep } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import nxJson from '../../../nx.json' with { type: 'json' };
import { REPO_ROOT } from '../../../test-harness/runner/src/repo.ts';
import { filesIn, ROOT } from '../src/files.ts';
import { askNx, inputsOf, inputsOfAll, ourProjects } from './nx-tasks.ts';
import { Sources } from './sources.ts';

/** The tests of these packages read, pack or copy the whole repository. */
const TAKE_ALL = ['tools/checks', 'tools/editions', 'tools/nx-plugin'];

/** The tests of these start the command line, which may load anything but our checks, benchmarks and tests. */
const TAKE_PRODUCT = ['tools/bench', 'tools/cli', 'tools/site'];
const NOT_PRODUCT = ['tools/bench', 'tools/checks'];

let graph: ProjectGraph;
let sources: Sources;
/** The files that Nx hashes before it replays a result, by the package's folder and the target. */
let inputs: ReadonlyMap<string, ReadonlySet<string>>;

beforeAll(() => {
  graph = ourProjects();
  inputs = inputsOfAll(graph);
  sources = new Sources(packages());
});

function packages(): string[] {
  return Object.values(graph.nodes).flatMap(({ data }) => (data.root === '.' ? [] : data.root));
}

/** Targets that run again when a file has changed. */
function changed(path: string): string[] {
  return [...inputs].flatMap(([target, files]) => (files.has(path) ? target : [])).toSorted();
}

test("these tests read the inputs' patterns as Nx does", () => {
  // This task has patterns of every kind: of the workspace, of nested projects, with braces and with exclusions.
  expect(inputs.get('tools/runs:test')).toEqual(new Set(inputsOf('runs:test')));
});

test('a change in a package reruns only the tests that depend on it', () => {
  const behind = packages()
    .filter((folder) => inputs.has(`${folder}:test`))
    .map((folder) => [folder, sources.packagesBehind(sources.behindTests(folder))] as const);
  expect(behind.length).toBeGreaterThan(25);
  const wrong = packages().flatMap((folder) => {
    const again = changed(sources.oneOf(folder) ?? '');
    return behind.flatMap(([one, found]) => {
      const runs = again.includes(`${one}:test`);
      const takesIt = TAKE_ALL.includes(one) || (TAKE_PRODUCT.includes(one) && !NOT_PRODUCT.includes(folder));
      const isRight = runs === (found.has(folder) || takesIt);
      return isRight ? [] : `${folder} changes, and ${one} ${runs ? 'runs' : 'does not run'}`;
    });
  });
  expect(wrong).toEqual([]);
});

test("every file that a package's tests run is one of their inputs", () => {
  const missing = packages().flatMap((folder) => {
    const hashed = inputs.get(`${folder}:test`);
    const reached = hashed === undefined ? [] : [...sources.behindTests(folder)];
    return reached.flatMap((path) => (hashed?.has(path) === true ? [] : `${folder}: ${path}`));
  });
  expect(missing).toEqual([]);
});

test('a change affects no lab that is independent of it', () => {
  const labsAffectedBy = (file: string): string[] =>
    askNx(
      'show',
      'projects',
      '--affected',
      `--files=${file}`,
      '--projects=tag:floor:labs',
      '--json',
    ) as string[];
  expect(labsAffectedBy('tools/go/src/years.ts')).toEqual([]);
  expect(labsAffectedBy('libs/dynamo/src/index.ts')).toEqual(['dynamo']);
  expect(new Set(labsAffectedBy('libs/raft/src/rules.ts'))).toEqual(
    new Set(['raft', 'consensus', 'paxos', 'zab', 'kv', 'shardkv', 'reshard']),
  );
});

test("every package can be linted and type-checked alone, and a lab's tag covers its libraries", () => {
  for (const folder of packages())
    expect(changed(sources.oneOf(folder) ?? '')).toEqual(
      expect.arrayContaining([`${folder}:lint`, `${folder}:typecheck`]),
    );
  const tagged = Object.values(graph.nodes).filter(({ data }) => data.tags?.includes('lab:kv'));
  expect(tagged.map(({ data }) => data.root).toSorted()).toEqual(['labs/kv', 'libs/kv', 'libs/rsm']);
});

test('the tag "system" lists the labs, and nothing else', () => {
  const tagged = Object.values(graph.nodes).filter(({ data }) => data.tags?.includes('system'));
  expect(tagged.map(({ data }) => data.root).toSorted()).toEqual(
    packages()
      .filter((folder) => existsSync(join(REPO_ROOT, folder, 'lab.ts')))
      .toSorted(),
  );
});

test('every cached target has the input that makes it run when it gets arguments', () => {
  const leadToIt = ['default', 'everything', 'code', 'product'];
  const targets = Object.values(graph.nodes).flatMap(({ data }) => Object.values(data.targets ?? {}));
  const lacking = targets.filter(
    ({ cache, inputs = [] }) => cache === true && !leadToIt.some((name) => inputs.includes(name)),
  );
  expect(lacking).toEqual([]);
});

test("a changed guide reruns the document checks and the tests that read or copy it, but no lab's", () => {
  const readers = [...TAKE_ALL, ...TAKE_PRODUCT].map((folder) => `${folder}:test`).toSorted();
  expect(changed('docs/architecture.md')).toEqual(['.:documents', '.:format', '.:translations', ...readers]);
});

test.each([
  ['labs/raft/test/suite.test.ts', 'labs/raft'],
  ['labs/raft/test/reports.tsv', 'labs/raft'],
  ['tools/cli/test/course.test.ts', 'tools/cli'],
  ['tools/site/test/playground.test.ts', 'tools/site'],
])('editing %s reruns only its own package and the packages that read everything', (path, own) => {
  const tests = changed(path).filter((target) => target.endsWith(':test'));
  expect(tests).toEqual([own, ...TAKE_ALL].map((folder) => `${folder}:test`).toSorted());
});

test('a handout defines the steps, so it is an input wherever its lab is one of all', () => {
  const tools = changed('labs/mapreduce/lab.ts').filter((target) => /^tools.*:test$/.test(target));
  expect(tools).toContain('tools/cli:test');
  expect(changed('labs/mapreduce/README.md')).toEqual(expect.arrayContaining(tools));
});

test("every guide or example that a package's tests name is one of their inputs", () => {
  const all = [...(inputs.get('.:format') ?? [])];
  const missing = all.flatMap((path) => {
    const hashed = inputs.get(`${/^(.*?)\/test\/(?!fixtures).*\.ts$/.exec(path)?.[1]}:test`);
    if (hashed === undefined) return [];
    const named =
      readFileSync(join(REPO_ROOT, path), 'utf8').match(/(?<=['`/])(docs|examples)\/[\w./-]+/g) ?? [];
    return named
      .filter((name) => all.some((file) => file.startsWith(name) && !hashed.has(file)))
      .map((name) => `${path}: ${name}`);
  });
  expect(missing).toEqual([]);
});

test('all code is linted and compiled, and a new dependency or compiler option reruns every test', () => {
  const checks = ['boundaries', 'documents', 'format', 'lint', 'typecheck'].map((name) => `.:${name}`);
  expect(changed('labs/raft/judges/index.ts')).toEqual(expect.arrayContaining(checks));
  const tests = [...inputs.keys()].filter((target) => target.endsWith(':test'));
  for (const path of ['package-lock.json', 'tsconfig.base.json', 'vitest.config.ts'])
    expect(changed(path)).toEqual(expect.arrayContaining(tests));
});

test.each(['everything', 'code', 'product'])("the input %s has no folder of the user's", (name) => {
  const patterns = nxJson.namedInputs[name as 'code'].filter((input) => input.startsWith('{workspaceRoot}/'));
  for (const path of ['work/raft/raft.ts', 'mine/raft/tsconfig.json'])
    expect(patterns.filter((pattern) => matchesGlob(path, pattern.replace('{workspaceRoot}/', '')))).toEqual(
      [],
    );
});

test('each of our folders is an input of the checks that read everything', () => {
  for (const folder of OUR_FOLDERS)
    expect(changed(relative(ROOT, filesIn(join(ROOT, folder))[0] ?? '').replaceAll(sep, '/'))).toContain(
      '.:format',
    );
});

test('packages have no circular dependencies', () => {
  const below = (name: string, seen: Set<string> = new Set()): Set<string> => {
    for (const { target } of graph.dependencies[name] ?? [])
      if (!seen.has(target) && target in graph.nodes) below(target, seen.add(target));
    return seen;
  };
  expect(Object.keys(graph.nodes).filter((name) => below(name).has(name))).toEqual([]);
});

test('packages with tests have a cached test target; labs, grading and benchmarks are not cached', () => {
  for (const { data } of Object.values(graph.nodes))
    expect(data.targets?.['test']?.cache === true, data.root).toBe(
      existsSync(join(REPO_ROOT, data.root, 'test')),
    );
  expect([...inputs.keys()].filter((target) => /:(lab|grade|bench)$/.test(target))).toEqual([]);
});
