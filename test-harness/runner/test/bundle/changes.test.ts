import { CallStack, type Statement } from '@lockstep/simulator/trace';
import * as fc from 'fast-check';
import { compileFunction } from 'node:vm';
import { expect, test } from 'vitest';
import { LineRecorder } from '../../../simulator/src/trace/line-recorder.ts';
import { instrumentLines } from '../../src/bundle/line-calls.ts';

function programOf(body: string): string {
  return `return (() => { let term = 1, reads = 0; const log = [7], map = new Map([['a', {n: 1}]]);
    const set = new Set(), next = () => 0, box = { get inner() { reads++; return log; } };
    return new (class { #vote = 'n1'; state = { n: 1 }; async step() { let error; try {
      ${body}
    } catch (thrown) { error = thrown.message; }
    return [error, term, reads, log, map, set, this.#vote, this.state]; } })().step(); })()`;
}

async function run(body: string, isOmitted = false): Promise<{ result: unknown; notes: string[] }> {
  const statements: Statement[] = [];
  const { js, enterName } = instrumentLines(
    programOf(body).slice('return '.length),
    ({ line }) => line,
    statements,
  );
  const stack = new CallStack({ files: [], statements });
  const recorder = new LineRecorder(stack);
  recorder.begin('n1', 0, isOmitted);
  const result: unknown = await compileFunction(`return ${js}`, [enterName])(stack.enter);
  const own = recorder.changes.notes.filter(({ stack: [line] }) => line === 4);
  return {
    result,
    notes: own.map(({ kind, name, before, after }) => (name ? `${name} ${before} ${after}` : kind)),
  };
}

const CASES: [code: string, ...notes: string[]][] = [
  ['term = 0;', 'term 1 0'],
  ['term = 1; term ??= 2;'],
  ['this.#vote = await "n2";', 'vote "n1" "n2"'],
  ['this.state.n++;', 'state.n 1 2'],
  ['delete this.state.n;', 'state.n 1 undefined'],
  ['term = this.state.n += 2;', 'state.n 1 3', 'term 1 3'],
  ['[term, this.state.n] = [2, 3];', 'term 1 2', 'state.n 1 3'],
  ['Object.assign(this.state, { n: 2 });', 'state.n 1 2'],
  ['Object.assign(this, { state: 5 }, ...[{ term: 2 }]);', 'state {n: 1} 5', 'term undefined 2'],
  ['{ const one = map.get("a"); Object.assign(one, { n: 1, m: 2 }); }', 'one.m undefined 2'],
  ['Object.assign(box, {});'],
  ['log.push(3); log.sort();', 'log[1] undefined 3', 'log[0] 7 3', 'log[1] 3 7'],
  ['map.getOrInsert("b", 2); map.getOrInsert("a", 3);', 'map["b"] undefined 2'],
  ['map.getOrInsertComputed("a", next).n++;', 'map["a"] {n: 1} {n: 2}'],
  ['map.getOrInsert("b", []).push(5);', 'map["b"] undefined []', 'map.get("b")[0] undefined 5'],
  ['log.fill(0);', 'log[0] 7 0'],
  ['log.splice(0, 1, 9);', 'log[0] 7 9'],
  ['log.splice(0, 1);', 'log.length 1 0'],
  ['Object.assign(log, { length: 0 });', 'log.length 1 0'],
  ['log.reverse();'],
  ['{ const copy = log.concat(3); copy.sort(); }'],
  ['term = new (class Ballot { round = 2; })();', 'term 1 Ballot {round: 2}'],
  ['term = new (class Ballot { #round = 2; })();', 'term 1 Ballot {…}'],
  ['term = new (class Timer { at = 5; cancel() {} })(); term = 1;', 'term … 1'],
  ['term = Promise.resolve(); term = 1;', 'term … 1'],
  ['log[next()] = 8;', 'log[0] 7 8'],
  ['log.push({ term });', 'log[1] undefined {term: 1}'],
  ['log.push(...[1, 2].map((n) => n));', 'log.length 1 3'],
  ['log.push(...log);', 'log[1] undefined 7'],
  ['log.pop().missing();', 'log.length 1 0'],
  ['map.set(`k${next()}`, 2);', 'map["k0"] undefined 2'],
  ['map.get("a").n = 2;', 'map.get("a").n 1 2'],
  ['{ const one = map.get("a"); one.n--; }', 'one.n 1 0'],
  ['map.delete("a");', 'map["a"] {n: 1} undefined'],
  ['set.add(term); set.clear();', 'set.has(1) false true', 'set.size 1 0'],
  ['{ const own = []; for (let i = 0; i < 2; i++) own.push(i); }'],
  ['for (let n = 2; n > 0; n--) log.filter((m) => m > n);'],
  ['{ class State {} const loaded = new State(); loaded.term = 3; }', 'loaded.term undefined 3'],
  ['next().missing.stats++;'],
  ['box.inner.push(1);'],
  ['set.push(1);'],
  ['log.push(...this.missing);'],
  ['({ term } = this.missing);'],
  ['this.missing?.add(1); delete this.missing?.n;'],
  ['for (const n of [1]) if (n) continue;', 'left'],
  ['for (const n of [0]) if (n) term = 0; else continue;', 'skipped'],
  ['if (term > 5) term = 0;', 'skipped'],
  ['for (const n of [0, 1]) if (n) term = 0;', 'term 1 0'],
  ['for (const n of [1, 0]) if (n) term = 0;', 'term 1 0'],
  ['for (const n of [0, 1]) if (n) term = 0; else continue;', 'term 1 0'],
  ['if (log[9].term > 5) term = 0;'],
  ['if (await (term = 0) ?? 1) term = 2;', 'term 1 0', 'skipped'],
  ['if (term < 5) term = 0;', 'term 1 0'],
];

test.each(CASES)('notes what `%s` does', async (code, ...notes) => {
  expect(await run(code)).toEqual({ notes, result: await compileFunction(programOf(code))() });
});

test('a long loop makes few notes, and leaves no outdated value as the last one', async () => {
  const { notes } = await run('while (term < 1000) term++;');
  expect(notes.length).toBeLessThan(20);
  expect(notes.at(-1)).toBe('term undefined undefined');
});

test('an omitted step keeps a rare change, but no branch', async () => {
  const body = 'if (term > 5) term = 0; this.state.n++;';
  expect((await run(body, true)).notes).toEqual(['state.n 1 2']);
});

test('watching changes no state and no error message, and runs no getter', async () => {
  const property = fc.property(fc.shuffledSubarray(CASES, { maxLength: 6 }), async (cases) => {
    const body = cases.map(([code]) => code).join('\n');
    expect((await run(body)).result).toEqual(await compileFunction(programOf(body))());
  });
  await fc.assert(property, { seed: 1, numRuns: 40 });
});
