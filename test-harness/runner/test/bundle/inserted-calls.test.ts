import { expect, it } from 'vitest';
import { instrumentCoverage, instrumentStops, instrumentSteps } from '../../src/bundle/inserted-calls.ts';
import {
  PLACE_NAME,
  positionWithout,
  STEP_KIND,
  STEP_KINDS,
  STEP_NAME,
  STOP_NAME,
} from '../../src/compartment/inserted-text.ts';

const CODE = `let passes = '';
for (let i = 0; i < 2; i++) passes += 'a'
for (const one of [1, 2]) { if (one > 1) break; for (const key in { x: 1 }) passes += key; }
let left = 2; while (left > 0) if (left-- > 1) continue; else passes += 'w';
do passes += 'd'; while (passes.length < 6)
outer: for (;;) { for (;;) break outer; }
return passes;`;

function run(code: string, atStep: (place: number) => void): unknown {
  // oxlint-disable-next-line no-implied-eval, typescript/no-implied-eval -- text of this file
  return (new Function(STEP_NAME, code) as (call: typeof atStep) => unknown)(atStep);
}

it('instrumented loops behave the same, and take a step in each iteration', () => {
  let steps = 0;
  const { js } = instrumentSteps(`(function () { ${CODE} })`);
  const same = run(`return ${js}()`, () => steps++);
  expect(same).toBe(run(CODE, () => undefined));
  expect(steps).toBe(1 + 2 + 2 + 1 + 2 + 2 + 1 + 1);
});

it('calls, catches and awaits are steps too', async () => {
  const kinds: number[] = [];
  const { js } = instrumentSteps(`(async () => {
    const pair = (a) => (b) => ({ a, b });
    try { null.x; } catch { return await pair(1)(2); }
  })`);
  expect(await run(`return ${js}()`, (place) => kinds.push(place % STEP_KINDS))).toEqual({ a: 1, b: 2 });
  expect(kinds).toEqual([0, 3, 2, 0, 0]);
});

it('a loop polls the clock only if its condition reads it', () => {
  const kinds: number[] = [];
  const { js } = instrumentSteps('let n = 2; while (Date.now() && n--); for (const one of [1]) Date.now();');
  run(js, (place) => kinds.push(place % STEP_KINDS));
  expect(kinds).toEqual([STEP_KIND.poll, STEP_KIND.poll, STEP_KIND.loop]);
});

it('an allocation keeps its value and its position', () => {
  const line =
    'let a = [[1], { ...{ b: 2 } }]; if (a) a = a.slice(0); for (; ; ) return[a?.slice(1), Object.keys(a), end];';
  const { js } = instrumentSteps(`((end) => { ${line} })`);
  const kinds: number[] = [];
  const result = run(`return ${js}(7)`, (place) => kinds.push(place % STEP_KINDS));
  expect(result).toEqual([[{ b: 2 }], ['0', '1'], 7]);
  expect(kinds.filter((kind) => kind === STEP_KIND.copy)).toHaveLength(3);
  const { column } = positionWithout({ line: 1, column: js.lastIndexOf('end') + 1 }, js);
  expect(column).toBe(`((end) => { ${line}`.lastIndexOf('end') + 1);
});

it('a position in instrumented code maps back to the original', () => {
  const line = 'for (;;) { for (;;) f(() => 1); [2].map((x) => x).map(boom); }';
  const { js } = instrumentSteps(instrumentCoverage(`let x;\n${line}`).js);
  const column = (js.split('\n')[1] ?? '').indexOf('boom') + 1;
  expect(positionWithout({ line: 2, column }, js)).toEqual({ line: 2, column: line.indexOf('boom') + 1 });
});

it('each function can stop before its first statement', () => {
  const code = `'use strict'; class A { vote() { return 1; } idle() {} } const f = (x) => { x; }; new A().vote(); f();`;
  const stops = instrumentStops(code);
  expect(stops).toContain(`vote() { if(${STOP_NAME}())debugger;return 1; } idle() {}`);
  expect(stops.split(STOP_NAME)).toHaveLength(3);
});

it('empty functions are skipped', () => {
  const stops = instrumentStops(
    'const add = (a) => (b) => a + b; const mix = (B) => class extends B {}; () => { add(1); };',
  );
  expect(stops.split(STOP_NAME)).toHaveLength(2);
});

it('code instrumented for coverage behaves the same, and reports each place that runs', () => {
  const code = `(function (n) {
  'use strict';
  if (n > 1) return 'many'; else if (n === 0) n = 7;
  switch (n) { case 1: return (() => ({ one: n }))().one || 'never'; default: }
  return n > 6 ? [1].map((x) => x + n && 'seven')[0] : n
})`;
  const { js, places } = instrumentCoverage(code);
  // oxlint-disable-next-line no-implied-eval, typescript/no-implied-eval -- text of this file
  const make = new Function(PLACE_NAME, `return ${js.replace(/^\S+?;/, '')}`) as (
    call: (place: number) => void,
  ) => (n: number) => unknown;
  const executed = (n: number): [unknown, string[]] => {
    const seen: string[] = [];
    const result = make((place) => seen.push(code.slice(places[place]?.start, places[place]?.end)))(n);
    return [result, seen.filter((text) => !text.includes('\n') && text.length < 15)];
  };
  expect(executed(2)).toEqual(['many', [`return 'many';`]]);
  expect(executed(1)).toEqual([1, ['({ one: n })'.slice(1, -1)]]);
  expect(executed(0)).toEqual(['seven', ['n = 7;', `'seven'`]]);
});

it("code that can't be parsed is left unchanged", () => {
  expect(instrumentSteps('for (;;').js).toBe('for (;;');
});
