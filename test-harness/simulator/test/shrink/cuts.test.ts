import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../src/suite/run.ts';
import { shrink } from '../../src/shrink/index.ts';
import type { Candidate, ShrinkResult } from '../../src/shrink/index.ts';
import { Interrupted } from '../../src/suite/index.ts';
import type { Judge, Observation, ScriptWorld } from '../../src/suite/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import { toyRun } from '../world/toy.ts';
import type { ToyNode, ToyProgram } from '../world/toy.ts';

interface Count extends Observation {
  readonly value: number;
}

/** Counts only in memory, so a crash resets the count. */
const forgetful: ToyProgram = (_host, _servers, observe) => {
  let value = 0;
  return {
    add: () => {
      value++;
      const seen: Count = { kind: 'count', text: `counts ${value}`, value };
      observe(seen);
      return value;
    },
  };
};

/** A node's count never decreases. */
function monotony(): Judge {
  const highest = new Map<string, number>();
  return {
    property: 'monotony',
    observe: (seen, { node = '' }) => {
      const { value } = seen as Count;
      const before = highest.get(node) ?? 0;
      highest.set(node, Math.max(before, value));
      if (value >= before) return undefined;
      return { kind: 'safety', property: 'monotony', message: `${value} after ${before}`, node };
    },
  };
}

/** As in a real script, a node may be down and not reply. */
async function add(world: ScriptWorld<ToyNode>, node: string): Promise<void> {
  try {
    await world.invoke(node, 'add', (counter) => (counter['add'] as () => number)());
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
  }
}

/** The script makes no random choices, so the shrinker can only remove steps by cutting them. */
async function script(world: ScriptWorld<ToyNode>): Promise<void> {
  for (const node of ['n2', 'n3', 'n4']) await add(world, node);
  world.network.disconnect('n2');
  for (let i = 0; i < 5; i++) {
    await add(world, 'n1');
    await world.sleep(500);
  }
  world.crash('n3');
  world.pause('n4');
  await world.sleep(500);
  world.crash('n1');
  world.restart('n1');
  await world.sleep(500);
  await add(world, 'n1');
}

function run(
  { seed, overrides, maxEvents }: Candidate,
  options: { readonly body?: typeof script; readonly record?: boolean } = {},
): Promise<RunResult> {
  const { body = script, record = false } = options;
  const given = {
    overrides,
    recordChoices: true,
    record,
    ...(Number.isFinite(maxEvents) ? { maxEvents } : {}),
  };
  const lab = { judges: () => [monotony()] };
  return runSimulation(toyRun(forgetful, body, { servers: 4, seed, options: given, lab }));
}

const shrunk = (): Promise<ShrinkResult | undefined> =>
  shrink({
    start: { seed: '1', plan: null, overrides: {} },
    violation: { kind: 'safety', property: 'monotony' },
    run: (candidates) => Promise.all(candidates.map((candidate) => run(candidate))),
    maxRuns: 3000,
  });

describe('cutting a script, when a judge sees the violation', () => {
  it('keeps only the necessary node, calls and faults, and no pauses', async () => {
    const result = await shrunk();
    expect(result).toBeDefined();
    if (result === undefined) return;
    const { trace = [] } = await run({ ...result.run, maxEvents: Infinity }, { record: true });
    const events = trace.filter(({ kind }) =>
      ['boot', 'crash', 'fault', 'observe', 'violation'].includes(kind),
    );
    expect(events.map(({ node, text }) => `${node ?? ''} ${text}`)).toEqual([
      'n1 boot',
      'n1 counts 1',
      'n1 counts 2',
      'n1 crash',
      'n1 boot 2',
      'n1 counts 1',
      'n1 monotony: 1 after 2',
    ]);
    expect(result?.before).toMatchObject({ faults: 4 });
    expect(result?.after).toMatchObject({ faults: 1 });
    expect(result?.after.simulatedMs).toBeLessThan((result?.before.simulatedMs ?? 0) / 10);
  });

  it('gives the same run each time', async () => {
    expect((await shrunk())?.run).toEqual((await shrunk())?.run);
  });
});

describe('a run with cuts', () => {
  it("ignores the script's own assertions, which may no longer hold", async () => {
    const body = async (world: ScriptWorld<ToyNode>): Promise<void> => {
      await world.sleep(10);
      if (world.isUp('n2')) world.fail({ kind: 'safety', property: 'fewer nodes', message: 'n2 is up' });
    };
    const whole = { seed: '1', plan: null, overrides: {}, maxEvents: Infinity };
    expect((await run(whole, { body })).verdict).toMatchObject({ status: 'fail', property: 'fewer nodes' });
    const cut = { ...whole, overrides: { 'cut:0:0:2': 1 } };
    expect((await run(cut, { body })).verdict.status).toBe('pass');
  });

  it('fails differently if it exceeds the event limit', async () => {
    const { verdict } = await run({ seed: '1', plan: null, overrides: {}, maxEvents: 10 });
    expect(verdict).toMatchObject({ status: 'fail', kind: 'budget', property: 'bounded work' });
  });
});

describe('shrinking keeps a run fair', () => {
  const start = { seed: '1', plan: null, overrides: {} };
  const violation = { kind: 'safety', property: 'monotony' } as const;

  it('by never shortening the time that a judge relies on', async () => {
    const body: typeof script = async (world) => {
      await world.uncut(() => world.sleep(10_000));
      await script(world);
    };
    const all = (candidates: readonly Candidate[]): Promise<RunResult[]> =>
      Promise.all(candidates.map((candidate) => run(candidate, { body })));
    const result = await shrink({ start, violation, run: all, maxRuns: 1500 });
    expect(result?.after.simulatedMs).toBeGreaterThan(10_000);
    expect(result?.after).toMatchObject({ faults: 1 });
  });

  it('by cutting nothing out of a liveness failure', async () => {
    const late = async (candidate: Candidate): Promise<RunResult> => {
      const result = await run(candidate);
      const { verdict } = result;
      return verdict.status === 'pass' ? result : { ...result, verdict: { ...verdict, kind: 'liveness' } };
    };
    const result = await shrink({
      start,
      violation: { ...violation, kind: 'liveness' },
      run: (candidates) => Promise.all(candidates.map(late)),
      maxRuns: 300,
    });
    expect(result?.after).toMatchObject({ faults: 4 });
    expect(result?.after.simulatedMs).toBeGreaterThan(3500);
  });

  it('by dropping candidates that a correct implementation fails too', async () => {
    const result = await shrink({
      start,
      violation,
      run: (candidates) => Promise.all(candidates.map((candidate) => run(candidate))),
      control: async (candidate) => {
        const own = await run(candidate);
        return own.simulatedMs < 1000 ? own : { ...own, verdict: { status: 'pass' } };
      },
      maxRuns: 1500,
    });
    expect(result?.after.simulatedMs).toBeGreaterThanOrEqual(1000);
    expect(result?.after).toMatchObject({ faults: 1 });
  });
});
