import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { circumstancesOf } from '../../src/failure/circumstances.ts';
import { promptDisk } from '../../src/faults/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import { drawShortRounds, playShortRounds, ROUND_FAULTS } from '../../src/services/index.ts';
import type { RoundFaultKind, ShortRound } from '../../src/services/index.ts';
import { shrink } from '../../src/shrink/index.ts';
import type { RunOptions } from '../../src/suite/run.ts';
import { toyRun } from '../world/toy.ts';

interface Setup {
  servers?: number;
  allowed?: readonly RoundFaultKind[];
  waitsForDisk?: boolean;
  isSilent?: boolean;
}

/** Each server keeps sending a counter to the others. A server that restarts without one that it confirmed throws. */
async function gossip(setup: Setup, options: Partial<RunOptions> = {}) {
  const { servers = 3, allowed = ROUND_FAULTS, waitsForDisk = true, isSilent = false } = setup;
  const confirmed = new Map<string, number>();
  const seen = { links: [] as string[], during: [] as string[], productive: -1, clockAheadMs: 0 };
  let [replies, now] = [0, () => 0];
  const run = toyRun(
    async (host, all) => {
      let count = (await host.disk.read<number>('count')) ?? 0;
      if (count < (confirmed.get(host.id) ?? 0)) throw new Error('forgot');
      const service = {
        async add(from: string) {
          seen.links.push(`${from}>${host.id}`);
          seen.clockAheadMs = Math.max(seen.clockAheadMs, host.clock.now() - now());
          const own = ++count;
          const written = host.disk.write({ count });
          if (waitsForDisk) await written;
          confirmed.set(host.id, own);
        },
      };
      host.serve(service);
      const send = () => {
        for (const peer of all.filter((id) => id !== host.id))
          host
            .peer<typeof service>(peer)
            .add(host.id)
            .then(
              () => replies++,
              () => undefined,
            );
        host.clock.after(200, send);
      };
      if (!isSilent) host.clock.after(50, send);
      return {};
    },
    async (world, plan) => {
      now = () => world.now;
      await world.sleep(1);
      const { shortRounds } = plan as { shortRounds: ShortRound[] };
      const system = { servers: world.servers, disk: promptDisk(), progress: () => replies };
      seen.productive = await playShortRounds(world, shortRounds, system);
      seen.during = [...seen.links];
      await world.sleep(10);
      seen.links = [];
      await world.sleep(200);
    },
    {
      servers,
      options,
      timeLimitMs: 600_000,
      plan: (draw) => ({ shortRounds: drawShortRounds(draw, 70, allowed) }),
    },
  );
  const result = await runSimulation(run);
  return { ...seen, result };
}

function round(fields: Partial<ShortRound>): ShortRound {
  const idle = { pick: 0, faults: [], requests: 0, requestsAfterMs: [], arrivals: 1000, withinMs: 400 };
  return { ...idle, majority: 'same', awaits: 'nothing', ...fields };
}

const linksIn = async (...shortRounds: ShortRound[]) => (await gossip({}, { plan: { shortRounds } })).during;

test('only a bare majority exchanges messages, unless a server bridges the partition', async () => {
  expect(new Set(await linksIn(round({})))).toEqual(new Set(['n1>n2', 'n2>n1']));
  expect(new Set(await linksIn(round({ majority: 'without last' })))).toEqual(new Set(['n2>n3', 'n3>n2']));
  expect(new Set(await linksIn(round({ faults: [{ kind: 'bridge', role: 'kept' }] }))).size).toBe(4);
});

test('a round ends right after its last arrival', async () => {
  expect(await linksIn(round({ arrivals: 1 }))).toHaveLength(1);
});

test('a duplicate arrives in a later round, once its link is up', async () => {
  const later = [
    round({ majority: 'without last' }),
    round({ faults: [{ kind: 'bridge', role: 'majority' }] }),
  ];
  const first = round({ faults: [{ kind: 'duplicate', role: 'majority', rounds: 1 }] });
  expect(await linksIn(first, ...later)).toHaveLength((await linksIn(round({}), ...later)).length + 1);
});

test('any cluster gets only the allowed faults, and is whole again afterward', () =>
  fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 5 }),
      fc.subarray([...ROUND_FAULTS]),
      fc.nat(),
      async (servers, allowed, seed) => {
        const { result, links, clockAheadMs } = await gossip({ servers, allowed }, { seed: String(seed) });
        expect(result.verdict).toEqual({ status: 'pass' });
        expect(new Set(links).size).toBe(servers * (servers - 1));
        if (servers < 3) return;
        expect('crashes' in result.faults).toBe(allowed.includes('crash'));
        expect('pauses' in result.faults).toBe(allowed.includes('pause'));
        expect(clockAheadMs > 1).toBe(allowed.includes('timeout'));
      },
    ),
    { numRuns: 12 },
  ));

test('a system that does nothing has no productive round', async () => {
  expect((await gossip({ isSilent: true })).productive).toBe(0);
  expect((await gossip({})).productive).toBeGreaterThan(20);
});

test('a failure shrinks to the rounds that it needs, and its report lists them in order', async () => {
  const run = async (options: Partial<RunOptions>) => (await gossip({ waitsForDisk: false }, options)).result;
  const shrunk = await shrink({
    start: { seed: '1', plan: null, overrides: {} },
    violation: { kind: 'crash', property: 'no crash' },
    maxRuns: 1000,
    batch: 1,
    run: async ([candidate]) => [await run({ ...candidate, recordChoices: true })],
  });
  expect(circumstancesOf(await run({ ...shrunk?.run, record: true })).map(({ message }) => message)).toEqual([
    expect.stringMatching(/^Round 1, at .* ms: the majority is n\d, n\d/),
    expect.stringMatching(/^Round 2, .*crash and restart n\d/),
  ]);
});
