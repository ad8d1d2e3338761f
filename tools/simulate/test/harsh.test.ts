import type { Host } from '@lockstep/api';
import { describe, expect, test } from 'vitest';
import { simulate, type Cluster, type Faults, type SimulationOptions } from '../src/index.ts';
import { EPISODE_MS } from '../src/harsh/plan.ts';
import { run, type SimulationSpec } from '../src/run.ts';
import { shrinkRun } from '../src/shrink.ts';
import { failureOf, isolateTests } from './failure-of.ts';
import { quorumRegister, REGISTER_BUGS } from './quorum-register.ts';

isolateTests();

const shared = () => ({
  onEscape() {},
  findings: { warnings: new Map(), unused: new Set<string>(), bindsClocks: false },
});

describe('a register on quorums', () => {
  test('passes when it is correct, and most operations return during the faults', async () => {
    const { operations, operationsDuringFaults } = await simulate({ ...quorumRegister(), seeds: 4 });
    expect(operationsDuringFaults).toBeGreaterThan(operations / 2);
    expect(operationsDuringFaults).toBeLessThan(operations);
  });

  test.for(REGISTER_BUGS)('fails if %s', { tags: 'full' }, async (bug) => {
    const failure = await failureOf(simulate({ ...quorumRegister(bug), shrink: false }));
    expect(failure.property).toBe('linearizability');
  });

  test('a failure in a late episode shrinks to one episode', { tags: 'full' }, async () => {
    const spec: SimulationSpec = {
      ...(quorumRegister(REGISTER_BUGS[0]) as SimulationOptions),
      ...shared(),
    };
    let late = await run(spec, { seed: '1' });
    for (let seed = 2; late.verdict.status === 'pass' || late.simulatedMs < 2 * EPISODE_MS; seed++)
      late = await run(spec, { seed: String(seed) });
    const shrunk = await shrinkRun(spec, late, late.verdict);
    expect(shrunk?.run.plan).toHaveLength(1);
    expect(shrunk?.result.simulatedMs).toBeLessThan(2 * EPISODE_MS);
  });
});

describe('each kind of fault can be turned off', () => {
  const SIGNS = {
    crashes: /^crash /m,
    partitions: /^fault cut /m,
    loss: /are lost/,
    delays: /ms late|held back/,
    duplicates: /arrive again|^log twice/m,
    slowDisks: /^fault .*writes take/m,
    pauses: /^fault pause/m,
    clockJumps: /^fault .*clock/m,
  };
  const kinds = Object.keys(SIGNS);

  function server(host: Host, servers: readonly string[]): void {
    const seen = new Set<number>();
    const service = { ping: (id: number) => void (seen.has(id) ? host.log.info('twice') : seen.add(id)) };
    const gossip = (): void => {
      for (const id of servers) void host.peer<typeof service>(id).ping(host.random.uniform());
      host.clock.after(1000, gossip);
    };
    host.serve(service);
    gossip();
  }

  async function kindsIn(given: Faults, script = (cluster: Cluster) => cluster.healed()): Promise<string[]> {
    const faults = { harsh: true, forMs: 60_000, ...given };
    const { trace = [], verdict } = await run(
      { server, faults, script, ...shared() },
      { seed: '1', record: true },
    );
    expect(verdict).toEqual({ status: 'pass' });
    expect(trace.findLast(({ kind }) => kind === 'fault')?.atUs ?? 0).toBeLessThanOrEqual(60_001_000);
    const text = trace.map((event) => `${event.kind} ${event.text}`).join('\n');
    return Object.entries(SIGNS).flatMap(([kind, sign]) => (sign.test(text) ? [kind] : []));
  }

  test.each(kinds)('%s alone', async (kind) => {
    expect(await kindsIn(Object.fromEntries(kinds.map((one) => [one, one === kind])))).toEqual([kind]);
  });

  test('clocks jump only on request', async () => {
    expect(await kindsIn({})).toEqual(kinds.filter((kind) => kind !== 'clockJumps'));
  });

  test('maxDown holds', async () => {
    const script = async (cluster: Cluster): Promise<void> => {
      cluster.invariant('two are up', ({ servers }) => servers.length >= 2);
      await cluster.healed();
    };
    expect(await kindsIn({ maxDown: 1 }, script)).toContain('crashes');
  });
});

describe('after the faults', () => {
  /** A restarted server refuses for this long. */
  const store = (
    refusesMs: number,
    work: (cluster: Cluster, get: () => Promise<unknown>) => Promise<void>,
  ): SimulationOptions => ({
    faults: 'harsh',
    seeds: 2,
    shrink: false,
    async server(host) {
      const readyAtMs = (await host.disk.read('used')) ? host.clock.now() + refusesMs : 0;
      await host.disk.write({ used: true });
      return { get: async () => (host.clock.now() >= readyAtMs ? 1 : Promise.reject(new Error('busy'))) };
    },
    async script(cluster) {
      void cluster.healed().then(() => (cluster.crash('n1'), cluster.restart('n1')));
      await work(cluster, () =>
        cluster
          .sleep(500)
          .then(() => Object(cluster.server('n1')).get())
          .catch(() => 0),
      );
    },
  });

  test('a workload goes on until the system answers', () =>
    simulate(
      store(20_000, async (cluster, get) => {
        await cluster.repeat(6000, get);
        expect(await get()).toBe(1);
      }),
    ));

  test.each<[string, Parameters<typeof store>[1]]>([
    ['repeat', (cluster, get) => cluster.repeat(6000, get)],
    [
      'its own loop',
      async (cluster, get) => {
        while (cluster.now < 7000) await get();
      },
    ],
  ])('a system that never answers again fails a script with %s, unless that is intended', async (_, work) => {
    const { property, message } = await failureOf(simulate(store(Infinity, work)));
    expect(property).toBe('no recovery of get');
    expect(message).toMatch(/on n1[^]*harsh\.test\.ts:\d+/);
    await simulate({ ...store(Infinity, work), intended: [property] });
  });
});

test('without a workload, the faults heal within five seconds', () =>
  simulate({
    ...quorumRegister(),
    seeds: 20,
    async script(cluster) {
      await cluster.record({ op: 'get', key: 'x' }, async () => '');
      await cluster.healed();
      expect(cluster.now).toBeLessThan(5010);
    },
  }));
