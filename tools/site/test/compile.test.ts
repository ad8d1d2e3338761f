import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import { noticesComment, noticesInBundle } from '../../../test-harness/runner/src/bundle/notices.ts';
import { loweredProgram } from '../src/build/lower.ts';
import { compile } from '../src/compiler/compile.ts';

const moduleOf = (source: string) => compile('mine', { 'raft.ts': source }, 'raft.ts').modules['raft.ts'];
const jsOf = (source: string) => moduleOf(source)?.js ?? '';

/** Evaluates a module, and counts its steps. */
function evaluate(source: string) {
  const made = { exports: {} as Record<string, unknown>, steps: 0 };
  const { js, counted } = moduleOf(source) ?? {};
  runInThisContext(`(function (exports, ${counted?.stepName}) { ${js}\n})`)(made.exports, () => made.steps++);
  return made;
}

test('only the files that the entry file imports values from are compiled', () => {
  const files = {
    'raft.ts':
      "import { a } from './log.js'; import type { B } from './types.ts'; import c from './c.json'; a(c as B);",
    'log.ts': 'export const a = (b: unknown) => b;',
    'c.json': '1',
    'types.ts': 'export type B = 1;',
    'unused.ts': '}{',
  };
  expect(Object.keys(compile('mine', files, 'raft.ts').modules)).toEqual(['raft.ts', 'log.ts', 'c.json']);
});

test("the editor's copy of the API is no file of the submission, and an import in another case names the file", () => {
  const files = {
    'raft.ts': "export * from './rpc/Vote';",
    'rpc/Vote.ts': "export * from '../.lockstep-api/errors';",
  };
  expect(compile('mine', files, 'raft.ts').modules['rpc/Vote.ts']?.imports).toEqual({});
  expect(() => compile('mine', { ...files, 'raft.ts': "import './rpc/vote';" }, 'raft.ts')).toThrow(
    'the file is named "rpc/Vote.ts"',
  );
});

test.each([
  ['\nconst x = ;', 'raft.ts:2: Expression expected.'],
  ["\n\nimport fs from 'node:fs'; fs();", 'raft.ts:3: imports "node:fs"'],
  ['type T = 1;\n\nconst a: T = 1;\nconst a = 2;', "raft.ts:4: Identifier 'a' has already been declared."],
  ['async function f(a: 1) {\n  // why\n  let b;\n  let b;\n}', "raft.ts:4: Identifier 'b' has already been"],
  ['interface A {}\nconst a = /(/;', 'raft.ts:2: Invalid regular expression'],
  ["import './missing.ts';", 'raft.ts:1: imports "./missing.ts"'],
  ["void import('./raft.ts');", 'raft.ts:1: uses import()'],
  ["require('x');", 'raft.ts:1: uses require()'],
  ['export {};\nawait 1;', 'raft.ts:2: uses await outside an async function'],
  ['export {};\nawait using x = null;', 'raft.ts:2: uses await outside an async function'],
  ['for (await using x of []);', 'raft.ts:1: uses await outside an async function'],
])('code that the grader refuses is refused with its line: %j', (source, message) => {
  expect(() => jsOf(source)).toThrow(message);
});

test('every kind of loop takes a step in each iteration, and keeps its labels', () => {
  const loops = 'for (const a of [1]) ; for (const b in [1]) ; do ; while (0); let i = 0; while (i++ < 1) ;';
  expect(evaluate(`${loops} outer: for (let k = 0; k < 2; k++) for (;;) continue outer;`).steps).toBe(8);
});

test("the code that replaces async functions and private fields doesn't count as steps", () => {
  const source = 'class A { #x = 1; async get() { await this.#x; } } void new A().get();';
  expect(evaluate(source).steps).toBe(2);
});

test('a spread copies a key called __proto__', () => {
  const { exports } = evaluate(
    `export const keys = Object.keys({ a: 1, ...JSON.parse('{"__proto__":{}}'), b: 2 });`,
  );
  expect(exports['keys']).toEqual(['a', '__proto__', 'b']);
});

test.each(['async function f() {}', 'x = async () => 1', 'class A { async *m() { for await (x of y); } }'])(
  "neither a solution nor a lab's program keeps %j",
  async (source) => {
    expect(jsOf(source)).not.toMatch(/\basync\b/);
    expect(await loweredProgram('lab', source)).not.toMatch(/\basync\b|for await/);
  },
);

test.each([
  ['async function f() { await using x = y; }', 'an await using'],
  ['while (x) try { using y = z; } catch {}', 'a using inside a try inside a loop'],
])("the build refuses %j in a lab's program, because it would run differently", async (source, what) => {
  await expect(loweredProgram('lab', source)).rejects.toThrow(`it has ${what}`);
});

test("a lab's program keeps the notices of its libraries", async () => {
  const notices = [{ library: 'a 1.0.0', text: 'Copyright\n\n  Ann' }];
  const js = await loweredProgram('lab', `(() => { using x = f(); })();\n${noticesComment(notices)}`);
  expect(noticesInBundle(js)).toEqual(notices);
});

test.each([
  '{ using x = null; for (const a of [1, 2]); }',
  'class A { accessor x = 1; } for (const a of [1, 2]);',
])('the steps of %j are counted', (source) => expect(evaluate(source).steps).toBe(2));
