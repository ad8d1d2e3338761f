import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { breaksOf } from '../src/promise/breaks.ts';
import { importPaths, promised, releasedDeclarations } from '../src/promise/declarations.ts';

const releases = releasedDeclarations();

test('a program that compiled against a release still compiles, apart from the listed breaks', () => {
  const listed = readFileSync(join(import.meta.dirname, 'fixtures/known-breaks.txt'), 'utf8')
    .split('\n')
    .filter((line) => /^[^#]/.test(line));
  const found = [...breaksOf(releases, { paths: importPaths(), files: {} })];
  const lines = found.flatMap(([version, breaks]) => breaks.map((one) => `${version} ${one}`));
  expect([...releases.keys()]).toEqual(
    expect.arrayContaining(['1.1.0', '1.2.0', '1.3.0', '1.4.0', '1.5.0', '1.6.0', '1.7.0', '1.8.0']),
  );
  expect(listed.length, 'known-breaks.txt gets no new line').toBeLessThanOrEqual(92);
  const advice = 'Restore the old type. Make a new member #private, or add a function instead.';
  expect(
    lines.filter((line) => !listed.includes(line)),
    advice,
  ).toEqual([]);
  expect(
    listed.filter((line) => !lines.includes(line)),
    'Remove these from known-breaks.txt',
  ).toEqual([]);
});

test("a release promises a tool's path only if an earlier one did", () => {
  const paths = { '@lockstep/grader': 'tools/grader/a.ts', new: 'tools/grader/b.ts', lab: 'labs/kv/c.ts' };
  expect(Object.keys(promised(paths, [...releases.values()]))).toEqual(['@lockstep/grader', 'lab']);
});

test('a release promises the paths of the installed package', () => {
  expect(promised(importPaths(), [])).toHaveProperty(['lockstep/simulate']);
});

/** An export of a release, the same export today, and what the check says about it. */
const CHANGES: [string, string, string | undefined][] = [
  ['const x: 1', 'const y: 1', 'x is gone'],
  ['interface x { a?: 1; b: 1 }', 'interface x { b: 1 }', 'x.a is gone'],
  ['function x(): Promise<{ a: 1 }[]>', 'function x(): Promise<{}[]>', 'x()[][].a is gone'],
  ['function x(a: 1): void', 'function x(a: 1, b: 1): void', 'x() requires another argument'],
  ['class x { f(a: 1): void }', 'class x { f(a: 1, b: 1): void }', 'x.f() requires another argument'],
  ['function x(a: 1, b?: 1): void', 'function x(a: 1): void', 'x(b) is gone'],
  ['function x(a: 1 | 2): void', 'function x(a: 1): void', 'x(a) rejects 2'],
  ['function x(f: (a: 1) => void): void', 'function x(f: () => void): void', 'x(f)() gets fewer arguments'],
  ['interface x { a: 1 }', 'interface x { a: 1; b: 1 }', 'x.b is new and required'],
  ['const x: { a: string }', 'const x: { a?: string }', 'x.a can be undefined'],
  ['const x: string', 'const x: number', 'x can be number'],
  ['const x: string[]', 'const x: readonly string[]', 'x is read-only'],
  ['type x = { k: 1 } | { k: 2 } | { k: 3 }', 'type x = { k: 1 } | { k: 3 }', 'x rejects { k: 2; }'],
  ['abstract class x {}', 'abstract class x { restart(): void }', 'x.restart is new, and a subclass may'],
  ['class x {}', 'class x { write(): void }', 'x.write is new'],
  ['class x {}', 'class x { private note }', 'x.note is new'],
  ['class x { f(): void }', 'class x { protected f(): void }', 'x.f is protected'],
  ['class x { n: 1 }', 'class x { readonly n: 1 }', 'x.n is read-only'],
  ['interface x {}', 'interface x<T> {}', 'x takes other type arguments'],
  ['type x<T> = 1', 'type x = 1', 'x takes other type arguments'],
  ['interface x {}', 'interface x<T = 1> {}', undefined],
  [
    "const x: { english: { a: '{n}' } }",
    "const x: { english: { a: '{n} {m}' } }",
    'x.english.a requires {m}',
  ],
  ["const x: { english: { a: '{n}' } }", "const x: { english: { a: ['at ', '{n}'] } }", undefined],
  ['interface x { a: 1 }', 'interface x { a: 1; b?: 1 }', undefined],
  ['function x(a: 1): { a: 1 }', 'function x(a: 1 | 2, b?: 1): { a: 1; b: 1 }', undefined],
  ['class x { #a; f(): x }', 'class x { #b; f(): x; #g(): void }', undefined],
  ["type x = 'a' | 'b'", "type x = 'a' | 'b' | 'c'", undefined],
  [
    'function x<K>(): ({ k: 1 } | { k: 2; a?: 1; b: 1 }) & { k: K }',
    'function x<K>(): ({ k: 1; a?: 1 } | { k: 2; a?: 1; b: 1 }) & { k: K }',
    undefined,
  ],
];

test('the check names each change that breaks a program, and no other', () => {
  const paths = Object.fromEntries(CHANGES.map((_, i) => [`m${i}`, `libs/m${i}.ts`]));
  const filesOf = (side: 0 | 1): Record<string, string> =>
    Object.fromEntries(CHANGES.map((change, i) => [`libs/m${i}.ts`, `export declare ${change[side]}`]));
  const old = new Map([['1', { paths, files: filesOf(0) }]]);
  const found = breaksOf(old, { paths, files: filesOf(1) }).get('1') ?? [];
  const expected = CHANGES.flatMap(([, , sentence]) => sentence ?? []);
  expect(expected.filter((sentence) => !found.some((one) => one.includes(sentence)))).toEqual([]);
  expect(found).toHaveLength(expected.length);
});
