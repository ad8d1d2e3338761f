import { describe, expect, it, vi } from 'vitest';
import { ChildKeeper, runJob, type Job, type Row } from '../../src/index.ts';
import { jobFor } from './echo.ts';

const A = 'echo/A/single';
const isFull = process.env['LOCKSTEP_FULL'] === '1';
/** A small budget keeps these tests quick. */
const SMALL = { eventSteps: 1_000_000, sliceMs: 30 };
/** Longer than a test may take, so nothing is ever interrupted. */
const NEVER_MS = 10_000_000;

/** Runs `what` in an event at 5 ms. Its first line is line 3. */
function soon(what: string): string {
  return `export default (host: any) => {\nhost.clock.after(5, async () => {\n${what}\n});\nreturn {}; };`;
}

/** Returns the rows, and whether each request to a child was counted. */
async function run(code: string, more: Partial<Job>): Promise<{ rows: readonly Row[]; counted: boolean[] }> {
  const job = await jobFor(code, { record: false, runs: [{ test: A, seed: '1' }], ...more });
  const keeper = new ChildKeeper();
  const ask = vi.spyOn(keeper, 'ask');
  const { rows } = await runJob(job, () => undefined, { keeper });
  await keeper.close();
  const requests = ask.mock.calls.map(([, { input }]) => JSON.parse(input()) as { isCounted: boolean });
  return { rows, counted: requests.map(({ isCounted }) => isCounted) };
}

function summary({ verdict }: Row): string {
  if (verdict.status === 'pass') return 'pass';
  const line = /echo\.ts:(\d+)/.exec(verdict.stack ?? '')?.[1];
  return `${verdict.kind} on ${verdict.node} at ${verdict.atMs} ms in line ${line}`;
}

const sum = (rounds: number): string =>
  `let sum = 0; for (let i = 0; i < ${rounds}; i++) sum = (sum * 31 + i) % 1009; host.log.info(String(sum));`;

describe('whether code hangs', () => {
  it("doesn't depend on the clock if the code is within the budget, and neither does its trace hash", async () => {
    const calm = await run(soon(sum(3e6)), { limits: { sliceMs: NEVER_MS, eventSteps: 1e12 } });
    const hurried = await run(soon(sum(3e6)), { limits: { sliceMs: 1, eventSteps: 3e6 + 10 } });
    expect([calm.counted, hurried.counted]).toEqual([[false], [false, true]]);
    expect(hurried.rows.map(summary)).toEqual(['pass']);
    expect(hurried.rows[0]?.traceHash).toBe(calm.rows[0]?.traceHash);
  });

  it("doesn't depend on the clock if the code exceeds the budget, but finishes before it's interrupted", async () => {
    const { rows } = await run(soon(sum(2e7)), { limits: { ...SMALL, sliceMs: NEVER_MS } });
    expect(rows[0]?.verdict).toMatchObject({
      kind: 'hang',
      property: 'yields control',
      message: "the code on n1 didn't return within 1,000,000 steps or 60 s of CPU time",
    });
  });

  it('is decided by counting from the start, once a run has hung', async () => {
    const runs = ['1', '2'].map((seed) => ({ test: A, seed }));
    const { rows, counted } = await run(soon('for (;;);'), { limits: SMALL, runs });
    expect(counted).toEqual([false, true, true]);
    expect(rows.map(summary)).toEqual(runs.map(() => 'hang on n1 at 5 ms in line 3'));
  });

  it('is also decided for a run whose events are slow only together', async () => {
    const code = soon(`setInterval(() => {\n${sum(9e5)}\n}, 1);`);
    const { rows } = await run(code, { limits: SMALL, runs: [{ test: 'echo/B/long', seed: '1' }] });
    expect(rows[0]?.verdict).toMatchObject({
      message: expect.stringContaining("the run didn't finish within 20,000,000 steps") as string,
      stack: expect.stringContaining('echo.ts:4:') as string,
    });
  });

  it("is decided by CPU time if steps can't see the work", async () => {
    const code = soon(`/^(a+)+$/.test('a'.repeat(60) + 'b');`);
    const { rows } = await run(code, { limits: { eventCpuMs: 200 }, tellLoops: true });
    expect(rows[0]?.verdict).toMatchObject({ kind: 'hang', node: 'n1', atMs: 5 });
  });
});

const ENDLESS = [
  [
    'a loop that calls an innocent one',
    'const f = () => { for (let i = 0; i < 99; i++); };\nfor (;;) f();',
    4,
  ],
  [
    'promises without a loop',
    'const again = (): unknown =>\nvoid Promise.resolve().then(again);\nagain();',
    4,
  ],
  [
    "a loop that uses the counter's name",
    'const __lockstepStep = () => 0;\nfor (;;) \\u005f_lockstepStep();',
    4,
  ],
  ['a loop that catches everything', 'for (;;) {\ntry { for (;;); } catch {} finally { continue; } }', 4],
  ['microtasks without end', 'for (;;) {\nawait null; }', 3],
  ['an outer loop', 'for (;;) {\nfor (let i = 0; i < 99; i++);\n}', 3],
  ['a generator', 'function* all() { for (;;) yield 1; }\nfor (const _ of all());', 4],
  ['a recursion that branches', 'const f = (n: number): number => n && f(n - 1) + f(n - 1);\nf(99);', 3],
] as const;

it.each(isFull ? ENDLESS : ENDLESS.slice(0, 4))('a hang in %s names its line', async (_, code, line) => {
  const { rows } = await run(soon(code), { limits: SMALL, tellLoops: true });
  expect(rows.map(summary)).toEqual([`hang on n1 at 5 ms in line ${line}`]);
});

it.each([
  ['prints', 'console.log("waiting", { i, votes: [1, 2] })'],
  ['sends', 'void host.peer(host.id).echo(i).catch(() => 0)'],
  ['writes', 'void host.disk.write({ i })'],
  ['copies', 'structuredClone({ i, list: [1, 2] })'],
  ['allocates', 'new Array(1000).fill(i)'],
])('a loop that %s uses up the budget in few iterations', { tags: 'ci' }, async (_, body) => {
  const loop = async (count: number) =>
    (await run(soon(`for (let i = 0; i < ${count}; i++) ${body};`), { limits: SMALL, tellLoops: true })).rows;
  expect((await loop(10_000)).map(summary)).toEqual(['hang on n1 at 5 ms in line 3']);
  expect((await loop(100)).map(summary)).toEqual(['pass']);
});

it("doesn't charge for an array that the code's own method only returns", { tags: 'ci' }, async () => {
  const code = `const all = new Array(1000).fill(0); const log = { slice: () => all };
for (let i = 0; i < 10_000; i++) log.slice();`;
  expect((await run(soon(code), { limits: SMALL, tellLoops: true })).rows.map(summary)).toEqual(['pass']);
});
