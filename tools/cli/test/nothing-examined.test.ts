import { sweepTests } from '@lockstep/test-harness/vitest-sweep';
import { suiteTests } from '@lockstep/test-harness/vitest';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { idleRaft, lockstep, makeFolder, type Outcome } from './run-cli.ts';

const PUT = { client: 1, key: 'x', op: 'put', arg: 'a', call: 1, ret: 2 };
const GET = { client: 2, key: 'x', op: 'get', out: 'a', call: 3, ret: 4 };

function check(lines: readonly object[], ...options: string[]): Promise<Outcome> {
  const cwd = makeFolder({ history: lines.map((line) => JSON.stringify(line)).join('\n') });
  return lockstep(['check', 'history', ...options], { cwd });
}

describe('lockstep check', () => {
  const jepsens = (type: string, f: string): object => ({ type, process: 0, f, value: 1 });

  test.each([
    [
      'is pending',
      [
        { ...PUT, ret: null },
        { ...GET, out: 'z', ret: null },
      ],
      'no operation that returned',
    ],
    ['is a write', [PUT, PUT], 'no read that returned'],
    ['that reads is pending', [PUT, { ...GET, ret: null }], 'no read that returned'],
    ['timed out in Jepsen', [jepsens('invoke', 'write'), jepsens('info', 'write')], 'no operation that'],
    ['is a write in Jepsen', [jepsens('invoke', 'write'), jepsens('ok', 'write')], 'no read that returned'],
  ])('has nothing to check if every operation %s', async (_, lines, message) => {
    expect(await check(lines)).toEqual({ status: 2, out: '', err: expect.stringContaining(message) });
  });

  test('checks a mutex, although its operations have no results', async () => {
    const lock = { client: 1, op: 'lock', call: 1, ret: 2 };
    expect((await check([lock], '--model', 'mutex')).status).toBe(0);
    expect((await check([lock, { ...lock, call: 3, ret: 4 }], '--model', 'mutex')).status).toBe(1);
  });

  test.each([
    [{ ...PUT, out: false }, 'Failed operations, which were left out: 1.'],
    [{ ...GET, ret: null }, "Operations that never returned, and so can't be wrong: 1 of 3."],
    [{ ...PUT, key: 'X' }, "Keys that were never read, and so weren't checked: 1 of 2."],
  ])('names what a pass leaves out: %j', async (line, gap) => {
    const { status, out } = await check([PUT, GET, line]);
    expect([status, out.trim().split('\n').slice(1)]).toEqual([0, [gap]]);
    const asJson = await check([PUT, GET, line], '--json');
    expect([JSON.parse(asJson.out).verdict, asJson.err.trim()]).toEqual(['linearizable', gap]);
  });

  test('warns of a clock that gives all operations the same time, and of nothing else', async () => {
    expect((await check([PUT, GET].map((one) => ({ ...one, call: 7, ret: 7 })))).out).toContain('coarse');
    expect((await check([PUT, GET])).out.trim().split('\n')).toHaveLength(1);
  });
});

/** Starts a server that has no keys and refuses everything but GET, like a read-only replica. Returns its port. */
async function readOnlyServer(): Promise<number> {
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.on('data', (data) => {
      for (const [, name] of String(data).matchAll(/\*\d+\r\n\$\d+\r\n(\w+)/g))
        socket.write(name?.toLowerCase() === 'get' ? '$-1\r\n' : '-READONLY\r\n');
    });
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

describe('lockstep chaos', { tags: 'ci' }, () => {
  const chaos = (...options: string[]): Promise<Outcome> =>
    lockstep(['chaos', 'kv', '--seconds', '1', ...options], { cwd: makeFolder() });

  test("doesn't pass a store that acknowledged no write", async () => {
    const { status, err } = await chaos('--redis', `127.0.0.1:${await readOnlyServer()}`);
    expect([status, err]).toEqual([4, expect.stringContaining('no write was acknowledged')]);
  });

  test("doesn't pass without a fault, and says whose code ran", async () => {
    const { status, out, err } = await chaos('--faults', 'lying-disk');
    expect([status, err]).toEqual([4, expect.stringContaining('no fault was injected')]);
    expect(out).toContain('code: kv = reference, raft = reference');
  });

  test('names the faults that it never injected', async () => {
    const { status, out } = await chaos('--faults', 'partition,lying-disk');
    expect([status, out]).toEqual([0, expect.stringContaining('never injected: lying-disk.')]);
  });
});

test("a standby that never received data doesn't exit with 0", { tags: 'ci' }, async () => {
  const address = ['--host', '127.0.0.1', '--port', String(await readOnlyServer())];
  const { status, out } = await lockstep(['standby', ...address, '--data', 'new'], {
    cwd: makeFolder(),
    onOutput: (text, interrupt) => text.endsWith('READONLY\n') && interrupt(),
  });
  expect([status, out]).toEqual([4, expect.stringContaining('no data was received')]);
});

test('lockstep mutants refuses survivors that the code no longer has', { tags: 'ci' }, async () => {
  const gone = { file: 'old.ts', line: 1, operator: 'swap', before: 'a', after: 'b', occurrence: 1 };
  const mutants = [{ ...gone, fate: 'survived', runs: 1, changed: 0 }];
  const earlier = JSON.stringify({ version: 'lockstep-mutants/1', lab: 'raft', seeds: ['1'], mutants });
  const { status, err } = await lockstep(['mutants', 'raft', '--again', 'earlier.json'], {
    cwd: makeFolder({ 'earlier.json': earlier }),
  });
  expect([status, err]).toEqual([2, expect.stringMatching(/no longer has.*: 1\.\n.*nothing to test/)]);
});

test("a suite's failure in vitest gives a command that tests the same folder", { tags: 'ci' }, async () => {
  const impl = makeFolder({ 'raft.ts': idleRaft() });
  const bodies = new Map<string, () => Promise<void>>();
  await suiteTests(
    'raft',
    { describe: (_, body) => body(), test: (name, body) => bodies.set(name, body) },
    { impl },
  );
  await expect(bodies.get('raft/A/initial-election')?.()).rejects.toThrow(`--impl ${JSON.stringify(impl)}`);
});

test("a point doesn't pass if LOCKSTEP_SWEEP_TESTS leaves it no test", { tags: 'ci' }, async () => {
  vi.stubEnv('LOCKSTEP_SWEEP_TESTS', '/A/');
  onTestFinished(() => void vi.unstubAllEnvs());
  const names: string[] = [];
  await sweepTests('raft', { describe: (_, body) => body(), test: (name) => names.push(name) }, [
    { name: 'part A', only: /\/A\// },
    { name: 'part B', only: /\/B\// },
  ]);
  expect(names).toEqual(['the reference with part A']);
});
