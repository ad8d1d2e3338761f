import { expect, test } from 'vitest';
import { codeOf } from './player.ts';
import { outcomesOf, workedCode } from './saved.ts';

const CONSENSUS = `
  const [leader, ...others] = await cluster.elected('n1', 'n2', 'n3');
  expect(cluster.hasCommitted('a')).toBe(false);
  await cluster.agree('a');
  cluster.crash('n1', 'n2', 'n3');
  expect(cluster.hasCommitted('a')).toBe(true);
  await cluster.committed('a');
  cluster.restart(...others);
  expect((await cluster.elected('n1', 'n2', 'n3'))[0]).not.toBe(leader);`;

const STORE = `
  const clerk = cluster.clerk('c1');
  const { version } = await clerk.get('x');
  await clerk.put('x', '<a>');
  await clerk.append('x', 'plain');
  await clerk.putIf('x', '<rejected>', version);
  for (let i = 0; i < 20; i++) await clerk.get('x');
  const values = ['<a>', 'plain', '<rejected>', 'x'];
  expect(values.filter((value) => cluster.hasCommitted(value))).toEqual(['<a>', 'plain']);`;

const REPLICATED = `${STORE}
  const [leader, ...others] = await cluster.elected(...servers);
  let hasReturned = false;
  const put = clerk.put('x', '<b>').then(() => (hasReturned = true));
  await cluster.drop({ to: 'c1', where: () => cluster.hasCommitted('<b>') });
  expect(hasReturned).toBe(false);
  await put;
  cluster.partition(leader);
  const get = clerk.get('x');
  await cluster.steer('c1', leader);
  await cluster.elected(...others);
  cluster.heal();
  await get;
  cluster.crash(...servers);
  await cluster.committed('<b>');`;

const SHARDED = `
  cluster.allowAtLeast(60000);
  await cluster.join(1, 2);
  await cluster.place({ x: 2 });
  await cluster.elected(...cluster.controllers);
  await cluster.clerk().transact([], [{ key: 's', value: 'whole' }]);
  await cluster.clerk().transact([], [{ key: 's', value: '<aborted>', version: 9 }]);
  expect([cluster.hasCommitted('whole'), cluster.hasCommitted('<aborted>')]).toEqual([true, false]);
  const { servers } = cluster.group(2);
  ${REPLICATED}`;

const JOB = `
  await cluster.post();
  await cluster.mappersStarted(2);
  await cluster.mapsDone(1);
  await cluster.committed(1);
  expect(cluster.committedKeys().length).toBeGreaterThan(0);
  await cluster.succeed();`;

const FAILOVER = `
  cluster.kv.bePatient();
  await cluster.kv.put(1, 'x', 'a');
  cluster.crash(cluster.live);
  await cluster.nextLive();
  expect(await cluster.kv.get(1, 'x')).toBe('a');`;

function declared(body: string, options = {}): string {
  return `import { expect, test } from 'kit';
    test('Saved', ${JSON.stringify(options)}, async (cluster) => { ${body} });`;
}

test.for([
  ['raft', declared(CONSENSUS)],
  ['paxos', declared(CONSENSUS)],
  ['zab', declared(CONSENSUS)],
  ['kv', declared(`const { servers } = cluster; ${REPLICATED}`)],
  ['shardkv', declared(SHARDED)],
  ['mapreduce', declared(JOB)],
  ['primary-backup', declared(FAILOVER)],
] as const)('the calls of saved tests work on two designs of %s', async ([lab, text]) => {
  for (const code of [await codeOf(lab), await workedCode(lab)])
    expect(await outcomesOf(lab, text, code, 1)).toEqual(['pass']);
});

test('a write commits on a server without Raft', async () => {
  const text = declared(STORE, { servers: 1, settings: { isAlone: true } });
  expect(await outcomesOf('kv', text, await codeOf('kv'), 1)).toEqual(['pass']);
});

test.for(["hasCommitted('a')", "elected('n1')"])('in Dynamo, %s is a mistake in the test', async (call) => {
  const text = declared(`await cluster.ready(); await cluster.${call};`);
  expect(await outcomesOf('dynamo', text, await codeOf('dynamo'), 1)).toEqual(['check']);
});
