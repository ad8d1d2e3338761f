import type { Host } from '@lockstep/api';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ViolationError } from '../../src/suite/verdict.ts';
import { quote, shapeOf, type Finding } from '../../src/explain/index.ts';
import { textOf } from '../../src/suite/words.ts';
import { describeFailure, firstMistake, headline } from '../../src/failure/index.ts';
import { compose, disk, labrpc, silentLoss, slowDirection, uniformDelay } from '../../src/faults/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import type { RunResult, ScriptWorld, Violation } from '../../src/suite/index.ts';
import { whyPath } from '../../src/explain/path/path.ts';
import { toyRun, type ToyNode, type ToyProgram } from '../world/toy.ts';

type World = ScriptWorld<ToyNode>;
type Batch = Readonly<Record<string, unknown>>;

interface Peer {
  store(batch: Batch): void;
  ping(text: string): void;
}

const store: ToyProgram = (host) => {
  host.serve({ store: (batch: Batch) => host.disk.write(batch), ping: () => undefined });
  return { host };
};

/** Runs something on a node, and lets its messages and writes finish. */
async function on(world: World, node: string, act: (host: Host) => unknown, waitMs = 10): Promise<void> {
  await world.invoke(node, 'act', ({ host }) => void act(host as Host));
  await world.sleep(waitMs);
}

function write(world: World, node: string, batch: Batch, waitMs = 10): Promise<void> {
  return on(world, node, (host) => host.disk.write(batch), waitMs);
}

function fail(world: World, lead?: Violation['lead']): never {
  const violation = { kind: 'safety', property: 'durability', message: 'gone' } as const;
  return world.fail(lead === undefined ? violation : { ...violation, lead });
}

function run(
  script: (world: World) => Promise<void>,
  program = store,
  isRecorded = true,
): Promise<RunResult> {
  const options = { record: isRecorded, inspect: isRecorded };
  return runSimulation(toyRun(program, script, { options, disk: () => disk({ survival: 0 }) }));
}

/** The summary and the rows of a failure's report. Times are replaced by `T`. */
async function explain(script: (world: World) => Promise<void>, program = store): Promise<string[]> {
  const { verdict } = await run(script, program);
  if (verdict.status === 'pass') throw new Error('The run passed.');
  const { summary, rows } = describeFailure({ verdict });
  return [summary, ...rows.map(({ text }) => text)].map((text) => text.replace(/\d+\.\d ms/g, 'T'));
}

const LOST = { kind: 'lost', text: '<v7>' } as const;

it('counts an explanation as the first mistake only if it is another violation', () => {
  const explanation = {
    kind: 'liveness',
    property: 'progress',
    message: 'c1 kept retrying.',
    atMs: 9,
  } as const;
  expect(firstMistake({ property: 'progress', atMs: 9, explanation })).toBeUndefined();
  expect(firstMistake({ property: 'durability', atMs: 12, explanation })).toBe(explanation);
});

it('describes a network by its effects', async () => {
  const model = compose(silentLoss(0.1), slowDirection('n1', 'n2', 30));
  const shown = await run(async (world) => world.network.use(model));
  expect(shown.trace?.find(({ kind }) => kind === 'fault')?.text).toBe(
    'change the network (messages are lost with probability 0.1; messages from n1 to n2 are delayed by 30 ms)',
  );
});

it.each<readonly [string, (network: World['network']) => void]>([
  [
    'change the network (messages are delayed by 25 ms)',
    (network) => network.use(compose(labrpc(), uniformDelay(25, 25))),
  ],
  ['make the network reliable', (network) => network.use(labrpc())],
  ['isolate every node', (network) => network.partition()],
])('describes a fault as "%s"', async (text, cause) => {
  const { trace } = await run(async (world) => cause(world.network));
  expect(trace?.find(({ kind }) => kind === 'fault')?.text).toBe(text);
});

describe('a lost value', () => {
  it('is traced to the write that dropped it first', async () => {
    const messages = await explain(async (world) => {
      for (const node of ['n1', 'n2']) await write(world, node, { k: { versions: ['<v7>'] } });
      await on(world, 'n3', (host) => host.peer<Peer>('n2').store({ k: { versions: ['<v8>'] } }));
      await write(world, 'n1', { k: undefined });
      fail(world, LOST);
    });
    expect(messages).toEqual([
      'gone.',
      'n1 wrote <v7> to "k".',
      'n2 wrote <v7> to "k".',
      'n2 dropped <v7> from its disk by overwriting "k" with {versions: ["<v8>"]} while handling n3\'s store request.',
      'n1 dropped <v7> from its disk by deleting "k".',
      '<v7> is no longer on any disk.',
    ]);
  });

  it('is not dropped by a batch that moves it to another key, even as bytes', async () => {
    const messages = await explain(async (world) => {
      await write(world, 'n1', { 'log/1': '<v7>' });
      await write(world, 'n1', { 'log/1': undefined, snapshot: Uint8Array.of(0, 60, 118, 55, 62) });
      fail(world, LOST);
    });
    expect(messages.slice(1)).toEqual(['n1 wrote <v7> to "log/1".', '<v7> is now on disk on n1.']);
  });

  it('is traced to the crash that discarded its only write', async () => {
    const messages = await explain(async (world) => {
      await world
        .invoke('n1', 'act', ({ host }) => {
          void (host as Host).disk.write({ other: 1 });
          world.crashAfterEffects('n1', 1);
          void (host as Host).disk.write({ k: '<v7>' });
        })
        .catch(() => undefined);
      fail(world, LOST);
    });
    expect(messages[1]).toBe('n1 began to write "k" = "<v7>", but a crash at T discarded that write.');
  });

  it('is not blamed on disks that the run never uses', async () => {
    expect(await explain(async (world) => fail(world, LOST))).toEqual(['gone.']);
  });
});

describe('a timeout', () => {
  const timeOut = async (world: World): Promise<void> => {
    await world.until(() => undefined, {
      withinMs: 4_000,
      everyMs: 1_000,
      violation: () => ({ kind: 'liveness', property: 'progress', message: 'stuck' }),
    });
  };
  const after = async (act: (world: World) => unknown): Promise<string> =>
    (
      await explain(async (world) => {
        await act(world);
        await timeOut(world);
      })
    ).join('\n');
  const poll =
    (timeoutMs: number) =>
    async (host: Host): Promise<void> => {
      for (;;) {
        void host.peer<Peer>('n2').ping('x', { timeoutMs });
        await host.clock.sleep(200);
      }
    };

  it.each<readonly [string, (world: World) => unknown]>([
    ['When the run ended, n1, n2 had been down for T.', (world) => [world.crash('n1'), world.crash('n2')]],
    ['When the run ended, n3 had been paused for T.', (world) => world.pause('n3')],
    ['When the run ended, n2 had been cut off for T.', (world) => world.network.disconnect('n2')],
    [
      'When the run ended, n3 had been down for T; n1 had been cut off from n2 for T.',
      (world) => [world.crash('n3'), world.network.disconnect('n2')],
    ],
  ])('ends with "%s"', async (state, act) => {
    expect(await after(act)).toBe(`stuck.\n${state}`);
  });

  it('says nothing about faults that are over', async () => {
    expect(await after((world) => [world.network.disconnect('n2'), world.network.connect('n2')])).toBe(
      'stuck.',
    );
  });

  it('says nothing about a fault that begins as the run fails', async () => {
    const messages = await explain(async (world) => {
      await world.sleep(10);
      world.network.disconnect('n2');
      world.fail({ kind: 'liveness', property: 'progress', message: 'stuck' });
    });
    expect(messages).toEqual(['stuck.']);
  });

  it('shows the calls that kept repeating', async () => {
    expect(await after((world) => on(world, 'n1', poll(100)))).toContain(
      'n1 sent 10 ping calls to n2, and got the reply undefined',
    );
  });

  it('leaves out those calls if the test waited for a size to shrink', async () => {
    const messages = await explain(async (world) => {
      await on(world, 'n1', poll(100));
      const violation = { kind: 'budget', property: 'size', message: 'too large' } as const;
      await world.until(() => false, { withinMs: 4000, violation: () => violation });
    });
    expect(messages).toEqual(['too large.']);
  });

  it.each([
    [100, true],
    [500, false],
  ])('with calls that wait %d ms for a reply after 300 ms blames that: %s', async (timeoutMs, isBlamed) => {
    const text = await after((world) => {
      world.network.use(uniformDelay(150, 150));
      return on(world, 'n1', poll(timeoutMs));
    });
    expect(text.includes('arrived. The call timed out after T')).toBe(isBlamed);
  });

  it('names the long timer of a silent node, unless it was cancelled', async () => {
    const sleeping = await after((world) => on(world, 'n1', ({ clock }) => clock.sleep(60_000)));
    expect(sleeping).toContain('n1 set a 60000 ms timer, and is still waiting');
    const cancelled = await after((world) =>
      on(world, 'n1', ({ clock }) => clock.after(60_000, () => undefined).cancel()),
    );
    expect(cancelled).not.toContain('timer');
  });

  it("opens with a request that couldn't be sent", async () => {
    const text = await after((world) =>
      on(world, 'n1', (host) => host.peer<Peer>('n2').store({ k: () => 1 })),
    );
    expect(text).toMatch(/^n1 couldn't send a store message/);
  });

  it.each([
    [new TypeError('oops'), 'exception in a handler'],
    [new Error('not the leader'), 'no progress'],
  ])('after a handler threw %s is summed up as "%s"', async (error, summary) => {
    const { verdict } = await run(async (world) => {
      await on(world, 'n2', (host) => host.serve({ ping: () => Promise.reject(error) }));
      await on(world, 'n1', poll(100));
      await timeOut(world);
    });
    expect(verdict.status === 'fail' && headline(firstMistake(verdict) ?? verdict)).toBe(summary);
  });
});

it("opens with the earliest of a lab's mistakes, and keeps its background in order", async () => {
  const finding = (title: string, atMs?: number): Finding =>
    atMs === undefined
      ? { evidence: [textOf(title)] }
      : { summary: textOf(title), wrong: { title, at: { node: 'n1', atMs, event: 1 } } };
  const lab = {
    explainers: [
      () => [
        finding('a'),
        finding('third', 0.3),
        finding('first', 0.1),
        finding('b'),
        finding('second', 0.2),
      ],
    ],
  };
  const options = { record: true, inspect: true };
  const { verdict } = await runSimulation(toyRun(store, async (world) => fail(world), { lab, options }));
  if (verdict.status === 'pass') throw new Error('the run passed');
  const { summary, rows } = describeFailure({ verdict });
  expect(summary).toBe('first.');
  const background = rows.filter(({ isViolation }) => isViolation !== true);
  expect(background.map(({ text }) => text)).toEqual(['second.', 'third.', 'a.', 'b.']);
});

it("quotes every outer field of a long message, and counts the entries that don't fit", () => {
  const entries = Array.from({ length: 7 }, () => ({ term: 1, command: 'x'.repeat(40) }));
  expect(quote({ term: 2, entries, commit: 3 }, 60)).toBe('{term: 2, entries: [7 items], commit: 3}');
});

it('gives a message the same shape whatever its numbers and the order of its fields', async () => {
  const fields = fc.uniqueArray(
    fc.tuple(fc.stringMatching(/^[a-z]{1,5}$/), fc.oneof(fc.boolean(), fc.nat())),
    { selector: ([name]) => name },
  );
  await fc.assert(
    fc.property(fields, (all) => {
      const other = all
        .toReversed()
        .map(([name, value]) => [name, typeof value === 'number' ? value + 1 : value]);
      expect(shapeOf(Object.fromEntries(other))).toBe(shapeOf(Object.fromEntries(all)));
    }),
    { seed: 1 },
  );
  expect(shapeOf({ ok: true })).not.toBe(shapeOf({ ok: false }));
});

it.each([
  [7 / 3, '2.333'],
  [2.0001, '2.0001'],
])('an exceeded bound rounds %d only if it still exceeds the bound', async (value, shown) => {
  const { verdict } = await run(async (world) => world.bound('ratio', value, { atMost: 2 }));
  expect(verdict).toMatchObject({ message: expect.stringContaining(`${shown}. The`) as unknown });
});

it('a quote fits on one line, however large the value is', async () => {
  await fc.assert(
    fc.property(
      fc.jsonValue({ depthSize: 'large' }),
      (value) => quote([value, value]).length <= 100 && quote(value).length <= 100,
    ),
    { seed: 1 },
  );
  const fields = Array.from({ length: 12 }, (_, i) => [`someField${i}`, i]);
  expect(quote(Object.fromEntries(fields))).toMatch(/^\{someField0: 0, .*: \d, …\}$/);
});

it('a node that is wrong after a restart is shown with that restart and its reads', async () => {
  const messages = await explain(async (world) => {
    await write(world, 'n2', { term: 1, vote: 'n1' });
    world.crash('n2');
    world.restart('n2');
    await world.sleep(1);
    await on(world, 'n2', (host) => host.disk.read('term'));
    world.fail({ kind: 'safety', property: 'durability', message: 'gone', node: 'n2' });
  });
  expect(messages.slice(1, 3)).toEqual(['n2 restarted.', 'n2 read "term" from its disk when it restarted.']);
});

describe('an exception in a background loop', () => {
  const throwing: ToyProgram = (host) => {
    const loop = async (): Promise<void> => {
      await host.clock.sleep(5);
      if (host.id === 'n2') throw new TypeError('oops');
    };
    void loop();
    return {};
  };
  const failSoon = async (world: World): Promise<void> => {
    await world.sleep(100);
    fail(world);
  };
  const FIRST = /^n2 threw TypeError: oops, and nothing caught it \(at .*explain\.test\.ts:\d+/;

  it('comes before the violation that it caused, with its file and line', async () => {
    expect(await explain(failSoon, throwing)).toEqual([expect.stringMatching(FIRST), 'gone.']);
  });

  it("isn't blamed on the code if it's one of the lab's own checks", async () => {
    const checking: ToyProgram = (host) => {
      void host.clock.sleep(5).then(() => {
        throw new ViolationError({ kind: 'safety', property: 'contract', message: 'wrong reply' });
      });
      return {};
    };
    expect((await explain(failSoon, checking)).join()).not.toContain('nothing caught it');
  });

  it('is reported even if the test crashes its node first', async () => {
    const messages = await explain(async (world) => {
      await world.sleep(50);
      world.crash('n2');
      await world.sleep(9_000);
      fail(world);
    }, throwing);
    expect(messages[0]).toMatch(FIRST);
  });

  it('changes neither the verdict nor the hash', async () => {
    const [recorded, plain] = [await run(failSoon, throwing), await run(failSoon, throwing, false)];
    expect(recorded).toMatchObject({ traceHash: plain.traceHash, verdict: plain.verdict });
  });

  it('is not reported if the code handles it after the violation', async () => {
    const handling: ToyProgram = (host) => {
      const late = host.clock.sleep(5).then(() => Promise.reject(new Error('expected')));
      host.clock.after(1_000, () => void late.catch(() => undefined));
      return {};
    };
    expect(await explain(failSoon, handling)).toEqual(['gone.']);
  });
});

it('shows simultaneous faults in one step, even if the violation refers to several of them', async () => {
  const { trace = [] } = await run(async (world) => {
    await world.sleep(1);
    world.network.heal();
    world.network.disconnect('n2');
    world.fail({ kind: 'safety', property: 'durability', message: 'gone', events: [{ atMs: world.now }] });
  });
  expect(whyPath(trace, []).filter(({ kind }) => kind === 'fault')).toHaveLength(1);
});

describe('an error while looking for the cause', () => {
  it('is reported next to the violation, which stays the verdict', async () => {
    const lead = {
      kind: 'lost',
      get text(): string {
        throw new RangeError('no text');
      },
    } as const;
    const { verdict } = await run(async (world) => fail(world, lead));
    expect(verdict).toMatchObject({
      property: 'durability',
      message: 'gone',
      explanation: {
        message: expect.stringContaining('a bug in Lockstep or the suite: RangeError: no text'),
      },
    });
  });
});
