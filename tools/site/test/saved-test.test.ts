import { runSimulation } from '@lockstep/simulator/node';
import { defineLab, isOwnTest, OWN_PART, takeDeclaredParts, type RunResult } from '@lockstep/simulator/suite';
import fc from 'fast-check';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import { archiveOf, readWork } from '../src/archive.ts';
import { compile, compileTests } from '../src/compiler/compile.ts';
import { isOwnTestFile, OWN_TESTS } from '../src/formats.ts';
import { asTest } from '../src/playground/as-test.ts';
import { codeOf, labOf, optionsOf, Player } from './player.ts';
import { SOLUTIONS } from './solutions.ts';

/** Evaluates a saved test, which has no types, with these imports. */
function evaluate(text: string, kit: object): void {
  (
    runInThisContext(`(kit) => { ${text.replace(/^import (.*) from .*/, 'const $1 = kit;')} }`) as (
      kit: object,
    ) => void
  )(kit);
}

async function savedTest(lab: string, id: string): Promise<string> {
  const [untilMs = 0, ...clicks] = SOLUTIONS[lab]?.[id] ?? [];
  const player = new Player(lab, id);
  return asTest(lab, 'Saved', await player.script(clicks, untilMs), player.guide);
}

async function run(lab: string, text: string, bug?: string): Promise<RunResult> {
  evaluate(text, (await import(join(labOf(lab).folder, 'src/test.ts'))) as object);
  const parts = takeDeclaredParts();
  const options = await optionsOf(lab, await codeOf(lab, bug));
  return runSimulation({
    ...options,
    lab: defineLab({ ...options.lab, parts }),
    test: `${lab}/T/saved`,
    seed: '1',
  });
}

test('a saved test reads like one written by hand', async () => {
  expect(await savedTest('kv', 'executed-twice')).toMatchInlineSnapshot(`
    "import { test, uniformDelay } from '@lockstep/lab-kv/test';

    const options = { servers: 3, settings: { clients: 2 }, network: uniformDelay(40, 40) };

    // The lab's judges check every event. \`void\` starts something without waiting for it.
    test('Saved', options, async (cluster) => {
      await cluster.sleepUntil(20);
      cluster.world.timeOut('n1');
      await cluster.sleepUntil(250);
      const c1 = cluster.clerk('c1', { withinMs: 60000 });
      void c1.append('x', '<a>');
      await cluster.sleepUntil(501);
      void cluster.drop({ reply: 'submit', from: 'n1', to: 'c1', withinMs: Infinity });
      await cluster.sleepUntil(1350);
      void c1.get('x');
      await cluster.sleepUntil(1700);

      // All faults end, and the system must work again.
      cluster.heal();
      const clerk = cluster.clerk();
      await clerk.get('x');
    });
    "
  `);
});

const CHALLENGES = Object.entries(SOLUTIONS).flatMap(([lab, all]) =>
  Object.keys(all).map((id) => [lab, id] as const),
);

test.for(CHALLENGES)(
  "%s's %s, saved as a test, passes on our code and fails on its bug",
  { tags: 'ci' },
  async ([lab, id]) => {
    const text = await savedTest(lab, id);
    expect((await run(lab, text)).verdict).toEqual({ status: 'pass' });
    const { challenge } = new Player(lab, id);
    if (challenge?.bug === undefined) return;
    expect((await run(lab, text, challenge.bug)).verdict).toMatchObject({
      property: expect.toBeOneOf([...(challenge.breaks ?? ['election safety'])]),
    });
  },
);

test('any title stays text', () => {
  const script = { servers: 1, latencyMs: 2, messages: [], moves: [], untilMs: 1 };
  const titles = fc.string({
    unit: fc.constantFrom("'", '"', '\\', '\n', '`', '${', '*/', 'a', '数', '\u2028'),
  });
  const property = fc.property(titles, (title) => {
    let declared: unknown;
    evaluate(asTest('kv', title, script, { checks: [] }), {
      test: (given: unknown) => (declared = given),
      uniformDelay: () => 0,
    });
    expect(declared).toBe(title);
  });
  fc.assert(property, { seed: 1 });
});

const WORK = {
  'kv.ts': 'export default 1;\n',
  'tests/a.lockstep.ts': "import { test } from '@lockstep/lab-kv/test';\ntest('a', async () => {});\n",
};

test('a download keeps the tests, and opens with them again', async () => {
  const bytes = archiveOf(new Map(Object.entries(WORK)));
  expect(await readWork([{ path: 'kv.zip', size: bytes.length, read: async () => bytes }], 'kv.ts')).toEqual(
    WORK,
  );
});

test("tests may import the lab's test module, but the code may import neither", () => {
  expect(Object.keys(compileTests('', WORK, 'kv').modules)).toContain('tests/a.lockstep.ts');
  for (const specifier of ['@lockstep/lab-kv/test', './tests/a.lockstep.ts'])
    expect(() => compile('', { ...WORK, 'kv.ts': `import '${specifier}';` }, 'kv.ts')).toThrow(/^kv\.ts:1: /);
});

test('the page and the simulator agree on what a test is', () => {
  const paths = ['a.lockstep.ts', 'tests/A.Lockstep.TS', 'lockstep.ts', 'a.test.ts'];
  expect([OWN_TESTS, paths.map(isOwnTestFile)]).toEqual([OWN_PART, paths.map(isOwnTest)]);
});
