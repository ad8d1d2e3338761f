import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ReplicatedStateMachine } from '../src/index.ts';
import type { RsmOptions, StateMachine, Submitted } from '../src/index.ts';
import { HandClock, LoneRaft, settle } from './lone-raft.ts';

/** Records its commands in order, and returns each one's position. */
class Memory implements StateMachine<string, number> {
  told: string[] = [];

  apply(command: string): number {
    return this.told.push(command);
  }
  snapshot(): unknown {
    return [...this.told];
  }
  restore(data: unknown): void {
    this.told = [...(data as string[])];
  }
}

async function make(options: RsmOptions = {}) {
  const [raft, clock, memory] = [new LoneRaft(), new HandClock(), new Memory()];
  const rsm = await ReplicatedStateMachine.start({ clock, raft: raft.begin }, memory, options);
  return { raft, clock, memory, rsm };
}

async function isPending(promise: Promise<unknown>): Promise<boolean> {
  await settle();
  const mark = Symbol('pending');
  return (await Promise.race([promise, Promise.resolve(mark)])) === mark;
}

describe('submit', () => {
  it('returns the machine’s result once the command is applied', async () => {
    const { raft, rsm } = await make();
    const submitted = rsm.submit('a');
    expect(await isPending(submitted)).toBe(true);
    raft.commit();
    expect(await submitted).toEqual({ kind: 'applied', result: 1 });
    expect(rsm.appliedIndex).toBe(1);
  });

  it('is rejected if this server is not the leader', async () => {
    const { raft, rsm } = await make();
    raft.isLeader = false;
    expect(await rsm.submit('a')).toEqual({ kind: 'not-leader' });
  });

  it('is lost if another command is applied at its index', async () => {
    const { raft, rsm, memory } = await make();
    const submitted = rsm.submit('a');
    await settle();
    raft.overwrite(1, 2, ['b']);
    raft.commit();
    expect(await submitted).toEqual({ kind: 'lost' });
    expect(memory.told).toEqual(['b']);
  });

  it('is lost when leadership is lost, even if nothing more is applied', async () => {
    const { raft, clock, rsm } = await make();
    const submitted = rsm.submit('a');
    await settle();
    raft.isLeader = false;
    await clock.advance(50);
    expect(await submitted).toEqual({ kind: 'lost' });
  });

  it('is lost if this server becomes the leader again in a later term', async () => {
    const { raft, clock, rsm } = await make();
    const submitted = rsm.submit('a');
    await settle();
    raft.term = 3;
    await clock.advance(50);
    expect(await submitted).toEqual({ kind: 'lost' });
  });

  it('is lost if a snapshot replaces its entry', async () => {
    const { raft, rsm, memory } = await make();
    const submitted = rsm.submit('a');
    await settle();
    raft.install(4, ['a', 'b', 'c']);
    expect(await submitted).toEqual({ kind: 'lost' });
    expect(memory.told).toEqual(['a', 'b', 'c']);
  });

  it('always finishes, and returns a result only for a command that was applied', async () => {
    const step = fc.oneof(
      fc.record({ do: fc.constant('submit' as const) }),
      fc.record({ do: fc.constant('commit' as const), by: fc.integer({ min: 1, max: 3 }) }),
      fc.record({ do: fc.constant('overwrite' as const), by: fc.integer({ min: 0, max: 4 }) }),
      fc.record({ do: fc.constant('wait' as const) }),
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), async (steps) => {
        const { raft, clock, rsm, memory } = await make();
        const outcomes: { readonly name: string; readonly outcome: Promise<Submitted<number>> }[] = [];
        for (const one of steps) {
          if (one.do === 'submit') {
            const name = `c${outcomes.length}`;
            outcomes.push({ name, outcome: rsm.submit(name) });
          } else if (one.do === 'commit') raft.commit(Math.min(raft.entries.length, raft.committed + one.by));
          else if (one.do === 'wait') await clock.advance(25);
          else {
            const from = Math.max(raft.committed + 1, raft.entries.length + 1 - one.by);
            raft.overwrite(from, raft.term + 1, ['foreign']);
          }
          await settle();
        }
        raft.isLeader = false;
        await clock.advance(25);
        await clock.advance(25);
        for (const { name, outcome } of outcomes) {
          expect(await isPending(outcome)).toBe(false);
          const known = await outcome;
          if (known.kind === 'applied') expect(memory.told[known.result - 1]).toBe(name);
        }
      }),
      { numRuns: 150 },
    );
  });
});

describe('snapshots', () => {
  it('are taken when the log reaches its limit, with the state up to that entry', async () => {
    const { raft, rsm } = await make({ maxLogBytes: 100 });
    for (let i = 0; i < 20; i++) void rsm.submit(`command ${i}`);
    await settle();
    raft.commit();
    expect(raft.snapshots.length).toBeGreaterThan(2);
    for (const { index, data } of raft.snapshots) expect(data).toHaveLength(index);
  });

  it('are never taken without a limit', async () => {
    const { raft, rsm } = await make();
    for (let i = 0; i < 100; i++) void rsm.submit('x'.repeat(100));
    await settle();
    raft.commit();
    expect(raft.snapshots).toEqual([]);
  });
});

describe('read', () => {
  it('through the log waits for its own entry', async () => {
    const { raft, rsm, memory } = await make();
    const read = rsm.read(() => memory.told.length);
    expect(await isPending(read)).toBe(true);
    raft.commit();
    expect(await read).toEqual({ kind: 'answered', value: 0 });
  });

  it('with readIndex waits for that index to be applied, and adds nothing to the log', async () => {
    const { raft, rsm, memory } = await make({ reads: 'index' });
    void rsm.submit('a');
    await settle();
    raft.index = 1;
    const read = rsm.read(() => [...memory.told]);
    expect(await isPending(read)).toBe(true);
    raft.commit();
    expect(await read).toEqual({ kind: 'answered', value: ['a'] });
    expect(raft.entries).toHaveLength(1);
  });

  it('with readIndex fails if Raft rejects it', async () => {
    const { rsm } = await make({ reads: 'index' });
    expect(await rsm.read(() => 0)).toEqual({ kind: 'not-leader' });
  });

  it('with a lease calls readIndex only when the lease has expired', async () => {
    const { raft, rsm } = await make({ reads: 'lease', clockDriftBound: 0.01 });
    raft.lease = 0;
    expect(await rsm.read(() => 'leased')).toEqual({ kind: 'answered', value: 'leased' });
    raft.lease = undefined;
    expect(await rsm.read(() => 'not')).toEqual({ kind: 'not-leader' });
    raft.index = 0;
    expect(await rsm.read(() => 'asked')).toEqual({ kind: 'answered', value: 'asked' });
    expect(raft.options.clockDriftBound).toBe(0.01);
  });
});

describe('a new leader', () => {
  it('submits a no-op in its term', async () => {
    const { raft, memory } = await make();
    raft.options.onLeader?.(1);
    await settle();
    raft.commit();
    expect(raft.entries).toHaveLength(1);
    expect(memory.told).toEqual([]);
  });
});
