import { isOwnTest, OWN_PART } from '@lockstep/simulator/suite';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compile, compileTests } from '../src/compiler/compile.ts';
import { isOwnTestFile } from '@lockstep/handouts/files';
import { OWN_TESTS } from '../src/formats.ts';
import { asTest } from '../src/playground/as-test.ts';
import { codeOf, Player, type Click } from './player.ts';
import { codeOfFiles, evaluate, outcomesOf, savedTest, workedCode, workedStepsOf } from './saved.ts';
import { SOLUTIONS } from './solutions.ts';

test('a saved test reads like one written by hand', async () => {
  const clicks: Click[] = [
    [250, 'c1: Append'],
    [550, 'Drop n1 → c1'],
    [1_350, 'c1: Read'],
  ];
  expect(await savedTest('kv', 'lost-reply', [1_700, ...clicks])).toMatchInlineSnapshot(`
    "import { test, uniformDelay } from '@lockstep/lab-kv/test';

    const options = { servers: 3, settings: { clients: 2 }, network: uniformDelay(40, 40) };

    // The lab's judges check every event.
    test('Saved', options, async (cluster) => {
      // A fault may stall correct code, so a wait in the scenario gives up instead of failing.
      const scenario = cluster.beginScenario();
      await cluster.sleep(20);
      cluster.world.timeOut('n1');
      const [leader, follower, follower2] = await cluster.elected('n1', 'n2', 'n3');
      await cluster.sleep(140);
      const c1 = cluster.clerk('c1', { withinMs: 60000 });
      const append = scenario.start(() => c1.append('x', '<a>'));
      await scenario.drop({ from: leader, to: 'c1', isReply: true, where: () => cluster.hasCommitted('<a>') });
      await scenario.wait(append);
      await cluster.sleep(458);
      await scenario.run(() => c1.get('x'));
      await cluster.sleep(108);

      // All faults end, and the system must work again.
      await scenario.end();
      await c1.get('x');
    });
    "
  `);
});

test('a saved test names servers by their roles, and ends each fault where it began', async () => {
  const clicks: Click[] = [
    [210, 'Cut n1–n2'],
    [213, 'Cut n1–n3'],
    [300, 'n3: Time out'],
    [450, 'n3: Write'],
    [600, 'Crash n3'],
    [610, 'Reconnect n1–n3'],
  ];
  expect(await savedTest('raft', 'new-leader', [620, ...clicks])).toMatchInlineSnapshot(`
    "import { test, uniformDelay } from '@lockstep/lab-raft/test';

    const options = { servers: 3, network: uniformDelay(40, 40) };

    // The lab's judges check every event.
    test('Saved', options, async (cluster) => {
      // A fault may stall correct code, so a wait in the scenario gives up instead of failing.
      const scenario = cluster.beginScenario();
      await cluster.sleep(40);
      cluster.world.timeOut('n1');
      const [leader, follower, follower2] = await cluster.elected('n1', 'n2', 'n3');
      cluster.cutLink(leader, follower);
      cluster.cutLink(leader, follower2);
      await cluster.sleep(87);
      cluster.world.timeOut(follower2);
      const [leader2, follower3] = await cluster.elected(follower2, follower);
      await scenario.run(() => cluster.start(leader2, 'a'));
      await cluster.committed('a');
      cluster.crash(leader2);
      await cluster.sleep(10);
      cluster.mendLink(leader, follower2);
      await cluster.sleep(10);

      // All faults end, and the system must work again.
      await scenario.end();
      await cluster.agree('last');
    });
    "
  `);
});

/** What 5d3e282a saved for kv's `executed-twice`. The worked solution has no method `submit`. */
const RELEASED = `import { test, uniformDelay } from '@lockstep/lab-kv/test';
test('Saved', { servers: 3, settings: { clients: 2 }, network: uniformDelay(40, 40) }, async (cluster) => {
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
  cluster.heal();
  const clerk = cluster.clerk();
  await clerk.get('x');
});`;

test('a test that an earlier release saved passes only if its fault happens', { tags: 'ci' }, async () => {
  expect(await outcomesOf('kv', RELEASED, await codeOf('kv'), 1)).toEqual(['pass']);
  expect(await outcomesOf('kv', RELEASED, await workedCode('kv'), 1)).toEqual(['not reached']);
});

/** In the form that 1.9.0 saved: without a scenario, and without an `await` for a new job. */
const SECOND_JOB = `import { test, uniformDelay } from '@lockstep/lab-mapreduce/test';
test('Saved', { servers: 3, network: uniformDelay(40, 40) }, async (cluster) => {
  await cluster.sleep(2);
  cluster.startJob();
  await cluster.mapsDone(3);
  cluster.startJob();
  await cluster.sleep(20);
  await cluster.setPace('n1', 10);
  await cluster.mapsDone(1);
  cluster.crash('n2');
  cluster.heal();
  cluster.restart('n2');
  await cluster.succeed();
});`;

test('a second job in a test that 1.9.0 saved still succeeds', { tags: 'ci' }, async () => {
  expect(await outcomesOf('mapreduce', SECOND_JOB, await workedCode('mapreduce'), 1)).toEqual(['pass']);
});

test.for([
  ['a leader', "cluster.partition('n1'); await cluster.elected('n1');"],
  ['a commit', "await cluster.clerk().put('x', '<a>'); await cluster.committed('<b>');"],
])('%s that never comes is not reached', { tags: 'ci' }, async ([, body]) => {
  const text = `import { test } from 'kit';\ntest('Saved', async (cluster) => { ${body} });`;
  expect(await outcomesOf('kv', text, await codeOf('kv'), 1)).toEqual(['not reached']);
});

test('a leader that is about to be replaced is not taken for its successor', { tags: 'ci' }, async () => {
  const text = await savedTest('raft', 'new-leader', [900, [250, 'n3: Time out'], [600, 'n3: Write']]);
  expect(await outcomesOf('raft', text, await codeOf('raft'), 3)).toEqual(['pass', 'pass', 'pass']);
});

test("the first evening's saved test fits a store without our extra round trip", { tags: 'ci' }, async () => {
  const text = await savedTest('kv', 'executed-twice');
  const { before = {}, after = {} } = workedStepsOf('kv').find(({ id }) => id === '2.2') ?? {};
  expect(await outcomesOf('kv', text, await codeOfFiles('kv', after), 1)).toEqual(['pass']);
  expect(await outcomesOf('kv', text, await codeOfFiles('kv', before), 1)).toEqual(['exactly once']);
});

const ONE_PER_LAB = ['two-leaders', 'executed-twice', 'moved-retry', 'diverged', 'lost-work'];

for (const [lab, solutions] of Object.entries(SOLUTIONS))
  for (const id of Object.keys(solutions)) {
    const isSample = ONE_PER_LAB.includes(id) || (lab === 'primary-backup' && id === 'lost-reply');
    const tags = isSample ? 'ci' : 'full';
    test(
      `${lab}'s ${id}, saved as a test, passes on two designs and fails on their bugs`,
      { tags },
      async () => {
        const text = await savedTest(lab, id);
        // A saved test has all judges, including one that the challenge turns off because it sees the bug too early.
        const { bug, breaks = ['election safety'], ignores = [] } = new Player(lab, id).challenge ?? {};
        for (const code of [await codeOf(lab), await workedCode(lab)])
          expect(await outcomesOf(lab, text, code, 5)).toEqual(Array(5).fill('pass'));
        if (bug === undefined) return;
        for (const code of [await codeOf(lab, bug), await workedCode(lab, bug)])
          expect(await outcomesOf(lab, text, code, 5)).toEqual(
            Array(5).fill(expect.toBeOneOf([...breaks, ...ignores])),
          );
      },
    );
  }

test('any title stays text', async () => {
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
  await fc.assert(property, { seed: 1 });
});

const WORK = {
  'kv.ts': 'export default 1;\n',
  'tests/a.lockstep.ts': "import { test } from '@lockstep/lab-kv/test';\ntest('a', async () => {});\n",
};

test("tests may import the lab's test module, but the code may import neither", () => {
  expect(Object.keys(compileTests('', WORK, 'kv').modules)).toContain('tests/a.lockstep.ts');
  for (const specifier of ['@lockstep/lab-kv/test', './tests/a.lockstep.ts'])
    expect(() => compile('', { ...WORK, 'kv.ts': `import '${specifier}';` }, 'kv.ts')).toThrow(/^kv\.ts:1: /);
});

test('the page and the simulator agree on what a test is', () => {
  const paths = ['a.lockstep.ts', 'tests/A.Lockstep.TS', 'lockstep.ts', 'a.test.ts'];
  expect([OWN_TESTS, paths.map(isOwnTestFile)]).toEqual([OWN_PART, paths.map(isOwnTest)]);
});
