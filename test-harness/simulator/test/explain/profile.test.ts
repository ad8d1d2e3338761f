import type { Host } from '@lockstep/api';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { describeFailure, failureVerdictSchema, type FailureReport } from '../../src/failure/index.ts';
import { compose, labrpc, uniformDelay } from '../../src/faults/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import type { ScriptWorld } from '../../src/suite/index.ts';
import { toyRun, type ToyNode, type ToyProgram } from '../world/toy.ts';

type World = ScriptWorld<ToyNode>;

interface Peer {
  ping(value: unknown): void;
  tell(value: unknown): void;
  ask(id: number): boolean;
}

const server: ToyProgram = (host) => {
  host.serve({ ping: () => undefined, tell: () => undefined, ask: () => host.id === 'n3' });
  return { host };
};

/** Runs something on a node, and lets its messages and writes finish. */
async function on(world: World, node: string, act: (host: Host) => unknown, waitMs = 100): Promise<void> {
  await world.invoke(node, 'act', ({ host }) => void act(host as Host));
  await world.sleep(waitMs);
}

async function reportOn(script: (world: World) => Promise<void>): Promise<FailureReport> {
  const { verdict } = await runSimulation(
    toyRun(server, script, { options: { record: true, inspect: true } }),
  );
  return describeFailure({ verdict: failureVerdictSchema.parse(JSON.parse(JSON.stringify(verdict))) });
}

/** Reports on what n1 sends, with a limit of 5. */
function costOf(of: 'calls' | 'bytes', act: (host: Host) => unknown): Promise<FailureReport> {
  return reportOn(async (world) => {
    await on(world, 'n1', act);
    world.bound(of, world.counters()[of], { atMost: 5, of });
  });
}

const cellsOf = ({ profile }: FailureReport): string[] =>
  profile?.rows.map(({ cells }) => cells.join(' ')) ?? [];
const remarkOf = ({ rows }: FailureReport): string | undefined => rows[0]?.text.replace(/\d+\.\d ms/g, 'T');

const ping = (times: number) => (host: Host) => {
  for (let i = 0; i < times; i++) void host.peer<Peer>('n2').ping('x');
};

describe('the profile of too many calls', () => {
  it('covers its own measurement, even if the test read the counters in between', async () => {
    const report = await reportOn(async (world) => {
      await on(world, 'n3', ping(50));
      const before = world.counters().calls;
      await on(world, 'n1', ping(7));
      world.counters();
      await on(world, 'n3', (host) => host.peer<Peer>('n2').tell({}));
      world.bound('calls', world.counters().calls - before, { atMost: 5, of: 'calls' });
    });
    expect(report.summary).toBe('The test measured 8; the limit is 5.');
    expect(report.profile?.heads).toEqual(['call', 'count', 'of limit', 'repeats']);
    expect(cellsOf(report)).toEqual(['ping 7 140% 6', 'tell 1 20% 0']);
  });

  it('adds up to what the test measured, in a series that never falls', async () => {
    const property = fc.property(fc.array(fc.nat(300), { minLength: 1, maxLength: 9 }), async (sizes) => {
      const { summary, profile } = await costOf('bytes', async (host) => {
        for (const size of sizes)
          await host.peer<Peer>('n2')[size % 2 ? 'ping' : 'tell']('x'.repeat(size + 9));
      });
      const series = profile?.rows.map((row) => row.series) ?? [];
      expect(summary).toContain(`measured ${series.reduce((sum, one) => sum + (one.at(-1) ?? 0), 0)};`);
      expect(series.map((one) => one.toSorted((a, b) => a - b))).toEqual(series);
      expect(profile?.limit).toBe(5);
    });
    await fc.assert(property, { seed: 1, numRuns: 15 });
  });

  it('marks a share as approximate if the test measured an average', async () => {
    const report = await reportOn(async (world) => {
      world.counters();
      await on(world, 'n1', ping(20));
      world.bound('calls per second', world.counters().calls / 2, { atMost: 5, of: 'calls' });
    });
    expect(cellsOf(report)).toEqual(['ping 20 ~200% 19']);
  });

  it('says what the test caused, what was lost, and what is still in flight', async () => {
    const { profile } = await reportOn(async (world) => {
      world.network.disconnect('n3');
      await on(world, 'n1', (host) =>
        host
          .peer<Peer>('n3')
          .tell(1, { timeoutMs: 10 })
          .catch(() => undefined),
      );
      await on(world, 'n1', (host) => host.clock.after(99.99, () => ping(6)(host)));
      world.bound('calls', world.counters().calls, { atMost: 5, of: 'calls' });
    });
    expect(profile?.rows.map(({ note }) => note)).toEqual([
      '6 still in flight',
      "1 for the test's own requests; 1 lost",
    ]);
  });

  it('gives the pace of the retries to a server that is down, and not their content', async () => {
    const report = await reportOn(async (world) => {
      world.network.disconnect('n3');
      await on(world, 'n1', async (host) => {
        const peer = host.peer<Peer>('n3');
        for (let i = 0; i < 8; i++) await peer.tell([{ id: 1 }, { id: 2 }], { timeoutMs: 5 }).catch(() => {});
      });
      world.bound('calls', world.counters().calls, { atMost: 5, of: 'calls' });
    });
    expect(remarkOf(report)).toBe(
      'n1 made 8 tell calls to n3 in T, typically T apart, and 7 of those calls were repeats.',
    );
  });

  it('counts the refusals, and says that each call followed a reply', async () => {
    const report = await costOf('calls', async (host) => {
      for (let id = 0; id < 4; id++) for (const node of ['n2', 'n3']) await host.peer<Peer>(node).ask(id);
    });
    expect(report.profile?.rows[0]?.note).toContain('4 got false; 4 got true');
    expect(remarkOf(report)).toBe('n1 made 4 ask calls to n2 in T, typically T apart, right after a reply.');
  });
});

describe('the profile of too many bytes', () => {
  it('singles out the stored key that is sent again and again, and not the larger comparison', async () => {
    const report = await costOf('bytes', async (host) => {
      await host.disk.write({ 'k/cart': 1 });
      for (let i = 0; i < 9; i++) {
        await host.peer<Peer>('n2').ping({ members: ['n1', 'n2'], digests: Array(60).fill(7) });
        await host.peer<Peer>('n2').tell({ key: 'cart', removed: true });
      }
    });
    expect(cellsOf(report)[0]).toMatch(/^ping/);
    expect(remarkOf(report)).toBe(
      'tell was called 9 times with the same request; most were sent again after the receiver had replied.',
    );
  });

  it('recognizes the same entries in different batches', async () => {
    const report = await costOf('bytes', (host) => {
      for (let length = 1; length <= 8; length++)
        void host.peer<Peer>('n2').tell({ entries: Array.from({ length }, (_, index) => ({ index })) });
    });
    expect(remarkOf(report)).toMatch(
      /^tell carried 36 items in .entries, but only 8 different ones; .* still waiting/,
    );
  });

  it.each([
    [
      [1, 1, 900, 1],
      /^A single tell call from n1 to n2 carried \d+ bytes, mostly in .backlog, a list of length 900/,
    ],
    [
      [10, 20, 30, 40, 50, 60, 70, 80, 90],
      /^The tell calls grew from \d+ to \d+ bytes each, mostly in .backlog/,
    ],
    [[50, 51, 50, 51, 50], /^A typical tell call carried \d+ bytes, mostly in .backlog/],
  ])('describes calls with backlogs of %j', async (lengths, remark) => {
    const report = await costOf('bytes', async (host) => {
      for (const length of lengths) await host.peer<Peer>('n2').tell({ backlog: Array(length).fill(1) });
    });
    expect(remarkOf(report)).toMatch(remark);
  });
});

it.each([
  [3_000, /^3 tell calls of up to \d+ bytes arrived, but timed out after T/],
  [30, undefined],
])('a missed deadline gets a profile only if large calls time out (%d bytes)', async (size, remark) => {
  const report = await reportOn(async (world) => {
    world.network.use(compose(labrpc(), uniformDelay(20, 20)));
    await on(
      world,
      'n1',
      async (host) => {
        for (let i = 0; i < 3; i++)
          await host
            .peer<Peer>('n2')
            .tell('x'.repeat(size), { timeoutMs: 30 })
            .catch(() => undefined);
      },
      200,
    );
    world.fail({ kind: 'liveness', property: 'progress', message: '', lead: { kind: 'stall', sinceMs: 0 } });
  });
  expect(report.profile && remarkOf(report)).toEqual(remark && expect.stringMatching(remark));
});

describe('the profile of a disk', () => {
  const write = (world: World, node: string, batch: Record<string, unknown>): Promise<void> =>
    on(world, node, (host) => host.disk.write(batch));

  it.each([
    ['abcdefg', 'cart/* 7 140%', 'n2 wrote "cart/*" 7 times in T.'],
    ['aaaaaaa', 'cart/a 7 140% 6', '6 of the 7 writes of "cart/a" changed nothing on the disk.'],
  ])('lists the writes of %s on the measured server', async (keys, row, remark) => {
    const report = await reportOn(async (world) => {
      for (const node of world.servers) world.counters(node);
      await write(world, 'n1', { other: 1 });
      for (const key of keys) await write(world, 'n2', { [`cart/${key}`]: 1 });
      for (const node of world.servers)
        world.bound('writes', world.counters(node).diskWrites, { atMost: 5, of: 'writes' });
    });
    expect([...cellsOf(report), remarkOf(report)]).toEqual([row, remark]);
  });

  it('lists the keys of the disk that was measured, and the field that fills a key', async () => {
    const report = await reportOn(async (world) => {
      await write(world, 'n1', { huge: 'x'.repeat(9_000) });
      await write(world, 'n2', {
        state: { term: 1, results: Array(300).fill('done') },
        'log/1': 1,
        'log/2': 2,
      });
      world.bound('bytes', world.diskBytes('n2'), { atMost: 900, of: 'disk' });
    });
    expect(cellsOf(report)).toEqual(['state 1 1827 203%', 'log/# 2 18 2%']);
    expect(remarkOf(report)).toBe(
      `On n2's disk, "state" takes up 1827 bytes, mostly in .results, a list of length 300.`,
    );
  });

  it.each([1, 9])('quotes less than a line of each long key, in a write of %i', async (length) => {
    const { rows } = await reportOn(async (world) => {
      const keys = Array.from({ length }, (_, i) => `cart/${i}${'-'.repeat(300)}`);
      await write(world, 'n1', Object.fromEntries(keys.map((key) => [key, 1])));
      world.bound('bytes', world.diskBytes('n1'), { atMost: 5, of: 'disk' });
    });
    const texts = rows.map(({ text }) => text).join('\n');
    expect(texts).toMatch(/n1 wrote .*"cart\/0-+…"/);
    expect(texts).not.toMatch(/-{60}/);
  });

  it('names what grew, and not what is large, if the limit is on growth', async () => {
    const report = await reportOn(async (world) => {
      const values = 'x'.repeat(5_000);
      await write(world, 'n1', { huge: values + values, state: { values, results: [] } });
      const before = world.diskBytes('n1');
      await write(world, 'n1', { state: { values, results: Array(90).fill('done') } });
      world.bound('growth', world.diskBytes('n1') - before, { atMost: 5, of: 'disk' });
    });
    expect(remarkOf(report)).toMatch(
      /"state" grew from \d+ to \d+ bytes, mostly in .results, a list of length 90/,
    );
  });
});

it("a stored profile's odd values don't stop its report", () => {
  const phrase = {
    id: 'profile/table',
    values: { heads: 7, rows: [{ id: '', values: { cells: 'x' } }, 3], limit: 'y' },
  };
  const verdict = { kind: 'budget', property: 'calls', message: 'many', atMs: 1 } as const;
  const { profile } = describeFailure({ verdict: { ...verdict, explanation: { ...verdict, phrase } } });
  expect(profile).toMatchObject({ heads: [], rows: [{ cells: [], series: [] }], limit: 0 });
});
