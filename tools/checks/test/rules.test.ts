import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { checkDocuments } from '../src/documents.ts';

const root = join(dirname(fileURLToPath(import.meta.url)), '../../..');

const LIB = 'libs/raft/src';
const SUITE = 'labs/raft/suite';
const TEST = 'libs/raft/test';
const TOOL = 'tools/cli/src';

/** For each lint rule: a file, code that violates the rule, and similar code that doesn't. */
const LINTED: readonly (readonly [rule: string, folder: string, breaks: string, keeps: string])[] = [
  ['house/line-length', LIB, `//${'x'.repeat(119)}`, `//${'ö'.repeat(118)}`],
  ['max-lines', LIB, 'x;\n'.repeat(501), 'x;\n'.repeat(500)],
  ['max-lines', TEST, 'x;\n'.repeat(801), 'x;\n'.repeat(800)],
  ['house/function-length', LIB, functionOf(71), functionOf(70)],
  ['house/function-length', TEST, `test('x', ${functionOf(71)});`, `describe('x', ${functionOf(71)});`],
  ['no-warning-comments', LIB, `// ${'TO'}${'DO'}: later`, '// todos are elsewhere'],
  ['typescript/no-explicit-any', LIB, 'const x = 1 as any;', "const x = 'as any';"],
  ['typescript/no-explicit-any', LIB, 'type X = Array<any>;', 'const any = 1;'],
  ['typescript/no-non-null-assertion', LIB, 'f(x!.y);', 'f(!x.y);'],
  ['typescript/ban-ts-comment', LIB, '// @ts-ignore', '// see ts-ignore'],
  ['typescript/ban-ts-comment', LIB, '// @ts-expect-error', ''],
  ['typescript/ban-ts-comment', TEST, '// @ts-nocheck', '// @ts-expect-error'],
  ['import/no-default-export', LIB, 'export default 1;', '/** One. */\nexport const x = 1;'],
  ['import/no-default-export', LIB, 'export { x as default };', 'export { x };'],
  ['vitest/no-focused-tests', TEST, "test.only('x', f);", "list.only('x', f);"],
  ['vitest/no-focused-tests', TEST, "test.concurrent.only('x', f);", "test.concurrent('x', f);"],
  ['vitest/no-disabled-tests', TEST, "describe.skip('x', f);", "describe.sequential('x', f);"],
  ['vitest/warn-todo', TEST, "it.todo('x');", "it('todo', f);"],
  ['no-restricted-properties', TEST, "test.skipIf(true)('x', f);", "test.each([1])('x', f);"],
  ['house/hiding-option', TEST, "test('x', { skip: true }, f);", "test('x', { retry: 0 }, f);"],
  ['no-restricted-properties', TEST, 'const x = Math.random();', 'const x = random.random();'],
  ['house/export-docs', LIB, 'export const x = 1;', '/** Two. */\nexport const x = 1;\nexport const y = 2;'],
  ['house/export-docs', LIB, 'export interface X {}', '/** An X. */\nexport interface X {}'],
  ['house/export-docs', LIB, 'const x = 1;\nexport { x };', '/** One. */\nconst x = 1;\nexport { x };'],
  ['house/exception-reason', LIB, '// oxlint-disable-next-line eqeqeq\nx == 1;', ''],
  ['house/computed-import', SUITE, 'await import(name);', "await import('./x.ts');"],
  ['house/declared-import', LIB, "import 'not-declared/deep';", "import '@lockstep/api';"],
  ['house/declared-import', LIB, "import type { X } from 'vitest';", "import './x.ts';"],
  ['unicorn/prefer-node-protocol', TEST, "import 'fs';", "import 'node:fs';"],
  ...[
    ['const now = Date.now();', 'let x: Date;'],
    ['const now = new Date();', 'const x = clock.Date;'],
    ['setTimeout(f, 1);', 'const f = ({ setTimeout }: Timers) => setTimeout(g, 1);'],
    ['const now = performance.now();', 'const x = { performance: 1 };'],
    ['f(process.env);', 'function f(process: P) { process.run(); }'],
    ["console.log('x');", "import { console } from './log.ts';\nconsole.log();"],
    ['new Intl.Collator();', 'interface X { readonly Intl: number }'],
    ['const clock = { Date };', 'for (const process of list) process.run();'],
    ['class Day extends Date {}', 'const { process } = node;\nprocess.run();'],
    ['globalThis.x;', 'x.globalThis;'],
  ].map(([breaks = '', keeps = '']) => ['no-restricted-globals', LIB, breaks, keeps] as const),
  ...['Math.random()', 'Math.pow(2, 3)', "Math['random']()", 'a.localeCompare(b)', 'a.toLocaleString()'].map(
    (breaks) => ['no-restricted-properties', LIB, `f(${breaks});`, 'f(Math.floor(1.5));'] as const,
  ),
  ['no-restricted-properties', LIB, 'const { random } = Math;', 'const { floor } = Math;'],
  ['house/power', LIB, 'const x = 2 ** 3;', 'const x = 2 * 3;'],
  ['house/power', LIB, 'x **= 2;', 'x *= 2;'],
  ...[
    [
      "{ writeFileSync } from 'node:fs';\nwriteFileSync(a, b);",
      "{ readFileSync } from 'node:fs';\nreadFileSync(a);",
    ],
    ["{ cp as copy } from 'node:fs/promises';\ncopy(a, b);", "{ cp } from './x.ts';\ncp(a, b);"],
    ["fs from 'node:fs';\nfs.promises.appendFile(a, b);", "fs from 'node:fs';\nstore.appendFile(a, b);"],
    ["{ openSync } from 'node:fs';\nopenSync(a, 'w');", "{ openSync } from 'node:fs';\nopenSync(a, 'r');"],
  ].map(([breaks, keeps]) => ['house/whole-writes', TOOL, `import ${breaks}`, `import ${keeps}`] as const),
  ...[
    ['if (!m.has(k)) m.set(k, 1);', 'if (!m.has(k)) m.set(other, 1);'],
    ['if (!a.m.has(k)) { a.m.set(k, 1); }', 'if (!a.m.has(k)) b.m.set(k, 1);'],
    ['if (!m.has(f(k))) m.set(f(k), g());', 'if (!m.has(k)) m.set(k, await g());'],
    ['if (!m.has(1)) m.set(1, 2);', 'if (!m.has(k)) m.set(k, 1); else f();'],
    ['if (!m.has(k)) { m.set(k, []); }', 'if (!m.has(k)) { f(); m.set(k, 1); }'],
    ['const v = m.get(k) ?? [];\nm.set(k, v);', 'const v = m.get(k) ?? 0;\nm.set(k, v + 1);'],
    ['const v = m.get(k) ?? f();\nm.set(k, v);', 'const v = m.get(k) ?? (await f());\nm.set(k, v);'],
    ['const v = m.get(k) ?? {};\nm.set(k, v);', 'const v = m.get(k) ?? {};\nm.delete(k);\nm.set(k, v);'],
    ['m.set(k, [...(m.get(k) ?? []), x]);', 'm.set(k, [...(other.get(k) ?? []), x]);'],
  ].map(([breaks = '', keeps = '']) => ['house/get-or-insert', LIB, breaks, keeps] as const),
  ['unicorn/prefer-at', LIB, 'f(list[list.length - 1]);', 'f(list.at(-1));'],
  ['prefer-object-has-own', LIB, 'Object.prototype.hasOwnProperty.call(x, k);', 'Object.hasOwn(x, k);'],
];

/** For each import rule: a file, one of its imports, and whether that is allowed. */
const IMPORTS: readonly (readonly [file: string, text: string, rule: string | undefined])[] = [
  ...(
    [
      ['libs/api/src', 'raft'],
      ['libs/api/test', 'test-harness'],
      ['libs/kv/src', 'raft'],
      ['libs/rsm/src', 'kv'],
      ['libs/raft/src', 'rsm'],
      ['libs/kv/src', 'test-harness'],
      ['libs/kv/test', 'raft'],
      ['libs/host/src', 'raft'],
      ['libs/linearizability/test', 'test-harness'],
      ['test-harness/simulator/src', 'runner'],
      ['test-harness/simulator/test', 'runner'],
      ['test-harness/runner/src', 'test-harness'],
      ['test-harness/runner/test', 'raft'],
      ['labs/raft/suite', 'raft'],
      ['labs/raft/test', 'raft'],
      ['labs/raft/judges', 'cli'],
    ] as const
  ).map(([folder, name]) => [folder, `import '@lockstep/${name}';`, 'layers'] as const),
  ...(
    [
      ['libs/raft/src', 'api'],
      ['libs/kv/src', 'rsm'],
      ['libs/raft/test', 'test-harness'],
      ['libs/host/test', 'test-harness'],
      ['test-harness/simulator/src', 'linearizability'],
      ['test-harness/runner/src', 'simulator'],
      ['labs/raft/starter', 'api'],
      ['tools/cli/src', 'lab-raft'],
    ] as const
  ).map(([folder, name]) => [folder, `import '@lockstep/${name}';`, undefined] as const),
  ...[
    `import type { Raft } from '@lockstep/raft';`,
    `import { type Raft } from '@lockstep/raft';`,
    `export * from '@lockstep/raft';`,
    `const raft = await import('@lockstep/raft');`,
    'const raft = await import(`@lockstep/raft`);',
    `let raft: import('@lockstep/raft').Raft;`,
    `const raft = require('@lockstep/raft');`,
    `import raft = require('@lockstep/raft');`,
    `vi.mock('@lockstep/raft');`,
    `/// <reference path="../../../libs/raft/src/index.ts" />`,
  ].map((text) => ['labs/raft/suite', text, 'layers'] as const),
  ['labs/raft/suite', `// import '@lockstep/raft'\nconst text = "import '@lockstep/raft'";`, undefined],
  ['labs/raft/starter', `import '@lockstep/test-harness';`, 'starter'],
  ['labs/raft/starter', `import '../lab.ts';`, 'starter'],
  ['libs/kv/src', `import '../../rsm/src/index.ts';`, 'by-name'],
  ['libs/kv/src', `import '../../../node_modules/@lockstep/rsm/src/index.ts';`, 'by-name'],
  ['tools/cli/src', `import '../../../test-harness/simulator/src/index.ts';`, undefined],
  ['labs/raft/suite', `import '@lockstep/test-harness';`, 'simulated'],
  ['test-harness/simulator/src/world', `import '../node/engine.ts';`, 'simulated'],
  ['labs/raft/suite', `import '../test/helper.ts';`, 'simulated'],
  ['labs/raft/suite/a', `import '../worlds/plan.ts';`, 'suite-folders'],
  ['labs/raft/suite/shared', `import '../worlds/plan.ts';`, 'suite-folders'],
  ['labs/raft/suite/worlds', `import './plan.ts';\nimport '../shared/limits.ts';`, undefined],
  ['labs/raft/suite/a', `import './election.ts';`, 'test-file'],
  ['labs/raft/suite/worlds', `import './tests.ts';`, 'test-file'],
  ['tools/cli/src', `import '@lockstep/nowhere';`, 'unknown'],
  ...(
    [
      ['runs/src', '@lockstep/grader', 'floors'],
      ['grader/src', '@lockstep/cli', 'floors'],
      ['queue/src', '@lockstep/grader', 'floors'],
      ['unlisted/src', '@lockstep/runs', 'floors'],
      ['queue/test', '@lockstep/grader', undefined],
      ['grader/src', '@lockstep/runs', undefined],
      ['grader/src/read', '../settle/settle.ts', 'floors'],
      ['grader/src/read', '../platforms/moodle/export.ts', 'floors'],
      ['grader/src/publish/export', '../../platforms/moodle/export.ts', undefined],
      ['runs/src/points', '../running/engine.ts', 'floors'],
      ['runs/src/points', '../index.ts', 'floors'],
      ['runs/src/failures', '../running/engine.ts', undefined],
      ['cli/src/code', '../testing/test.ts', 'floors'],
      ['cli/src/testing/plan', '../steps/advance.ts', 'floors'],
      ['cli/src/code', '../migrations/notes.ts', undefined],
      ['runs/src/migrations', '@lockstep/grader', 'floors'],
      ['cli/src/grading', '../testing/test.ts', 'floors'],
      ['cli/src/shared', '../testing/test.ts', 'floors'],
      ['cli/src/testing', '../commands/view/view.ts', 'floors'],
      ['cli/src/commands/test', '../../index.ts', 'floors'],
      ['cli/src/commands/test', '../../testing/test.ts', undefined],
      ['cli/src/commands/test', '../view/view.ts', 'commands'],
      ['checks/bin', '../../cli/src/commands/view/view.ts', 'commands'],
      ['cli/src/commands/view', './view.ts', undefined],
      ['cli/src/testing', '@lockstep/grader', 'grader'],
      ['cli/src/commands/test', '@lockstep/grader', 'grader'],
      ['cli/src/commands/grade', '@lockstep/grader', undefined],
      ['grader/src', '../../runs/src/index.ts', 'by-name'],
    ] as const
  ).map(([folder, path, rule]) => [`tools/${folder}`, `import type { X } from '${path}';`, rule] as const),
];

const PACKAGES = {
  'libs/api': 'api',
  'libs/raft': 'raft',
  'libs/rsm': 'rsm',
  'libs/kv': 'kv',
  'libs/host': 'host',
  'libs/linearizability': 'linearizability',
  'test-harness/simulator': 'simulator',
  'test-harness/runner': 'runner',
  'test-harness': 'test-harness',
  'labs/raft': 'lab-raft',
  'tools/cli': 'cli',
  'tools/grader': 'grader',
  'tools/runs': 'runs',
};

let house: string;
const linted = new Map<string, Set<string>>();
const cruised = new Map<string, Set<string>>();

beforeAll(async () => {
  house = mkdtempSync(join(tmpdir(), 'lockstep-house-'));
  const dependencies = Object.fromEntries(Object.values(PACKAGES).map((name) => [`@lockstep/${name}`, '*']));
  write(
    'package.json',
    JSON.stringify({ name: 'house', workspaces: Object.keys(PACKAGES), devDependencies: { vitest: '*' } }),
  );
  write('tsconfig.json', '{}');
  mkdirSync(join(house, 'node_modules/@lockstep'), { recursive: true });
  for (const [folder, name] of Object.entries(PACKAGES)) {
    const exports = { '.': './src/index.ts' };
    write(`${folder}/package.json`, JSON.stringify({ name: `@lockstep/${name}`, exports, dependencies }));
    write(`${folder}/src/index.ts`, '');
    symlinkSync(join(house, folder), join(house, 'node_modules/@lockstep', name));
  }
  write('labs/raft/lab.ts', '');
  write('test-harness/simulator/src/node/engine.ts', '');
  write('labs/raft/test/helper.ts', '');
  for (const file of ['a/election', 'shared/limits', 'worlds/plan', 'worlds/tests'])
    write(`labs/raft/suite/${file}.ts`, '');
  for (const [index, [folder, text]] of IMPORTS.entries()) write(`${folder}/import${index}.ts`, text);
  for (const file of ['cli/src/commands/view/view', 'cli/src/testing/test', 'runs/src/running/engine'])
    write(`tools/${file}.ts`, '');
  for (const file of ['testing/steps/advance', 'migrations/notes']) write(`tools/cli/src/${file}.ts`, '');
  for (const file of ['settle/settle', 'platforms/moodle/export']) write(`tools/grader/src/${file}.ts`, '');
  write('tools/cli/src/code/outer.ts', "import type { Inner } from './deep/inner.ts';");
  write('tools/cli/src/code/deep/inner.ts', "import type { Outer } from '../outer.ts';");
  write('libs/rsm/src/one.ts', "import type { Two } from './two.ts';");
  write('libs/rsm/src/two.ts', "import { one } from './one.ts';");
  write('libs/rsm/src/ping.ts', "import { pong } from './pong.ts';");
  write('libs/rsm/src/pong.ts', "import { ping } from './ping.ts';");
  write('libs/rsm/src/__x__/a.ts', '');
  for (const [index, [, folder, breaks, keeps]] of LINTED.entries()) {
    const header =
      folder === TEST && breaks.includes("'x'") ? "import { describe, it, test } from 'vitest';\n" : '';
    write(`${folder}/breaks${index}.ts`, header + breaks);
    write(`${folder}/keeps${index}.ts`, header + keeps);
  }
  for (const file of ['.oxlintrc.json', 'tools/checks/src/lint-rules.mjs', 'tools/checks/src/boundaries.mjs'])
    cpSync(join(root, file), join(house, file));
  await Promise.all([lint(), cruise()]);
});

afterAll(() => rmSync(house, { recursive: true }));

describe('the linter finds each kind of violation, and accepts similar valid code', () => {
  test.each(LINTED.map((one, index) => [...one, index] as const))(
    '%s in %s: %s',
    (rule, folder, _b, _k, index) => {
      expect(linted.get(`${folder}/breaks${index}.ts`)).toContain(rule);
      expect(linted.get(`${folder}/keeps${index}.ts`) ?? new Set()).not.toContain(rule);
    },
  );
});

describe('imports are checked by the file that they resolve to', () => {
  test.each(IMPORTS.map((one, index) => [...one, index] as const))(
    '%s: %s: %s',
    (folder, _text, rule, index) => {
      const rules = cruised.get(`${folder}/import${index}.ts`);
      if (rule === undefined) expect(rules).toBeUndefined();
      else expect(rules).toContain(rule);
    },
  );
});

test('files may import each other only if one side imports nothing but types', () => {
  const rulesOf = (...names: string[]): string[] =>
    names.flatMap((name) => [...(cruised.get(`libs/rsm/src/${name}.ts`) ?? [])]);
  expect(rulesOf('ping', 'pong')).toContain('circle');
  expect(rulesOf('one', 'two')).not.toContain('circle');
});

test('in the command line, not even a circle of types may cross folders', () => {
  expect(cruised.get('tools/cli/src/code/deep/inner.ts')).toContain('folder-circle');
});

test('folder names are kebab-case', () => {
  expect(linted.get('libs/rsm/src/__x__/a.ts')).toContain('house/file-name');
  expect(linted.get('libs/rsm/src/index.ts') ?? []).not.toContain('house/file-name');
});

describe('documents', () => {
  test.each([
    ['[x](b.md)', 'is broken'],
    ['[x]: ./b.md "title"', 'is broken'],
    ['![x](../../outside.png)', 'is broken'],
    [`${'FIX'}${'ME'}`, 'unfinished'],
    ['[x](#what-else) for ever\n# What then?', 'is broken'],
    ['[x](a.md#part) [y](https://x.org/b) `[x](b.md)` Fix me\n# Part', undefined],
    ['```\n[x](b.md)\n```\n[y](#part-a-两台-n--1)\n## Part A: 两台 (`n` + 1)', undefined],
  ])('%s', (text, problem) => {
    write('docs/a.md', text);
    const problems = checkDocuments(join(house, 'docs'));
    expect(problems).toHaveLength(problem === undefined ? 0 : 1);
    if (problem !== undefined) expect(problems[0]).toMatch(new RegExp(`^a.md:1  .*${problem}`));
  });
});

test('shell samples have no comments, because zsh passes them as arguments', () => {
  write('docs/a.md', '```sh\nnpm ci # once\n```\n\n```yaml\na: 1 # one\n```\n');
  const problems = checkDocuments(join(house, 'docs'));
  expect(problems.filter((problem) => problem.startsWith('a.md'))).toEqual([
    expect.stringMatching(/^a\.md:2 .*comment/),
  ]);
});

function functionOf(lines: number): string {
  return `() => {\n${'x;\n'.repeat(lines - 2)}}`;
}

function write(path: string, text: string): void {
  mkdirSync(dirname(join(house, path)), { recursive: true });
  writeFileSync(join(house, path), text);
}

function run(program: string, ...args: string[]): Promise<string> {
  return new Promise((resolve) => {
    const options = { cwd: house, maxBuffer: 1e9 };
    execFile(join(root, 'node_modules/.bin', program), args, options, (_error, stdout) => resolve(stdout));
  });
}

function add(found: Map<string, Set<string>>, file: string, rule: string): void {
  found.getOrInsert(file, new Set()).add(rule);
}

async function lint(): Promise<void> {
  const { diagnostics } = JSON.parse(await run('oxlint', '-f', 'json', 'libs', 'labs', 'tools'));
  for (const { code, filename } of diagnostics as readonly { code: string; filename: string }[]) {
    const [, plugin, rule] = /^([\w-]+)\((.*)\)$/.exec(code) ?? [];
    add(
      linted,
      filename,
      plugin === 'eslint' ? String(rule) : `${plugin}/${rule}`.replace('typescript-eslint', 'typescript'),
    );
  }
}

async function cruise(): Promise<void> {
  const folders = ['libs', 'labs', 'test-harness', 'tools'];
  const config = ['--config', 'tools/checks/src/boundaries.mjs', '--no-cache', '-T', 'json'];
  const { summary } = JSON.parse(await run('depcruise', ...config, ...folders));
  for (const { from, rule } of summary.violations as readonly { from: string; rule: { name: string } }[])
    add(cruised, from, rule.name);
}
