import { LineIndex } from '@lockstep/simulator/trace';
import { describe, expect, it } from 'vitest';
import { englishOutcome } from '../english-outcome.ts';
import { constantsOf } from '../../src/bundle/constants.ts';
import { instrumentCoverage, instrumentSteps, instrumentStops } from '../../src/bundle/inserted-calls.ts';
import { topLevelOf } from '../../src/bundle/harden-module.ts';
import { build, bundle, logsOf, runOne } from '../run/echo.ts';

const CODE = {
  'echo.ts': String.raw`import data from './data.json' with { type: 'json' };
const twice = (method: any) => (n: number) => 2 * method(n);
using atTop = null;
export default async function make(host: any) {
  const say = (text: unknown) => host.log.info(String(text));
  const held = (name: string) => ({ [Symbol.dispose]: () => say(name) });
  const slow = (name: string) => ({ [Symbol.asyncDispose]: () => host.clock.sleep(7).then(() => say(name)) });
  {
    using a = held('a'), b = held('b');
    await using c = slow('c'), d = slow('d');
    using e = held('e');
  }
  for (using one of [held('f')]) say('in f');
  for (await using one of [slow('g')]) say('in g');
  for await (await using one of [slow('h')]) say('in h');
  for (using one = held('i'); ; ) break;
  class Sums { @twice static power(n: number) { return n ** 3; } }
  say([data.n, Sums.power(2), /[\p{L}--[a-z]]/v.test('a'), /(?i:a)b/.test('Ab'), /(?<!--)x/.test('--x')]);
}`,
  'data.json': '{ "n": 4096 }',
};
const LOGS = [
  'e',
  'd',
  'c',
  'b',
  'a',
  'in f',
  'f',
  'in g',
  'g',
  'in h',
  'h',
  'i',
  '4096,16,false,true,false',
];

describe("a solution in Node 26's syntax", () => {
  it('keeps using and regular expressions as they are, and loses only decorators and **', async () => {
    const { js } = await bundle({ ...CODE, 'echo.ts': CODE['echo.ts'].replace('using atTop = null;', '') });
    for (const kept of ['await using c', 'for (using one of', ']/v', '/(?i:a)b/']) expect(js).toContain(kept);
    expect(js).not.toMatch(/@twice|n \*\* 3|__using/);
  });

  it('is understood by every instrumentation, which would otherwise leave the code as it is', async () => {
    const { js } = await bundle(CODE);
    expect([instrumentSteps(js).js, instrumentStops(js), instrumentCoverage(js).js]).not.toContain(js);
    expect(constantsOf(js)).toContain(4096);
    expect(topLevelOf(js).at(-1)?.type).toBe('ReturnStatement');
  });

  it.each([
    { tellLoops: true },
    { recordLines: true },
    { tellPlaces: true },
    { recordLines: true, tellLoops: true },
  ])('has the same run with %j', async (instrumentation) => {
    const [plain, row] = [await runOne(CODE), await runOne(CODE, instrumentation)];
    expect(logsOf(row, 'n2')).toEqual(LOGS);
    expect(row.traceHash).toBe(plain.traceHash);
  });

  it('has a hash that covers a file imported with attributes', async () => {
    expect((await bundle({ ...CODE, 'data.json': '{ "n": 1 }' })).hash).not.toBe((await bundle(CODE)).hash);
  });

  it('is still searched for forbidden calls', async () => {
    const source = `${CODE['echo.ts']}\nexport const load = (name: string) => import('./' + name);`;
    expect(englishOutcome(await build({ ...CODE, 'echo.ts': source }))).toMatchObject({
      message:
        "echo.ts:20: uses import(), which isn't allowed in a submission. " +
        'Use an import statement at the top of the file.',
    });
  });

  it.each([
    ['a block', '{ await using lock = slow(); }'],
    ['a loop', 'for (await using lock of [slow()]) {}'],
  ])('is off the stack while it waits at the end of %s with await using', async (_, statement) => {
    const code = `export default function make(host: any) {
      const slow = () => ({ [Symbol.asyncDispose]: () => host.clock.sleep(5) });
      const resume = async () => { await null; await null; host.log.info('later'); };
      void resume();
      void (async () => { await null; ${statement} })();
    }`;
    const row = await runOne(code, { recordLines: true, runs: [{ test: 'echo/A/single', seed: '1' }] });
    const index = new LineIndex(row.lines);
    const logged = row.trace?.find(({ kind }) => kind === 'log')?.sequence ?? 0;
    expect(index.actionOf(logged)?.stack.map((line) => index.nameOf(line))).toEqual(['echo.ts:3']);
  });
});
