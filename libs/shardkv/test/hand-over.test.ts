import { SHARDS, shardOf } from '@lockstep/api';
import type { ShardConfiguration } from '@lockstep/api';
import { SWEEP, type Sweep, type Write } from '@lockstep/rsm';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { changed, NO_CONFIGURATION } from '../src/controller/configurations.ts';
import type { Arrival } from '../src/group/ownership.ts';
import { GroupMachine } from '../src/group/machine.ts';

const GROUPS = [1, 2, 3] as const;

/** How many shards the test writes and moves. With fewer shards, each one sees more events. */
const BUSY = 2;

/** One key in each shard. */
const KEYS = Array.from({ length: SHARDS }, (_, shard) => keyOf(shard));

function keyOf(shard: number): string {
  for (let i = 0; ; i++) if (shardOf(`k${i}`) === shard) return `k${i}`;
}

/** The next event. A number selects one of the possible events. */
type Step =
  | { readonly kind: 'change'; readonly choice: number }
  | { readonly kind: 'learn'; readonly group: number; readonly many: number }
  | { readonly kind: 'send'; readonly choice: number }
  | { readonly kind: 'deliver'; readonly choice: number }
  | { readonly kind: 'write'; readonly shard: number; readonly group: number }
  | { readonly kind: 'restart'; readonly group: number };

const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ kind: fc.constant('change' as const), choice: fc.nat() }),
  fc.record({
    kind: fc.constant('learn' as const),
    group: fc.constantFrom(...GROUPS),
    many: fc.integer({ min: 1, max: 3 }),
  }),
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('send' as const), choice: fc.nat() }) },
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('deliver' as const), choice: fc.nat() }) },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant('write' as const),
      shard: fc.nat({ max: BUSY - 1 }),
      group: fc.constantFrom(...GROUPS),
    }),
  },
  fc.record({ kind: fc.constant('restart' as const), group: fc.constantFrom(...GROUPS) }),
);

/** A message between groups. It is never removed, so it can be delivered again at any time. */
type Message =
  | { readonly kind: 'arrival'; readonly from: number; readonly to: number; readonly arrival: Arrival }
  | { readonly kind: 'thanks'; readonly to: number; readonly shard: number; readonly hop: number };

/** Three groups, a controller, and a network that keeps every message and delivers them in any order. */
class World {
  readonly configurations: ShardConfiguration[] = [NO_CONFIGURATION];
  readonly groups = new Map<number, GroupMachine>(GROUPS.map((group) => [group, new GroupMachine(group)]));
  readonly messages: Message[] = [];
  /** How often each shard's key has been written. */
  readonly written = Array.from({ length: SHARDS }, () => 0);
  #writes = 0;

  group(number: number): GroupMachine {
    const machine = this.groups.get(number);
    if (machine === undefined) throw new Error(`no group ${number}`);
    return machine;
  }

  take(next: Step): void {
    switch (next.kind) {
      case 'change':
        return this.#change(next.choice);
      case 'learn':
        return this.learn(next.group, next.many);
      case 'send':
        return this.#send(next.choice);
      case 'deliver':
        return this.#deliver(this.#recent(next.choice));
      case 'write':
        return this.#write(next.group, next.shard);
      case 'restart': {
        const restored = new GroupMachine(next.group);
        restored.restore(structuredClone(this.group(next.group).snapshot()));
        this.groups.set(next.group, restored);
      }
    }
  }

  /** Gives a group the configurations that follow its current one. */
  learn(group: number, many: number): void {
    const machine = this.group(group);
    const from = machine.ownership.configuration.number + 1;
    machine.apply({ kind: 'configure', configurations: this.configurations.slice(from, from + many) });
  }

  /** Finishes all pending work and delivers all messages. */
  settle(): void {
    for (let round = 0; round < 4 * this.configurations.length + 8; round++) {
      for (const group of GROUPS) this.learn(group, 100);
      const seen = this.messages.length;
      for (const [from, machine] of this.groups) {
        for (const leaving of machine.ownership.leaving) this.#sendOne(from, leaving.shard);
      }
      for (let i = seen; i < this.messages.length; i++) this.#deliver(this.messages[i]);
    }
  }

  serving(shard: number): number[] {
    return GROUPS.filter((group) => this.group(group).ownership.served(shard) !== undefined);
  }

  #change(choice: number): void {
    const latest = this.configurations.at(-1) ?? NO_CONFIGURATION;
    const members = Object.keys(latest.groups).map(Number);
    const group = GROUPS[choice % GROUPS.length] ?? 1;
    const isMove = (choice >> 3) % 3 > 0 && members.includes(group);
    const shard = (choice >> 5) % BUSY;
    const change = isMove
      ? ({ op: 'move', shard, group } as const)
      : members.includes(group)
        ? ({ op: 'leave', groups: [group] } as const)
        : ({ op: 'join', groups: { [group]: [`g${group}`] } } as const);
    this.configurations.push(changed(latest, change));
  }

  #send(choice: number): void {
    const leaving = [...this.groups].flatMap(([from, machine]) =>
      machine.ownership.leaving.flatMap(({ shard }) => (shard < BUSY ? [{ from, shard }] : [])),
    );
    const chosen = leaving[choice % Math.max(1, leaving.length)];
    if (chosen !== undefined) this.#sendOne(chosen.from, chosen.shard);
  }

  #sendOne(from: number, shard: number): void {
    const { ownership } = this.group(from);
    const leaving = ownership.leaving.find((one) => one.shard === shard);
    const contents = ownership.contents(shard);
    if (leaving === undefined || contents === undefined) return;
    const { ownershipEpoch: hop, destination } = leaving;
    const arrival = structuredClone({ shard, hop, since: destination.since, contents });
    this.messages.push({ kind: 'arrival', from, to: destination.group, arrival });
  }

  #deliver(message: Message | undefined): void {
    if (message === undefined) return;
    if (message.kind === 'thanks') {
      const { shard, hop } = message;
      this.group(message.to).apply({ kind: 'handed-over', shard, hop });
      return;
    }
    const { from, to, arrival } = message;
    const outcome = this.group(to).apply({ kind: 'install', arrival: structuredClone(arrival) });
    if (outcome.kind !== 'welcome' || outcome.welcome === 'early') return;
    this.messages.push({ kind: 'thanks', to: from, shard: arrival.shard, hop: arrival.hop });
  }

  /** Picks any message, usually a recent one. */
  #recent(choice: number): Message | undefined {
    const among = choice % 3 === 0 ? this.messages : this.messages.slice(-6);
    return among[choice % Math.max(1, among.length)];
  }

  #write(group: number, shard: number): void {
    const outcome = this.group(group).apply({
      kind: 'write',
      clerk: 'c',
      shard,
      sequence: this.#writes++,
      settledBelow: 0,
      write: { op: 'append', key: KEYS[shard] ?? '', value: '.' },
    });
    if (outcome.kind !== 'written') return;
    const times = (this.written[shard] ?? 0) + 1;
    this.written[shard] = times;
    expect(outcome.version).toBe(times);
  }
}

describe('a handover', () => {
  const steps = fc.array(step, { minLength: 60, maxLength: 200, size: 'max' });

  it('never lets two groups serve a shard or loses a write, despite late and duplicate messages', async () => {
    await fc.assert(
      fc.property(steps, (all) => {
        const world = new World();
        for (const next of all) {
          world.take(next);
          const owners = KEYS.map((_, shard) => world.serving(shard).length);
          expect(Math.max(...owners)).toBeLessThanOrEqual(1);
        }
      }),
      { numRuns: 25 },
    );
  });

  it('ends with every shard complete at its owner and nowhere else', async () => {
    await fc.assert(
      fc.property(steps, (all) => {
        const world = new World();
        for (const next of all) world.take(next);
        world.settle();
        const { shards } = world.configurations.at(-1) ?? NO_CONFIGURATION;
        for (const [shard, owner] of shards.entries()) {
          expect(world.serving(shard)).toEqual(owner === 0 ? [] : [owner]);
          const present = GROUPS.filter((group) => world.group(group).ownership.present(shard) !== undefined);
          expect(present).toHaveLength(owner === 0 ? Math.min(1, present.length) : 1);
          const holder = present[0];
          if (holder === undefined) continue;
          const { store } = world.group(holder).ownership.present(shard) ?? {};
          expect(store?.get(KEYS[shard] ?? '').version).toBe(world.written[shard]);
        }
      }),
      { numRuns: 25 },
    );
  });

  it('does not block the next configuration while a shard waits for an unresponsive owner', () => {
    const world = new World();
    const [first, second, third] = [0, 1, 2];
    world.take({ kind: 'change', choice: first });
    world.take({ kind: 'change', choice: second });
    world.learn(1, 2);
    const gone = world.group(1).ownership.leaving.map(({ shard }) => shard);
    expect(gone.length).toBe(SHARDS / 2);
    world.take({ kind: 'change', choice: third });
    world.learn(1, 1);
    expect(world.group(1).ownership.leaving.some(({ destination }) => destination.group === 3)).toBe(true);
    const staying = KEYS.filter((_, shard) => world.serving(shard).includes(1));
    expect(staying).toHaveLength(SHARDS / 3);
  });

  it('ignores a configuration that is out of order', () => {
    const world = new World();
    world.take({ kind: 'change', choice: 0 });
    world.take({ kind: 'change', choice: 1 });
    const machine = world.group(2);
    machine.apply({ kind: 'configure', configurations: world.configurations.slice(2) });
    expect(machine.ownership.configuration.number).toBe(0);
    expect(machine.ownership.unfrozen).toEqual([]);
    machine.apply({ kind: 'configure', configurations: world.configurations.slice(1) });
    expect(machine.ownership.configuration.number).toBe(2);
    expect(machine.ownership.unfrozen).toEqual([]);
  });
});

describe('a key that was deleted and swept', () => {
  it('repeats no version in the group that its shard moves to', () => {
    const [from, to] = [new GroupMachine(1), new GroupMachine(2)];
    const key = keyOf(0);
    let sequence = 0;
    const write = (machine: GroupMachine, change: Write | Sweep): unknown =>
      machine.apply({
        kind: 'write',
        clerk: 'c',
        shard: 0,
        sequence: sequence++,
        settledBelow: 0,
        write: change,
      });
    const first = changed(NO_CONFIGURATION, { op: 'join', groups: { 1: ['g1'] } });
    const second = changed(first, { op: 'join', groups: { 2: ['g2'] } });
    const third = changed(second, { op: 'move', shard: 0, group: 2 });
    from.apply({ kind: 'configure', configurations: [first] });
    write(from, { op: 'put', key, value: 'a' });
    write(from, { op: 'put', key, value: '' });
    write(from, SWEEP);

    for (const machine of [from, to])
      machine.apply({ kind: 'configure', configurations: [first, second, third] });
    const contents = structuredClone(from.ownership.contents(0));
    if (contents === undefined) throw new Error('the shard is gone');
    expect(contents.entries).toMatchObject({ rows: [] });
    to.apply({ kind: 'install', arrival: { shard: 0, hop: 2, since: 3, contents } });
    expect(write(to, { op: 'put', key, value: 'b' })).toEqual({ kind: 'written', version: 3 });
  });
});
