import type { Host } from '@lockstep/api';
import { formats, kv, lease, queue, store, transactions, type Model } from '@lockstep/linearizability';
import assert from 'node:assert';
import { generateKeyPairSync } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import { Interrupted, simulate, type Cluster, type Simulation } from '../src/index.ts';
import { failureOf, isolateTests } from './failure-of.ts';
import { twoPhaseCommit } from './two-phase-commit.ts';

isolateTests();

function server(host: Host) {
  const items: string[][] = [];
  host.serve({ ping: () => 'pong' });
  return {
    add: (item: string[]) => (items.push(item), items),
    wait: (ms: number) => host.clock.sleep(ms),
    ping: (id: string) =>
      host
        .peer<{ ping(): string }>(id)
        .ping(undefined, { timeoutMs: 50 })
        .catch(() => 'lost'),
    refuse: () => Promise.reject(new RangeError('refused')),
    now: () => host.clock.now(),
  };
}

type Toy = Simulation<ReturnType<typeof server>>;
const idle = { server, seeds: 2, shrink: false, script: (cluster: Cluster) => cluster.sleep(10) };
const scripted = (script: Toy['script'], options: Partial<Toy> = {}) =>
  simulate({ ...idle, script, ...options });

describe('a two-phase commit', () => {
  test('passes when it is correct, and the result says what was covered', async () => {
    expect(await simulate(twoPhaseCommit())).toMatchObject({ seeds: 100, operations: 0 });
  });

  test('fails with a shrunk run and a page, and its seed repeats the report', { tags: 'ci' }, async () => {
    const failure = await failureOf(simulate({ ...twoPhaseCommit(true), seeds: 2000, name: '../<commit>' }));
    expect(failure.property).toBe('atomicity');
    expect(failure.message).toMatch(/n1: 'abort'[^]*n\d: 'commit'[^]*crash/);
    const [, before, after] = /from (\d+) events to (\d+)/.exec(failure.message) ?? [];
    expect(Number(after)).toBeLessThan(Number(before));
    expect(failure.page).toContain(join(process.cwd(), '.lockstep/simulations'));
    expect(readFileSync(failure.page ?? '', 'utf8')).toContain(`, seed ${failure.seed}</title>`);
    vi.stubEnv('LOCKSTEP_SEED', /LOCKSTEP_SEED=(\w+)/.exec(failure.message)?.[1]);
    const again = await failureOf(simulate({ ...twoPhaseCommit(true), seeds: 1, name: '../<commit>' }));
    expect(again.message).toBe(failure.message);
  });
});

describe('the script', () => {
  test("exchanges copies with a node, and gets its methods' errors", () =>
    scripted(async (cluster) => {
      const item = ['a'];
      (await cluster.server('n1').add(item)).push(['b']);
      item.push('c');
      expect(await cluster.server('n1').add([])).toEqual([['a'], []]);
      await expect(cluster.server('n1').refuse()).rejects.toThrow(RangeError);
    }));

  test('is interrupted by a crash, and can call the node right after its restart', () =>
    scripted(async (cluster) => {
      const n1 = cluster.server('n1');
      await n1.add(['forgotten']);
      const waiting = n1.wait(100);
      await cluster.sleep(10);
      cluster.crash('n1');
      await expect(waiting).rejects.toThrow(Interrupted);
      await expect(n1.now()).rejects.toThrow(Interrupted);
      cluster.restart('n1');
      expect(await n1.add([])).toEqual([[]]);
    }));

  test('drops messages, crashes senders, pauses nodes and bends clocks', () =>
    scripted(async (cluster) => {
      const n1 = cluster.server('n1');
      void cluster.drop({ reply: 'ping' });
      expect([await n1.ping('n2'), await n1.ping('n2')]).toEqual(['lost', 'pong']);
      cluster.pause('n2');
      expect(await n1.ping('n2')).toBe('lost');
      cluster.bendClock('n1', { skewMs: 5000 });
      expect((await n1.now()) - cluster.now).toBeCloseTo(5000, 0);
      void cluster.crashSender({ request: 'ping' });
      await expect(n1.ping('n3')).rejects.toThrow(Interrupted);
    }));

  test.each<[string, Toy['script'], RegExp]>([
    [
      'an assertion fails',
      async (c) => expect(await c.server('n1').ping('n2')).toBe('x'),
      /'pong'[^]*simulate\.test\.ts:\d+/,
    ],
    ["one of Node's assertions fails", async (c) => assert(c.now < 0), /AssertionError/],
    ['it does nothing', async () => undefined, /neither called a node/],
    ["it doesn't await its last call", async (c) => void c.server('n1').now(), /`await` missing/],
    ['a call never returns', (c) => c.server('n1').wait(1e9), /n1: wait\(1000000000\) hasn't returned/],
    ['a condition never holds', (c) => c.until('rain', () => false), /waited 10000 ms for "rain"/],
    [
      'its own invariant breaks',
      async (c) => (c.invariant('early', () => c.now < 20), c.server('n1').wait(50)),
      /"early" doesn't hold/,
    ],
    [
      'an invariant is async',
      async (c) => c.invariant('late', (async () => false) as never),
      /not a promise/,
    ],
    [
      'an invariant calls a node through the cluster',
      (c) => (c.invariant('ticks', () => Boolean(c.server('n1').now())), c.sleep(0.01)),
      /can't call n1 through cluster/,
    ],
    [
      'a condition reads a node that is down',
      (c) => (c.crash('n3'), c.until('ticks', ({ servers }) => Object(servers[2]).now() > 0)),
      /TypeError.*\s.*down or starting: n3/,
    ],
    ['it passes a list as a node', async (c) => c.partition(['n1'] as never), /no node \["n1"\]/],
    ['it names no server', (c) => c.server('n4').now(), /no server 'n4'.\sUse n1, n2, n3/],
    [
      'it ignores that a method is missing',
      (c) => Reflect.get(c.server('n1'), 'fly')().catch(() => 0),
      /no method fly/,
    ],
    [
      'it records without a model',
      (c) => c.record(1, async () => 1).catch(() => c.sleep(1)),
      /needs the option model/,
    ],
  ])('fails if %s', async (_, script, message) => {
    expect((await failureOf(scripted(script))).message).toMatch(message);
  });

  test('keeps its own faults when the run is shrunk', async () => {
    const script: Toy['script'] = async (cluster) => {
      cluster.crash('n3');
      await cluster.server('n1').wait(100);
    };
    const invariants: Toy['invariants'] = { early: (nodes) => (nodes.server('n1')?.now() ?? 0) < 50 };
    expect((await failureOf(scripted(script, { invariants, shrink: true }))).message).toMatch(
      /\n\nn3: down|returned\nn3: down/,
    );
  });

  test('is reported with the states, clocks and open calls at the moment of the failure', async () => {
    const running = simulate({
      ...idle,
      server(host) {
        const bootMs = host.clock.now();
        return { ...server(host), inspect: () => Math.round((host.clock.now() - bootMs) / 1000) };
      },
      async script(cluster) {
        cluster.bendClock('n2', { rate: 0.5 });
        cluster.bendClock('n2', { skewMs: 1000 });
        cluster.invariant('early', () => cluster.now < 8000);
        await cluster.server('n1').wait(8000);
      },
    });
    expect((await failureOf(running)).message).toContain(
      '\n\nn1: 8\nn2: 5\nn2: its clock is bent by { skewMs: 1000, rate: 0.5 }\nn3: 8\n\n',
    );
  });

  test("is reported even if the page can't be written", async () => {
    writeFileSync('.lockstep', '');
    expect(await failureOf(scripted(async () => assert.fail('oh')))).toMatchObject({
      property: 'check',
      page: undefined,
      cause: { message: 'oh' },
    });
  });
});

test.each<[string, (host: Host) => unknown, RegExp]>([
  [
    'leaves a rejection unhandled',
    (host) => void host.clock.sleep(5).then(() => assert.fail('oh')),
    /unhandled.*oh/,
  ],
  ['never finishes starting', (host) => host.clock.sleep(1e9), /starts n1, n2, n3 didn't return/],
])('a run fails if a node %s', async (_, start, message) => {
  expect((await failureOf(simulate({ ...idle, server: start }))).message).toMatch(message);
});

test("nodes' clocks disagree, and start over after a crash, as those of real processes do", () =>
  scripted(async (cluster) => {
    await cluster.sleep(1000);
    const before = await cluster.server('n1').now();
    expect(Math.abs((await cluster.server('n2').now()) - before)).toBeGreaterThan(60_000);
    cluster.crash('n1');
    cluster.restart('n1');
    expect(await cluster.server('n1').now()).toBeLessThan(before);
  }));

describe('random faults', () => {
  test.each(['crashes', 'partitions', 'loss', 'none'])(
    'of the kind %s stay within their limits, and heal',
    async (kind) => {
      const seen = new Set<string>();
      const faults = {
        forMs: 500,
        maxDown: 1,
        crashes: kind === 'crashes',
        partitions: kind === 'partitions',
        loss: kind === 'loss',
      };
      const script: Toy['script'] = async (cluster) => {
        const pings = () =>
          Promise.all(
            cluster.servers.map((id) =>
              cluster
                .server('n1')
                .ping(id)
                .catch(() => 'down'),
            ),
          );
        await cluster.repeat(501, async () => {
          expect(cluster.servers.filter((id) => !cluster.isUp(id)).length).toBeLessThan(2);
          for (const reply of await pings()) seen.add(reply);
        });
        expect(await pings()).toEqual(['pong', 'pong', 'pong']);
      };
      await scripted(script, { faults, seeds: 15 });
      expect([seen.has('lost'), seen.has('down')]).toEqual([kind !== 'none', kind === 'crashes']);
    },
  );
});

describe('recorded operations', () => {
  const model: Model<number, 'take', number> = {
    name: 'tickets',
    initial: 0,
    step: (last, _, output) => (output === undefined || output === last + 1 ? last + 1 : undefined),
  };
  const taking = (...tickets: (number | 'throws')[]) =>
    simulate({
      ...idle,
      server: () => ({
        take: async (ticket: number | 'throws') =>
          ticket === 'throws' ? Promise.reject(new Error('busy')) : ticket,
      }),
      model,
      async script(cluster) {
        await cluster.sleep(1);
        for (const ticket of tickets)
          await cluster.record('take', () => cluster.server('n1').take(ticket)).catch(() => cluster.sleep(1));
      },
    });

  test('may or may not take effect if they throw', async () => {
    expect(await taking(1, 'throws', 3, 'throws', 4)).toMatchObject({ operations: 6 });
  });

  test('end the run at the first impossible result', async () => {
    const { property, message } = await failureOf(taking(1, 2, 77, 88));
    expect([property, message.includes('= 77'), message.includes('take(88)')]).toEqual([
      'linearizability',
      true,
      false,
    ]);
  });

  const recording = (given: object, input: object, output?: unknown) =>
    scripted((c) => c.record({ key: 'x', ...input }, () => c.sleep(1).then(() => output)).catch(() => 0), {
      model: given as never,
    });

  test.each([
    [{ op: 'get' }, undefined, '', kv],
    [{ op: 'dequeue' }, undefined, 'empty', queue],
    [{ op: 'acquire' }, 7, { token: 1 }, lease],
    [{ op: 'acquire' }, null, { token: 1 }, lease],
    [{ op: 'release', token: 1 }, 'ok', false, lease],
  ])('such as %o must not return %o instead of %o', async (input, wrong, right, given) => {
    await expect(recording(given, input, wrong)).rejects.toThrow('but the model expects');
    expect(await recording(given, input, right)).toMatchObject({ operations: 2 });
  });

  test('must be inputs of the built-in model', async () => {
    for (const given of [store, transactions, ...Object.values(formats).map((format) => format.model)])
      await expect(recording(given, { op: 'fly' })).rejects.toThrow(`${given.name} has no input`);
    await expect(recording(kv, { op: 'get', key: 1 }, '')).rejects.toThrow('a string as key');
  });

  test('must exist', async () => {
    await expect(taking('throws')).rejects.toThrow('The model checked nothing');
  });
});

describe('the real machine', () => {
  test.each<[string, () => unknown]>([
    ['crypto.generateKeyPairSync', () => generateKeyPairSync('ed25519')],
    ['fs.readFileSync', () => readFileSync('none')],
    ['fs.readFile', () => readFile('none')],
    ['fetch', () => fetch('data:,')],
    ['net.createServer', () => createServer()],
  ])('is refused through %s, even if the node catches the error', async (name, use) => {
    const start = (host: Host) =>
      host.clock
        .sleep(1)
        .then(use)
        .catch(() => 0);
    await expect(simulate({ ...idle, server: start })).rejects.toThrow(
      `Seed 1 failed: On n2, ${name}() isn't simulated. Use host.`,
    );
  });

  test('stays available to other code, during concurrent simulations and after them', async () => {
    const before = [Date, Date.now, setTimeout, readFileSync];
    const running = [5, 20].map((seeds) => simulate({ ...idle, server: () => new Date(0), seeds }));
    await delay(1, Date.now());
    await Promise.all(running);
    expect([Date, Date.now, setTimeout, readFileSync]).toEqual(before);
  });

  test('state that outlives a run is reported', async () => {
    let boots = 0;
    await expect(
      simulate({ ...idle, server: (host) => host.disk.write({ boots: boots++ }) }),
    ).rejects.toThrow('two different runs');
  });
});

test.each([
  [{ invariant: {} }, 'no option invariant.'],
  [{ faults: { crash: false } }, 'no option faults.crash.'],
  [{ faults: { pauses: false } }, 'faults.pauses needs faults.harsh'],
  [{ faults: { harsh: true, forMs: 200_000 } }, 'forMs must be less than timeLimitMs'],
  [{ seeds: 0 }, 'seeds must be a positive integer, not 0'],
  [{ invariants: () => false }, 'must be an object of functions'],
  [{ clients: 2 }, 'needs the function client'],
  [{ script: undefined }, 'server and script'],
])('the options %o are rejected', async (options, message) => {
  await expect(simulate({ ...idle, ...options } as never)).rejects.toThrow(message);
});
