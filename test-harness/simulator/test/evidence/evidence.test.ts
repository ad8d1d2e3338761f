import type { Host } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { causesOf, describeExplanation } from '../../src/failure/index.ts';
import { compose, disk, labrpc, silentLoss, slowDirection, uniformDelay } from '../../src/faults/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import { inspector } from '../../src/services/index.ts';
import type { RunResult, ScriptWorld, Violation } from '../../src/suite/index.ts';
import { condensedStates } from '../../src/trace/condensed-states.ts';
import { detailOf } from '../../src/trace/detail.ts';
import { Recorder } from '../../src/trace/recorder.ts';
import { shortenOldValues, StateRecorder, type StateChange } from '../../src/trace/states.ts';
import { whyPath } from '../../src/explain/path/path.ts';
import { say } from '../../src/trace/words.ts';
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

/** The sentences before and after the violation. Times are replaced by `T`. */
async function explain(script: (world: World) => Promise<void>, program = store): Promise<string[]> {
  const { verdict } = await run(script, program);
  if (verdict.status === 'pass') throw new Error('The run passed.');
  const { before, after } = causesOf({ verdict });
  return [...before, 'VIOLATION', ...after].map((one) => String(one).replace(/\d+\.\d ms/g, 'T'));
}

const LOST = { kind: 'lost', text: '<v7>' } as const;

it('labels an explanation as earlier only if it is another violation', () => {
  const found = { kind: 'liveness', property: 'progress', message: 'c1 kept retrying.', atMs: 9 } as const;
  expect(String(describeExplanation({ property: 'progress', atMs: 9 }, found))).toBe('c1 kept retrying.');
  expect(String(describeExplanation({ property: 'durability', atMs: 12 }, found))).toMatch(
    /^First, at 9.0 ms/,
  );
});

it('describes a network by its effects, and hashes only its name', async () => {
  const model = compose(silentLoss(0.1), slowDirection('n1', 'n2', 30));
  const { effects: _, ...named } = model;
  const shown = await run(async (world) => world.network.use(model));
  expect(shown.trace?.find(({ kind }) => kind === 'fault')?.text).toBe(
    'change the network (messages are lost with probability 0.1; messages from n1 to n2 are delayed by 30 ms)',
  );
  expect(shown.traceHash).toBe((await run(async (world) => world.network.use(named))).traceHash);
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

it('hashes the isolation of all nodes as an empty partition', () => {
  expect(say('isolate all', { groups: [] }).hashedText).toBe(say('partition', { groups: [] }).hashedText);
});

describe('a lost value', () => {
  it('is traced to the write that dropped it first, and to the last copy', async () => {
    const said = await explain(async (world) => {
      for (const node of ['n1', 'n2']) await write(world, node, { k: { versions: ['<v7>'] } });
      await on(world, 'n3', (host) => host.peer<Peer>('n2').store({ k: { versions: ['<v8>'] } }));
      await write(world, 'n1', { k: undefined });
      fail(world, LOST);
    });
    expect(said).toEqual([
      'VIOLATION',
      'n2 was the first to drop <v7>: at T, while handling store() from n3, it overwrote "k" with ' +
        '{versions: ["<v8>"]}. n1 dropped the last copy: at T, it deleted "k".',
    ]);
  });

  it('is not dropped by a batch that moves it to another key, even as bytes', async () => {
    const said = await explain(async (world) => {
      await write(world, 'n1', { 'log/1': '<v7>' });
      await write(world, 'n1', { 'log/1': undefined, snapshot: Uint8Array.of(0, 60, 118, 55, 62) });
      fail(world, LOST);
    });
    expect(said[1]).toBe('<v7> is on disk on n1, and never reached another disk.');
  });

  it('is traced to the crash that discarded its only write', async () => {
    const said = await explain(async (world) => {
      await world
        .invoke('n1', 'act', ({ host }) => {
          void (host as Host).disk.write({ other: 1 });
          world.crashAfterEffects('n1', 1);
          void (host as Host).disk.write({ k: '<v7>' });
        })
        .catch(() => undefined);
      fail(world, LOST);
    });
    expect(said[1]).toBe('<v7> never reached a disk: n1 crashed at T before its write had finished.');
  });

  it('is not blamed on disks that the run never uses', async () => {
    expect(await explain(async (world) => fail(world, LOST))).toEqual(['VIOLATION']);
  });
});

describe('a value that came back', () => {
  it('is traced to the server that kept it and to the message that restored it', async () => {
    const said = await explain(async (world) => {
      for (const node of ['n1', 'n2']) await write(world, node, { k: '<v7>' });
      await write(world, 'n1', { k: undefined });
      await on(world, 'n2', (host) => host.peer<Peer>('n1').store({ k: '<v7>' }));
      fail(world, { kind: 'stale', text: '<v7>' });
    });
    expect(said[1]).toBe(
      'n2 never dropped <v7> from disk. n1 dropped <v7> at T, then stored it again: at T, while handling store() ' +
        'from n2, it wrote "k".',
    );
  });
});

describe('an exceeded bound', () => {
  const ping = (times: number) => (host: Host) => {
    for (let i = 0; i < times; i++) void host.peer<Peer>('n2').ping('x');
  };

  it('lists the calls of its own measurement, even if the test read the counters in between', async () => {
    const said = await explain(async (world) => {
      await on(world, 'n3', ping(50));
      const before = world.counters().calls;
      await on(world, 'n1', ping(7));
      world.counters();
      await on(world, 'n3', (host) => host.peer<Peer>('n2').store({}));
      world.bound('calls', world.counters().calls - before, { atMost: 5, of: 'calls' });
    });
    expect(said[1]).toBe('Calls between T and T: 7 × ping, mostly from n1; 1 × store, mostly from n3.');
  });

  it.each([
    [7 / 3, '2.333'],
    [2.0001, '2.0001'],
  ])('rounds %d only if it still exceeds the bound', async (value, shown) => {
    const { verdict } = await run(async (world) => world.bound('ratio', value, { atMost: 2 }));
    expect(verdict).toMatchObject({ message: expect.stringContaining(`${shown}. The`) as unknown });
  });

  it('lists the keys that the measured server wrote, by folder if they are many', async () => {
    const said = await explain(async (world) => {
      const before = world.servers.map((node) => world.counters(node).diskWrites);
      await write(world, 'n1', { other: 1 });
      for (const key of 'abcdefg') await write(world, 'n2', { [`cart/${key}`]: 1 });
      for (const [i, node] of world.servers.entries())
        world.bound('writes', world.counters(node).diskWrites - (before[i] ?? 0), {
          atMost: 5,
          of: 'writes',
        });
    });
    expect(said[1]).toBe('Disk writes between T and T: 7 to "cart/*". Writes by server: 7 on n2.');
  });

  it("lists each server's share of a total", async () => {
    const totalOf = (of: 'writes' | 'disk'): Promise<string[]> =>
      explain(async (world) => {
        for (const [i, node] of ['n1', 'n2', 'n2'].entries()) await write(world, node, { [`log/${i}`]: 1 });
        const bytes = world.diskBytes('n1') + world.diskBytes('n2');
        world.bound('total', of === 'disk' ? bytes : world.counters().diskWrites, { atMost: 1, of });
      });
    expect((await totalOf('writes'))[1]).toMatch(/: 3 to "log\/#"\. Writes by server: 2 on n2, 1 on n1\.$/);
    expect((await totalOf('disk'))[1]).toMatch(
      /^Bytes on each disk now: \d+ on n2, \d+ on n1\. On the disk of n2/,
    );
  });

  it('lists the keys of the disk that was measured, and the field that fills a key', async () => {
    const said = await explain(async (world) => {
      await write(world, 'n1', { huge: 'x'.repeat(9_000) });
      await write(world, 'n2', {
        state: { term: 1, results: Array(300).fill('done') },
        'log/1': 1,
        'log/2': 2,
      });
      world.bound('bytes', world.diskBytes('n2'), { atMost: 5, of: 'disk' });
    });
    expect(said[1]).toMatch(
      /of n2 now: \d{4} bytes in "state", of which \d{4} are in \.results \(300 items\); \d\d bytes in 2 keys such as/,
    );
  });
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
  const FIRST =
    /^First, at T: uncaught exception: n2 threw TypeError: oops, and nothing caught it \(at .*evidence\.test\.ts:\d+/;

  it('comes before the violation that it caused, with its file and line', async () => {
    expect(await explain(failSoon, throwing)).toEqual([expect.stringMatching(FIRST), 'VIOLATION']);
  });

  it('is reported even if the test crashes its node first', async () => {
    const said = await explain(async (world) => {
      await world.sleep(50);
      world.crash('n2');
      await world.sleep(9_000);
      fail(world);
    }, throwing);
    expect(said[0]).toMatch(FIRST);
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
    expect(await explain(failSoon, handling)).toEqual(['VIOLATION']);
  });
});

describe('values for the page', () => {
  it('include nested data, maps and sets', () => {
    const value = { a: [{ b: { c: new Map([['k', new Set([1n])]]) } }], bytes: Uint8Array.of(1, 255) };
    expect(detailOf(value)).toBe('{a: [{b: {c: {k: [1n]}}}], bytes: <2 bytes: 01ff>}');
  });

  it('keep the end of a long array', () => {
    expect(detailOf(Array.from({ length: 100 }, (_, i) => i))).toMatch(
      /^\[0, 1, 2, … 77 more …, 80, .*, 99\]$/,
    );
  });

  it('end even if they contain themselves', () => {
    const value: Record<string, unknown> = {};
    for (const key of 'abcdefgh') value[key] = value;
    expect(detailOf(value, 500)).toHaveLength(500);
  });

  it('are shortened oldest first', () => {
    const changes = [1, 2, 3].map((i): StateChange => [i, i, 'n1', 'disk/k', 'x'.repeat(1_000)]);
    shortenOldValues(changes, 2_000);
    expect(changes.map((change) => change[4]?.length)).toEqual([200, 1_000, 1_000]);
  });

  it('include the disk at the failure, even if the run wrote too much to keep it all', () => {
    const changes = Array.from({ length: 5_000 }, (_, i): StateChange => [i, i, 'n1', 'disk/k', `${i}`]);
    const events = changes.map(([sequence, atUs]) => ({ sequence, atUs }));
    expect(condensedStates(changes, events)).toEqual([[4_999, 4_999, 'n1', 'disk/k', '4999']]);
  });

  it("include every node's role, term and vote where the page opens, however long the logs are", () => {
    const changes = ['n1', 'n2', 'n3'].flatMap((node): StateChange[] => [
      ...['raft/role', 'raft/term', 'disk/vote', 'timers/1'].map((name): StateChange => [
        1,
        1,
        node,
        name,
        'x',
      ]),
      ...['log', 'disk/log'].flatMap((group) =>
        Array.from({ length: 1_400 }, (_, i): StateChange => [1, 1, node, `${group}/${i}`, 'x']),
      ),
    ]);
    const events = [1, 2, 3, 4].map((sequence) => ({ sequence, atUs: sequence }));
    const kept = condensedStates(changes, events, 3);
    const early = kept.filter(([sequence]) => sequence < 3).map(([, , node, name]) => `${node} ${name}`);
    for (const name of ['raft/role', 'raft/term', 'disk/vote', 'timers/1', 'log/1399', 'disk/log/1399'])
      expect(early).toEqual(expect.arrayContaining([`n1 ${name}`, `n2 ${name}`, `n3 ${name}`]));
    expect(kept.length).toBeLessThan(1_100);
  });

  it('keep the index of a long entry, so that equal entries get their own translations', () => {
    const recorder = new Recorder();
    const states = new StateRecorder(recorder, () => 0);
    const entry = 'x'.repeat(300);
    for (const index of [1, 2]) states.set('n1', `log/${index}`, entry, say('stores', { entry, index }));
    const news = states.changesSince([]).map((change) => change[5] ?? '');
    expect(news).toEqual([expect.stringMatching(/… at index 1$/), expect.stringMatching(/… at index 2$/)]);
    expect(recorder.phrases.entries(news).map(([, { values }]) => values['index'])).toEqual([1, 2]);
  });

  it('follow inspect(), and show its error if it throws', () => {
    const shown: unknown[] = [];
    const answers = [{ keys: new Map([['k', 1]]) }, { keys: new Map([['k', 1]]) }];
    const subject = { inspect: () => answers.shift() ?? JSON.parse('{') };
    const look = inspector(subject, (name, value) => shown.push([name, value]));
    for (let i = 0; i < 3; i++) look();
    expect(shown).toEqual([
      ['inspect/keys', '{k: 1}'],
      ['inspect/keys', undefined],
      ['inspect/inspect() threw', expect.stringContaining('JSON')],
    ]);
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
