import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';
import { chooseCode } from '../src/code/choose-code.ts';
import { seedSearchCommand, type TestRequest } from '../src/testing/plan/prepare.ts';
import { lockstep, makeFolder, quietIo, ROOT, writeFiles, type Outcome } from './run-cli.ts';

/** Returns a function that tests a Zab with steps 1 to 3. Its part A also has tests of step 6. */
async function zabBeforeStep4(): Promise<(...args: string[]) => Promise<Outcome>> {
  const cwd = makeFolder();
  await lockstep(['new', 'zab', 'mine', '--step', '4'], { cwd });
  return (...args) => lockstep(['test', 'zab', '--impl', 'mine', ...args], { cwd });
}

test("the next step is the first unfinished one, even if its tests weren't chosen", async () => {
  const run = await zabBeforeStep4();
  const { out } = await run('--part', 'A', '--seeds', '1');
  expect(out).toMatch(/isn't finished: zab\/B\/.*\nWork on step 4,.*\n.* test zab --step 4 --impl mine/);
  expect(out).not.toContain('Start with');
});

test("an unwritten step is the only place to start, even if a later step's test has a report", async () => {
  const cwd = makeFolder();
  await lockstep(['new', 'kv', 'mine', '--step', '3a'], { cwd });
  const tests = 'kv/A/*,kv/B/basic,kv/B/speed';
  const { out } = await lockstep(['test', 'kv', '--impl', 'mine', '--test', tests, '--seeds', '1'], { cwd });
  expect(out).toMatch(/Work on step 3a,.*\n.* test kv --step 3a --impl mine/);
  expect(out).not.toContain('Start with');
});

test("--step runs a step's tests, and its commands keep to steps", async () => {
  const run = await zabBeforeStep4();
  const { status, out } = await run('--step', '3', '--seeds', '1');
  expect(status).toBe(0);
  expect(out).toMatch(/--part A --impl mine --minutes[^]*Next: .* --step 4/);
  expect((await run('--step', '99')).err).toContain('zab has no step "99"');
  expect(await run('--step', '3', '--part', 'A')).toMatchObject({ status: 2 });
});

test('a flood ends its step after the report, and the runs that were stopped count for nothing', async () => {
  const cwd = makeFolder();
  await lockstep(['new', 'raft', 'mine', '--step', '7a'], { cwd });
  const pause = /void (this\.sendAppend\(follower, \[\]\);)\s+await .*sleep\(HEARTBEAT_MS\);/;
  const code = readFileSync(join(cwd, 'mine/raft.ts'), 'utf8');
  writeFiles(cwd, { 'mine/raft.ts': code.replace(pause, 'await $1') });
  const { status, out } = await lockstep(['test', 'raft', '--impl', 'mine', '--step', '6'], { cwd });
  expect(status).toBe(1);
  expect(out).toMatch(
    /too much traffic.*add --seeds 5\.\nStopped early, so there is no score\.\nraft\/B\/rpc-bytes passed before/s,
  );
  expect(out).not.toMatch(/raft\/A\/|raft\/B\/backup/);
});

test('after --bail, nothing looks like a score', async () => {
  const run = await zabBeforeStep4();
  const { out } = await run('--bail', '--seeds', '1');
  expect(out).toContain('Stopped early, so there is no score.');
  expect(out).not.toMatch(/of \d+ +(?:\d|points|tests)/);
});

test.each([
  ['lab1', 'mapreduce', { part: '1' }],
  ['lab2', 'kv', { part: '2' }],
  ['lab3a', 'raft', { part: '3A' }],
  ['lab4b', 'kv', { part: '4B' }],
  ['lab5c', 'shardkv', { part: '5C' }],
  ['lock1', 'kv', { within: { name: 'lock' } }],
  ['rsm1', 'kv', { within: { name: 'rsm' } }],
])("in 2025, MIT's target %s is the lab %s", async (target, id, options) => {
  const chosen = await chooseCode(await discoverLabs(), [target], { impl: join(ROOT, 'tools/go/example') });
  expect(chosen).toMatchObject([{ lab: { id }, options }]);
});

test('the command that tries new seeds keeps to the chosen package', async () => {
  const options = { impl: join(ROOT, 'tools/go/example'), seeds: 1, firstSeed: 1 } as TestRequest;
  const [chosen] = await chooseCode(await discoverLabs(), ['kvsrv1'], options);
  expect(seedSearchCommand(quietIo().io, chosen)).toContain(' test kvsrv --impl ');
});

test("a target that the code's edition doesn't have is refused", async () => {
  const { err } = await lockstep(['submit', 'lab2a', join(ROOT, 'tools/go/example')], { cwd: makeFolder() });
  expect(err).toContain("Can't tell which lab lab2a is");
});
