import { encode, sizeOf, type Host } from '@lockstep/api';
import { kv } from '@lockstep/linearizability';
import assert from 'node:assert';
import { generateKeyPairSync, pbkdf2, pbkdf2Sync, sign } from 'node:crypto';
import { EventEmitter } from 'node:events';
import { promisify } from 'node:util';
import { runInNewContext } from 'node:vm';
import { gzip, gzipSync } from 'node:zlib';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { simulate, type Cluster, type Simulation } from '../src/index.ts';
import { failureOf, isolateTests } from './failure-of.ts';

isolateTests();

const QUICK = { seeds: 2, shrink: false, script: (cluster: Cluster) => cluster.sleep(2000) };
const ignore = (): void => undefined;
const never = () => new Promise(ignore);
const peer = (host: Host, id = 'n2') => host.peer<Record<'vote' | 'veto', (value: unknown) => unknown>>(id);

/** n1 calls n2 once, and swallows any error. */
function calling(vote: () => unknown, call = (host: Host) => peer(host).vote(1)): Simulation {
  const server = (host: Host): void => {
    host.serve({ vote });
    if (host.id === 'n1') host.clock.after(1, () => void call(host).catch(ignore));
  };
  return { ...QUICK, server };
}

async function expectProblem(simulation: Simulation, property: string, node: string): Promise<void> {
  const failure = await failureOf(simulate(simulation));
  expect(failure.property).toBe(property);
  expect(failure.message.split('\n\n')[0]).toMatch(
    new RegExp(
      `^Seed \\d+ failed: .*${node}[^]*intended: \\['${property}'\\][^]*broken-code\\.test\\.ts:\\d+`,
    ),
  );
  const warn = vi.spyOn(process, 'emitWarning');
  onTestFinished(() => warn.mockRestore());
  await simulate({ ...simulation, intended: [property] });
  expect(warn).not.toHaveBeenCalled();
}

describe('a programming error fails the run, unless it is intended', () => {
  test.each<[string, () => unknown]>([
    ['TypeError', () => Object(1).a.b],
    ['AssertionError', async () => assert.equal(1, 2)],
    ['AssertionError', () => expect(1).toBe(2)],
    ['SyntaxError', () => JSON.parse('{')],
    ['RangeError', () => (Object([]).length = -1)],
    ['NotPlainData', async () => new Map()],
  ])('%s in a handler or in a method', async (error, vote) => {
    await expectProblem(calling(vote), `${error} in vote`, 'n2');
    const script = (cluster: Cluster) => Object(cluster.server('n3')).vote().catch(ignore);
    await expectProblem({ ...QUICK, server: () => ({ vote }), script }, `${error} in vote`, 'n3');
  });

  test.each<[string, (host: Host) => Promise<unknown>]>([
    ['unknown-method in veto', (host) => peer(host).veto(1)],
    ['invalid-argument in vote', (host) => peer(host).vote(new Set())],
    ['invalid-argument in vote', (host) => peer(host, 'n0').vote(1)],
    ['no answer to log.vote', (host) => peer(host.scope('log')).vote(1)],
  ])('%s', (property, call) => expectProblem(calling(ignore, call), property, 'n1'));

  test("a result that can't be sent, in a nested scope", () => {
    const server = (host: Host): void => {
      const inner = host.scope('log').scope('votes');
      inner.serve({ vote: () => new Map() });
      if (host.id === 'n1') host.clock.after(1, () => void peer(inner).vote(1).catch(ignore));
    };
    return expectProblem({ ...QUICK, server }, 'NotPlainData in log.votes.vote', 'n2');
  });

  test('a handler that never returns, unless the test has no random faults', async () => {
    await expectProblem({ ...calling(never), faults: { crashes: false } }, 'no answer to vote', 'n2');
    await simulate(calling(never));
  });

  test('but not a handler that a crash interrupts', () =>
    simulate({
      ...calling(never),
      faults: { crashes: false },
      script: (cluster) => cluster.sleep(100).then(() => cluster.crash('n2')),
    }));
});

test.each<[string, Partial<Simulation>]>([
  [
    'a Map for the disk',
    {
      server: (host) => ({
        async save() {
          const slip = () => host.disk.write({ a: { b: [{ c: new Map() }] } });
          await slip();
        },
      }),
      script: (cluster) => Object(cluster.server('n1')).save().catch(ignore),
    },
  ],
  [
    'a method that the node lacks',
    {
      async script(cluster) {
        const slip = () => Object(cluster.server('n1')).vote();
        await slip().catch(ignore);
      },
    },
  ],
  [
    'a missing output',
    {
      model: kv as never,
      async script(cluster) {
        const slip = () => Object(cluster).record({ op: 'get', key: 'x' }, async () => undefined);
        await slip();
      },
    },
  ],
])('the report of %s has the line of the slip', async (_, simulation) => {
  const { stackTraceLimit } = Error;
  onTestFinished(() => void (Error.stackTraceLimit = stackTraceLimit));
  Error.stackTraceLimit = 10;
  const { message } = await failureOf(simulate({ ...QUICK, server: ignore, ...simulation } as Simulation));
  expect(message).toMatch(/at slip .*broken-code\.test\.ts:\d+/);
});

test('a node may add a method to the service that it serves', () =>
  simulate({
    ...QUICK,
    server(host) {
      const service = {};
      host.serve(service);
      host.clock.after(100, () => void Object.assign(service, { vote: ignore }));
      for (const ms of [1, 200]) host.clock.after(ms, () => void peer(host).vote(1).catch(ignore));
    },
  }));

test('a node may serve a method only later', () =>
  simulate({
    ...QUICK,
    server(host) {
      host.serve({ veto: ignore });
      host.clock.after(100, () => host.serve({ vote: ignore }));
      for (const ms of [1, 200]) host.clock.after(ms, () => void peer(host).vote(1).catch(ignore));
    },
  }));

test.each<[string, (host: Host) => Promise<unknown>]>([
  ['unknown-method in veto', (host) => peer(host).veto(1)],
  ['no answer to log.vote', (host) => peer(host.scope('log')).vote(1)],
])('%s is reported instead of the stall that follows', async (property, call) => {
  const script = (cluster: Cluster) => cluster.until('a leader', () => false);
  expect((await failureOf(simulate({ ...calling(ignore, call), script }))).property).toBe(property);
});

test("an intended error doesn't open the report on another failure", async () => {
  const script = (cluster: Cluster) => cluster.until('a leader', () => false);
  const simulation = { ...calling(() => Object(1).a.b), script, intended: ['TypeError in vote'] };
  expect((await failureOf(simulate(simulation))).message).toMatch(/^Seed 1 failed: The test waited/);
});

test.each([Error, RangeError, SyntaxError])(
  'a %o that is thrown on purpose only rejects the call',
  async (Kind) => {
    await simulate({ ...calling(() => Promise.reject(new Kind('not the leader'))), faults: true });
  },
);

describe('real work', () => {
  const savedTimer = setTimeout;
  const { privateKey } = generateKeyPairSync('ed25519');

  test.each<[string, () => Promise<unknown>]>([
    ['WebCrypto', () => crypto.subtle.digest('SHA-256', new Uint8Array(1))],
    ['the thread pool', () => promisify(pbkdf2)('a', 'b', 1, 8, 'sha1')],
    ['zlib', () => promisify(gzip)('a')],
    ['a saved timer', () => new Promise((resolve) => savedTimer(resolve, 1))],
  ])('in %s fails the run', (_, work) =>
    expectProblem(
      calling(() => void work()),
      'real async work',
      'n2',
    ),
  );

  test("that Node doesn't announce fails the test when it resumes a node", async () => {
    let resume = ignore;
    const outside = new Promise<void>((resolve) => (resume = resolve));
    const running = simulate(calling(() => outside));
    setImmediate(resume);
    expect((await failureOf(running)).message).toMatch(/^Seed 1 failed: n2 started real[^]*test\.ts:\d+/);
  });

  test('is fine if it is synchronous, or only prints', () =>
    simulate(
      calling(() => {
        process.stdout.write('');
        return [gzipSync('a'), pbkdf2Sync('a', 'b', 1, 8, 'sha1'), sign(null, new Uint8Array(1), privateKey)]
          .length;
      }),
    ));
});

describe('a restart', () => {
  const restarting = (recover: (host: Host) => Promise<unknown>): Simulation => ({
    ...QUICK,
    async server(host) {
      host.serve({ vote: ignore });
      if (await host.disk.read('started')) await recover(host);
      await host.disk.write({ started: true });
    },
    async script(cluster) {
      cluster.crash('n1', 'n2');
      cluster.restart('n1');
      await cluster.sleep(100);
    },
  });

  test('must finish', () => expectProblem(restarting(never), 'endless restart', 'n1'));

  test('may wait for a node that the script left down', async () => {
    const ask = (host: Host): Promise<unknown> =>
      peer(host)
        .vote(1)
        .catch(() => ask(host));
    await simulate(restarting(ask));
  });
});

describe('a rejection before a crash', () => {
  const rejecting = (isHandled: boolean): Simulation => ({
    ...QUICK,
    servers: 1,
    server(host) {
      const refusal = Promise.reject(new Error('refused'));
      if (isHandled) host.clock.after(500, () => void refusal.catch(ignore));
    },
    async script(cluster) {
      await cluster.sleep(100);
      cluster.crash('n1');
      assert(!cluster.isUp('n1'));
    },
  });

  test('fails the run, unless it is intended', async () => {
    expect((await failureOf(simulate(rejecting(false)))).message).toMatch(
      /n1 .*unhandled.*refused.*\n.*test\.ts:\d+/,
    );
    await simulate({ ...rejecting(false), intended: ['rejection before a crash'] });
  });

  test('is fine if the node was going to handle it', () => simulate(rejecting(true)));
});

describe('a check needs something to look at', () => {
  const reading = (isAnswered: (cluster: Cluster) => boolean): Simulation => ({
    ...QUICK,
    seeds: 8,
    model: kv as never,
    server: () => ({ run: (ok: boolean) => (ok ? 'a' : Promise.reject(new Error('busy'))) }),
    async script(cluster) {
      const { run } = Object(cluster.server('n1'));
      await cluster.record({ op: 'put', key: 'x', value: 'a' }, () => run(true));
      await cluster.record({ op: 'get', key: 'x' }, () => run(isAnswered(cluster))).catch(ignore);
    },
  });
  const allDown = (check: (cluster: Cluster) => unknown): Simulation => ({
    ...QUICK,
    server: ignore,
    async script(cluster) {
      cluster.crash(...cluster.servers);
      await cluster.sleep(1);
      await check(cluster);
    },
  });

  test('each kind of operation must return in some seed', async () => {
    await expectProblem(
      reading(() => false),
      'no result of get',
      'n1',
    );
    expect((await simulate(reading(({ draw }) => draw.chance(0.5)))).operations).toBeLessThan(16);
  });

  test("a write needn't return if the script reads its value", () =>
    simulate({
      ...reading(() => true),
      async script(cluster) {
        const { run } = Object(cluster.server('n1'));
        await cluster.record({ op: 'put', key: 'x', value: 'a' }, () => run(false)).catch(ignore);
        await cluster.record({ op: 'get', key: 'x' }, () => run(true));
      },
    }));

  test('a model needs a read', () => {
    const script: Simulation['script'] = (cluster) =>
      cluster.record({ op: 'put', key: 'x', value: 'a' }, () => cluster.sleep(1));
    return expectProblem({ ...reading(() => true), script }, 'no read', '');
  });

  test.each(['until', 'invariant'] as const)('%s needs a node', (check) =>
    expectProblem(
      allDown((cluster) => cluster[check]('ready', ({ servers }) => servers.every(Boolean))),
      'no node for ready',
      '',
    ),
  );

  test('a condition may count the nodes', () =>
    simulate(allDown((cluster) => cluster.until('all down', ({ servers }) => servers.length === 0))));
});

test("a condition that empties its list of nodes doesn't change the next check's", async () => {
  const counts = new Set<number>();
  const script = (cluster: Cluster): Promise<void> => {
    cluster.invariant('emptied', ({ servers }) => Boolean(counts.add(Object(servers).splice(0).length)));
    cluster.invariant('whole', ({ servers }) => servers.length === 3);
    return cluster.sleep(100);
  };
  await simulate({ ...calling(ignore), script });
  expect([...counts]).toEqual([3]);
});

test('a mistyped name in intended is shown beside the right one', async () => {
  const simulation = { ...calling(() => Object(1).a.b), intended: ['TypeError in veto'] };
  const { message } = await failureOf(simulate(simulation));
  expect(message).toContain("the exact name 'TypeError in vote', but it has only 'TypeError in veto'.");
});

test("a value that can't be stored fails the run, even if the node catches the error", async () => {
  const simulation = calling(ignore, async (host) => host.disk.write({ votes: new Set() }));
  await expectProblem(simulation, 'NotPlainData in disk.write', 'n1');
});

test('a node sees its disk usage grow', () =>
  simulate({
    ...QUICK,
    async server({ disk }) {
      await disk.write({ vote: 'n1' });
      expect(disk.usedBytes).toBeGreaterThan(0);
    },
  }));

test('with random faults, a last until without an await fails unless its condition comes true', async () => {
  const waiting = (holds: boolean): Simulation => ({
    ...calling(ignore),
    faults: true,
    script: async (cluster) => void cluster.until('a leader', () => holds),
  });
  await expectProblem(waiting(false), 'no await for a leader', 'never happened');
  await simulate(waiting(true));
});

test('the advice on the real network is not mixed with faults and errors', async () => {
  const { message } = await failureOf(simulate(calling(() => fetch('data:,'))));
  expect(message).toMatch(/^Seed 1 failed: On n2, fetch\(\) isn't simulated. Use [^:]*\n/);
});

test('an unhandled rejection fails the run if process is a copy, as in Jest', async () => {
  const real = process;
  const listeners = real.listeners('unhandledRejection');
  // If an earlier file has loaded Nx, `emit` sends every event to the global `process`. The copy would then get
  // vitest's messages, and the worker would wait for them forever.
  const emit = vi.spyOn(real as EventEmitter, 'emit').mockImplementation(EventEmitter.prototype.emit);
  onTestFinished(() => emit.mockRestore());
  vi.stubGlobal('process', Object.create(real, Object.getOwnPropertyDescriptors(new EventEmitter())));
  onTestFinished(() => void vi.unstubAllGlobals());
  const { message } = await failureOf(simulate(calling(() => void Promise.reject(new Error('lost')))));
  expect(message).toContain('n2 crashed (unhandled promise rejection): Error: lost');
  expect(real.listeners('unhandledRejection')).toEqual(listeners);
});

test('plain data from another realm is plain data, and its classes are not', async () => {
  const ours = { list: [{ bytes: new Uint8Array(2) }] };
  const theirs: unknown = runInNewContext('({ list: [{ bytes: new Uint8Array(2) }] })');
  expect([encode(theirs), sizeOf(theirs)]).toEqual([encode(ours), sizeOf(ours)]);
  await simulate(
    calling(
      () => theirs,
      (host) => peer(host).vote(theirs),
    ),
  );
  for (const code of ['new Map()', 'new (class A {})()', 'new Int8Array(1)', 'Object.create({ a: 1 })']) {
    const value: unknown = runInNewContext(`({ inner: ${code} })`);
    await expect(simulate(calling(ignore, (host) => peer(host).vote(value)))).rejects.toThrow(
      'argument.inner is',
    );
  }
});
