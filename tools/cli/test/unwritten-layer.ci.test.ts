import { expect, test } from 'vitest';
import { lockstep, makeFolder } from './run-cli.ts';

test('a store on an unwritten log is sent to that lab, and not to a step of its own', async () => {
  const cwd = makeFolder();
  const run = (line: string) => lockstep(line.split(' '), { cwd });
  await run('new kv store --step 7');
  await run('new paxos log');
  const { out } = await run('test kv --impl store --with raft=log --test kv/B/basic --seeds 1');
  expect(out).toMatch(/Finish that lab first: .*test paxos --impl log$/m);
  expect(out).not.toContain('Work on step');
});
