import { expect, test } from 'vitest';
import { runSimulation } from '../../src/node/index.ts';
import { toyRun } from './toy.ts';

/** Calls a node at 11 ms, while a "what if" crash has it down from 5 to 205 ms. */
async function callWhileDown(node: string) {
  const answeredAtMs: number[] = [];
  const { verdict, trace } = await runSimulation(
    toyRun(
      () => ({}),
      async (world) => {
        await world.sleep(10);
        await world.invoke(node, 'a call', () => undefined);
        answeredAtMs.push(Math.floor(world.now));
      },
      {
        lab: { extraNodes: () => [{ id: 'c1', role: 'client' }] },
        options: { record: true, overrides: { [`crash:${node}:5000`]: 200 } },
      },
    ),
  );
  return { status: verdict.status, answeredAtMs, last: trace?.at(-1)?.phrase?.id };
}

test('a test waits for a client that the user has crashed', async () => {
  expect(await callWhileDown('c1')).toMatchObject({ status: 'pass', answeredAtMs: [206] });
});

test("a test that can't go on without a server that the user has crashed stops with a note", async () => {
  expect(await callWhileDown('n1')).toEqual({
    status: 'pass',
    answeredAtMs: [],
    last: 'trace/test cut short',
  });
});
