import { CallStack, type Statement } from '@lockstep/simulator/trace';
import * as fc from 'fast-check';
import { compileFunction } from 'node:vm';
import { expect, test } from 'vitest';
import { instrumentLines } from '../../src/bundle/line-calls.ts';

/** `$` stands for a nested statement, and `@` for a call that passes its own line number. */
const FORMS = [
  'if (!@) ;\nelse\n$',
  '{ let i = 0; while (@ && i++ < 2)\n$\n}',
  'for (let i = 0; i < 2; i++, @)\n$',
  '{ let i = 0; do\n$\nwhile (@ && i++ < 1); }',
  'for await (const x of [1, @])\n$',
  '{ for (const x of (function* () {\n@; yield;\nyield @;\n})())\n$\n}',
  'switch (@) { default:\n$\n}',
  'try {\n$\nawait Promise.reject(@);\n} catch {\n@;\n} finally {\n@;\n}',
  'try {\n$\nthrow [@];\n} catch ([a]) {\n@;\n}',
  'await Promise.allSettled([Promise.reject(@).then(null, async () => {\n$\n}).catch(null)]);',
  'await (async () => {\n$\n})();',
  '{ void (async function () {\n$\n})();\n@; }',
  '{ (() => { a: for (const x in [1]) {\n@; continue a; } })();\n$\n}',
  '{ new (class extends Object { f = () => ({ a: @ }); constructor(g = () => @) {\nsuper(); g(); } })().f();\n$\n}',
  '{ (() => {})(), ((a) => (b) => @)()(), @;\n$\n}',
];

async function run(js: string, name: string, stack?: CallStack): Promise<unknown[]> {
  const seen: unknown[] = [];
  const note = (line: number): number => seen.push(stack === undefined ? line : stack.top?.lines()[0]);
  await (compileFunction(`return ${js}`, ['note', name])(note, stack?.enter) as Promise<void>);
  await new Promise(setImmediate);
  return seen;
}

test('instrumented code does the same in the same order, and its call stack has the current line', async () => {
  const property = fc.property(fc.array(fc.constantFrom(...FORMS), { maxLength: 4 }), async (forms) => {
    const body = forms.reduce((inner, form) => form.replace('$', inner), '{ await @;\n@; }');
    const lines = `(async () => {\n${body}\n})()`.split('\n');
    const js = lines.map((text, i) => text.replaceAll('@', `note(${i + 1})`)).join('\n');
    const statements: Statement[] = [];
    const traced = instrumentLines(js, ({ line }) => line, statements);
    const stack = new CallStack({ files: [], statements });
    expect(await run(traced.js, traced.enterName, stack)).toEqual(await run(js, 'unused'));
    expect(stack.top).toBeUndefined();
  });
  await fc.assert(property, { seed: 1, numRuns: 80 });
});

test("the code can't name the inserted function or its frames", () => {
  const js = 'function f() { return [__lockstepEnter, __lockstepEnter_Frame]; }';
  expect(js).not.toContain(instrumentLines(js, () => 1, []).enterName);
});
