import type { Host } from '@lockstep/api';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { factsOf, slowRequest } from '../../src/explain/index.ts';
import { describeFailure } from '../../src/failure/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import { asWork, type BootContext, type RunResult, type ScriptWorld } from '../../src/suite/index.ts';
import { CallStack, type BlockedGoroutine } from '../../src/trace/index.ts';
import { toyImplementation, toyRun, type ToyNode } from '../world/toy.ts';

interface Peer {
  ping(text: string): void;
  nap(ms: number): void;
  work(at: number): void;
}

interface Scene {
  /** Runs on n1. If it ends, the test calls it too slow. Otherwise the test times out after 5 s. */
  readonly act: (host: Host, context: BootContext, calls: CallStack) => Promise<unknown>;
  /** The handler of `work`. */
  readonly work?: (calls: CallStack, at: number) => unknown;
  readonly fault?: (world: ScriptWorld<ToyNode>) => void;
  /** How long the test waits before it starts its timeout. */
  readonly leadMs?: number;
  readonly slow?: { readonly measured: number; readonly limit?: number };
}

const PATIENT = { timeoutMs: 60_000 };

/** n1 waits for this handler on n2. */
function handling(work: NonNullable<Scene['work']>): Scene {
  return { act: (host) => host.peer<Peer>('n2').work(0, PATIENT), work };
}

function run(
  { act, work, fault, leadMs, slow = { measured: 0 } }: Scene,
  isRecorded = true,
): Promise<RunResult> {
  const calls = new CallStack({
    files: [{ path: 'a.ts', text: '' }],
    statements: [{ line: 10 }, { line: 20 }, { line: 30 }],
  });
  let isDone = false;
  const boot = (context: BootContext): ToyNode => {
    const { host, observe } = context;
    host.serve({
      ping: () => undefined,
      nap: (ms: number) => host.clock.sleep(ms),
      work: (at: number) => work?.(calls, at),
    });
    const start = async (): Promise<void> => {
      await act(host, context, calls);
      observe({ kind: 'done' });
      isDone = true;
    };
    return { start };
  };
  const script = async (world: ScriptWorld<ToyNode>): Promise<void> => {
    fault?.(world);
    await world.invoke('n1', 'start', ({ start }) => void (start as () => unknown)());
    if (leadMs !== undefined) await world.sleep(leadMs);
    const violation = { kind: 'liveness', property: 'progress', message: '' } as const;
    await world.until(() => isDone, { withinMs: 5_000, everyMs: 1_000, violation: () => violation });
    world.fail({ ...violation, kind: 'budget', lead: { kind: 'slow', ...slow } });
  };
  const explainers = [
    slowRequest((failed) =>
      factsOf(failed, 'seen').map((end, i, all) => ({ fromMs: all[i - 1]?.atMs ?? 1, end })),
    ),
  ];
  const print = (): never => {
    throw new Error('out of paper');
  };
  const options = {
    record: isRecorded,
    inspect: isRecorded,
    implementation: { ...toyImplementation(() => ({})), calls },
  };
  return runSimulation(
    toyRun(() => ({}), script, {
      lab: { boot, explainers },
      options,
      devices: () => ({ printer: { handlers: { print } } }),
    }),
  );
}

async function reportOn(scene: Scene): Promise<ReturnType<typeof describeFailure>> {
  const { verdict } = await run(scene);
  if (verdict.status === 'pass') throw new Error('The run passed.');
  return describeFailure({ verdict });
}

async function rowsOf(scene: Scene): Promise<string[]> {
  const { rows } = await reportOn(scene);
  return rows.map(({ text }) => text).filter((text) => /^(?:n\d|A goroutine|Since)/.test(text));
}

const forever = (): Promise<never> => new Promise(() => undefined);

describe('a slow request', () => {
  it("is the latest that fits the test's figure, even if an earlier one fits better", async () => {
    const rows = await rowsOf({
      slow: { measured: 251, limit: 250 },
      async act({ clock }, { observe }) {
        for (const ms of [10, 251, 247, 900, 10]) await clock.sleep(ms).then(() => observe({ kind: 'done' }));
      },
    });
    expect(rows).toEqual([expect.stringContaining('247 ms timer')]);
  });

  it('counts the time of requests and replies together', async () => {
    const { summary } = await reportOn({
      async act(host) {
        for (let i = 0; i < 20; i++) await host.peer<Peer>('n2').ping('');
      },
    });
    expect(summary).toMatch(/^Of the (\S+ ms) that one example took, \1 went to ping messages/);
  });

  it("doesn't blame a loop that polls, and lists the sleep beside it", async () => {
    const { summary, rows } = await reportOn({
      async act({ clock }, _, calls) {
        let isReady = false;
        const frame = calls.enter(0);
        void clock.sleep(300).then(() => (isReady = true));
        frame.exit();
        for (;;) {
          await clock.sleep(7);
          if (isReady) return;
        }
      },
    });
    expect(summary).not.toContain('timer');
    expect(rows.flatMap(({ text }) => /\d+ ms timer/.exec(text) ?? []).sort()).toEqual([
      '300 ms timer',
      '7 ms timer',
    ]);
  });

  it('lists the waits on its path, names the longest, and lists none beside the path', async () => {
    const ms = fc.integer({ min: 100, max: 900 });
    const property = fc.property(ms, ms, async (timeoutMs, napMs) => {
      const { summary, rows, profile } = await reportOn({
        act: async (host) => {
          void host.peer<Peer>('n3').nap(90);
          await host
            .peer<Peer>('n3')
            .nap(9_000, { timeoutMs })
            .catch(() => undefined);
          await host.peer<Peer>('n2').nap(napMs);
        },
      });
      expect(summary).toContain(`${Math.max(timeoutMs, napMs)}.0 ms went to`);
      const longest = timeoutMs > napMs ? `timed out after ${timeoutMs}.0 ms` : `a ${napMs} ms timer`;
      expect(rows.map(({ text }) => text).join()).toContain(longest);
      const waits = profile?.rows.map(({ cells: [what, , time] }) => `${what}: ${time}`);
      expect(waits?.slice(0, 2).sort()).toEqual([
        `a timer on n2: ${napMs}.0 ms`,
        `n1's nap calls: ${timeoutMs}.0 ms`,
      ]);
      expect(waits?.join()).not.toContain('n3');
    });
    await fc.assert(property, { seed: 1, numRuns: 10 });
  });

  it("shows the lab's work by its name, with no timer and the same hash", async () => {
    const scene: Scene = { act: ({ clock }, context) => asWork(context, 'app.map', () => clock.sleep(30)) };
    expect(await rowsOf(scene)).toEqual(['n1 waited 30.0 ms for app.map.']);
    const { trace = [], traceHash } = await run(scene);
    expect(trace.map(({ kind }) => kind)).not.toContain('timer');
    expect(traceHash).toBe((await run(scene, false)).traceHash);
  });
});

describe('code with its own scheduler', () => {
  const at = (on: BlockedGoroutine['on'], line: number): BlockedGoroutine => ({
    on,
    stack: [{ file: 'a.ts', line }],
  });

  it("shows a goroutine's whole sleep, and not the scheduler's timers or whoever that goroutine woke", async () => {
    const [sleep, receive] = [at('sleep', 10), at('receive', 20)];
    const rows = await rowsOf({
      act: async ({ clock }, { switched }) => {
        switched?.([], [receive, sleep]);
        await clock.sleep(10);
        await clock.sleep(20);
        switched?.([receive, sleep], []);
      },
    });
    expect(rows).toEqual(['A goroutine on n1 waited in time.Sleep for 30.0 ms (a.ts:10).']);
  });

  it.each([
    ['the same', 20, false],
    ['another', 10, true],
  ])(
    'suspects a late sender of holding a lock, unless n2 waits for it too: %s line',
    async (_, line, isListed) => {
      const rows = await rowsOf({
        leadMs: 100,
        fault: (world) => void world.invoke('n2', 'start', ({ start }) => void (start as () => unknown)()),
        act: async (host, { switched }) => {
          const sender = { ...at('send', 10), isAfterCall: true };
          switched?.([], host.id === 'n1' ? [sender, at('lock', 20)] : [at('lock', line)]);
          await host.clock.sleep(1_000);
          await host.peer<Peer>('n3').ping('');
          await forever();
        },
      });
      expect(rows.join().includes('to send on a channel')).toBe(isListed);
    },
  );

  it("follows a ticker, and not the handler's select or the loop that the tick woke", async () => {
    const all = [
      { ...at('select', 1), hasTimer: true, isHandler: true },
      at('receive', 2),
      { ...at('receive', 3), hasTimer: true },
    ];
    const { summary } = await reportOn({
      act: async ({ clock }, { switched }) => {
        switched?.([], all);
        await clock.sleep(30);
        switched?.(all, []);
      },
    });
    expect(summary).toContain('30.0 ms went to a timer on n1 (a.ts:3)');
  });

  it('lists a stuck lock, and the sender that may hold it, but no idle goroutine', async () => {
    const rows = await rowsOf({
      act: async ({ clock }, { switched }) => {
        switched?.([], [at('condition', 1), at('send', 2)]);
        await clock.sleep(10);
        switched?.([], [at('lock', 3)]);
        await clock.sleep(60_000);
      },
    });
    expect(rows.map((row) => /began to wait (.*), and never resumed/.exec(row)?.[1])).toEqual([
      'to send on a channel',
      'for a lock',
    ]);
  });

  it("leaves out an idle loop if the record names the lock's holder", async () => {
    const { rows } = await reportOn({
      act: async ({ clock }, { switched, locks }) => {
        const since = locks?.now();
        if (since === undefined) return;
        const [holding, waiting] = [at('send', 2), at('lock', 3)];
        const holder = { goroutine: 2, since, stack: holding.stack, isQueued: false, now: holding };
        locks?.provide(() => [{ goroutine: 3, since, stack: waiting.stack, holders: [holder] }]);
        switched?.([], [at('receive', 1), holding, waiting]);
        await clock.sleep(60_000);
      },
    });
    const texts = rows.map(({ text }) => text).join();
    expect(texts).toContain('a.ts:3');
    expect(texts).not.toContain('a.ts:1');
  });

  it('leaves out idle loops if a handler is stuck', async () => {
    const rows = await rowsOf({
      act: (_, { switched }) => {
        switched?.([], [at('select', 1), { ...at('receive', 2), isHandler: true }]);
        return forever();
      },
    });
    expect(rows).toEqual([expect.stringContaining('(a.ts:2)')]);
  });

  it('opens with a goroutine that waits on a nil channel', async () => {
    const { summary } = await reportOn({
      act: (_, { switched }) => {
        switched?.([], [{ ...at('send', 2), isNil: true }]);
        return forever();
      },
    });
    expect(summary).toContain('that channel is nil');
  });
});

describe('a missed deadline', () => {
  it('names the call that is still open, and the fault in its way', async () => {
    const rows = await rowsOf({
      fault: (world) => world.pause('n2'),
      act: (host) => host.peer<Peer>('n2').ping('x', { timeoutMs: 9_000 }),
    });
    expect(rows).toEqual([
      expect.stringContaining('never arrived (n2 was paused). The call is still waiting'),
    ]);
  });

  it('leaves out a long timer that fires in vain while its node keeps sending', async () => {
    const rows = await rowsOf({
      async act(host, _, { enter }) {
        const tick = (): void => {
          const frame = enter(0);
          host.clock.after(1_500, tick);
          frame.exit();
        };
        for (tick(); ; await host.clock.sleep(70)) await host.peer<Peer>('n2').ping('x');
      },
    });
    expect(rows).toEqual([expect.stringContaining('ping calls')]);
  });

  it('names the innermost await of a lock or a signal, with its caller', async () => {
    const rows = await rowsOf({
      ...handling(({ enter }) => enter(0).pause(enter(1).pause(forever()))),
    });
    expect(rows).toContain('n2 reached an await, and never got past it (a.ts:20 ← a.ts:10).');
  });

  it('leaves out an await that no caller is waiting for, because correct code idles there too', async () => {
    const act: Scene['act'] = (_host, _context, { enter }) => enter(0).pause(enter(1).pause(forever()));
    expect(await rowsOf({ act })).toEqual([]);
  });

  it('leaves out a loop that a handler started before it replied', async () => {
    const rows = await rowsOf({
      act: (host) => host.peer<Peer>('n2').work(0).then(forever),
      work({ enter }) {
        const handler = enter(0);
        void enter(1).pause(forever());
        handler.exit();
      },
    });
    expect(rows).toEqual([expect.stringContaining('n1 sent work')]);
  });

  it("quotes the callers' lines if they wait in the same helper", async () => {
    const linesOf = async (...callers: number[]) => {
      const { rows } = await reportOn({
        act: (host) => Promise.all(callers.map((at) => host.peer<Peer>('n2').work(at, PATIENT))),
        work: ({ enter }, at) => enter(at).pause(enter(1).pause(forever())),
      });
      return rows.flatMap(({ line }) => line || []);
    };
    const [helper = 0] = await linesOf(0);
    expect((await linesOf(0, 2)).toSorted((a, b) => a - b)).toEqual([helper - 10, helper + 10]);
  });

  it('follows a promise through a function that only returns it', async () => {
    const rows = await rowsOf({
      ...handling(({ enter }) => {
        const [outer, wrapper] = [enter(0), enter(0)];
        const promise = enter(1).pause(forever());
        wrapper.exit();
        return outer.pause(promise);
      }),
    });
    expect(rows).toContainEqual(expect.stringContaining('(a.ts:20 ← a.ts:10)'));
  });

  it('leads from a long pause to the device call that failed before it', async () => {
    const rows = await rowsOf({
      act: async ({ clock }, { deps }, { enter }) => {
        await (deps['printer'] as { print(): Promise<void> }).print().catch(() => undefined);
        await enter(0).pause(clock.sleep(60_000));
      },
    });
    expect(rows).toEqual([
      expect.stringMatching(/60000 ms timer when printer\.print failed, .* \(a\.ts:10\)\.$/),
    ]);
  });

  it('counts answered calls, and lists neither them nor short timers as waits', async () => {
    const rows = await rowsOf({
      act: async (host, _context, { enter }) => {
        for (const frame = enter(0); ; frame.at(0)) {
          void host.peer<Peer>('n2').ping('x');
          await frame.pause(host.clock.sleep(300));
        }
      },
    });
    expect(rows).toEqual([
      expect.stringMatching(
        /^Since 2701.0 ms, n1 sent 8 ping calls .* reply undefined. The last request was "x"/,
      ),
    ]);
  });
});
