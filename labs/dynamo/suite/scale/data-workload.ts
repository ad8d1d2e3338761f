import type { DynamoUpdate, NodeId } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import { KEY_BYTES, MEMBER_BYTES, MEMBER_COPIES } from '../shared/limits.ts';
import { among } from './stage.ts';
import type { Stage } from './stage.ts';
import { boundLeftovers } from './costs.ts';
import type { Plan } from './plan.ts';
import { below } from '../shared/steps.ts';
import type { Workload } from './workload.ts';

/** Members that are easy to confuse with each other, with numbers, or with object properties. */
const ODD_MEMBERS = ['', '__proto__', 'a', 'A', 'a ', 'a/b,c', '-a', '1', '01', 'é\n"\u{1d11e}'];
/** Each counter update adds one of these factors times a power of two, so that all sums are exact. */
const FACTORS = [1, -1, 1, 0, -1.5, 0.75, 1, -2];
/** Clients erase at most this many members after a step. */
const ERASED = 40;
/**
 * The number of initial additions that are each followed by an update to the set or the register. After that, only
 * one addition in eight is followed by such an update.
 */
const MIXED_REWRITES = 150;

/**
 * Clients that use `update` and `read`. The judges assume that a server has seen its own updates, and all updates
 * made before the replicas last converged. That assumption can fail for a server that doesn't hold the key. So with
 * part C's options, clients erase and assign only between faults.
 */
export class DataWorkload implements Workload {
  readonly #cluster: Cluster;
  readonly #keys: { readonly counter: string; readonly set: string; readonly register: string };
  readonly #text: string;
  /** The set's members when the replicas last converged. */
  #members: readonly string[] = [];
  /** The members that the current step inserts. */
  #batch: readonly string[] = [];
  #steps = 0;
  #updates = 0;
  #rewrites = 0;

  constructor(cluster: Cluster, { affixes: [prefix, suffix], text }: Plan) {
    this.#cluster = cluster;
    // One name is a prefix of the others.
    const name = `${prefix}data${suffix}`;
    this.#keys = { counter: `${name}1`, set: name, register: `${name}10` };
    this.#text = text;
  }

  async begin(stage: Stage): Promise<void> {
    const { cluster, step } = stage;
    const { members, nameBytes } = step.scale;
    const number = ++this.#steps;
    const names = below(members).map((i) => `${number}.${i}`.padStart(i < 2 ? nameBytes : 0, '_'));
    this.#batch = [...ODD_MEMBERS.filter((_, i) => (i + number) % 3 !== 0), ...names];
    // Assign the test's fixed text only once, because the judges identify assignments by their values.
    const value = number === 2 ? this.#text : this.#value(nameBytes);
    await this.#update(cluster.at(step.busy), { kind: 'assign', value });
    const erased = this.#members.filter((_, i) => i % 3 === 0).slice(0, ODD_MEMBERS.length);
    await stage.each(erased, (member, i) => this.#update(cluster.at(i), { kind: 'erase', member }));
  }

  async fill(stage: Stage, servers: readonly NodeId[]): Promise<void> {
    const { busy, rotates } = stage.step;
    await stage.each(this.#batch, (member, i) =>
      this.#update(among(servers, busy + (rotates || i < ODD_MEMBERS.length ? i : 0)), {
        kind: 'insert',
        member,
      }),
    );
    // Send several additions to each server at once, so that two of them may wait for the same disk write.
    await stage.each(
      servers.flatMap((server) => [server, server, server]),
      (server) => this.#add(stage, server),
    );
  }

  async change(stage: Stage, servers: readonly NodeId[]): Promise<void> {
    const { step, isLocal } = stage;
    await stage.each(this.#batch.slice(0, ODD_MEMBERS.length), async (member, i) => {
      // If the two servers can't reach each other, the insert must survive the later erase.
      if (i % 3 !== 0) await this.#update(among(servers, i >> 1), { kind: 'insert', member });
      if (isLocal && i % 3 !== 1)
        await this.#update(among(servers.toReversed(), i >> 2), { kind: 'erase', member });
    });
    await stage.each(servers, (server) => this.#add(stage, server));
    if (!isLocal || step.isQuiet) return;
    await stage.each(servers, (server) => this.#update(server, { kind: 'assign', value: this.#value() }));
  }

  async rewrite(stage: Stage, server: NodeId): Promise<void> {
    const { step, isLocal } = stage;
    await this.#add(stage, server);
    if (++this.#rewrites > MIXED_REWRITES && this.#rewrites % 8 !== 0) return;
    if (!isLocal) return this.#update(server, { kind: 'insert', member: 'again' });
    if (step.isQuiet) return this.#update(server, { kind: 'assign', value: this.#value() });
    if (this.#updates % 4 !== 0) return;
    const member = `passing ${this.#updates}`;
    for (const kind of ['insert', 'erase'] as const) await this.#update(server, { kind, member });
  }

  request(server: NodeId, turn: number): Promise<unknown> {
    if (turn % 3 === 1) return this.read(server, 0);
    return this.#update(
      server,
      turn % 3 === 0 ? { kind: 'add', amount: 1 } : { kind: 'insert', member: 'small' },
    );
  }

  read(server: NodeId, turn: number): Promise<unknown> {
    const { counter, set, register } = this.#keys;
    const key = [counter, `missing${turn}`, counter, register, counter, set][turn % 6];
    return this.#cluster.readData(server, key ?? counter);
  }

  async readKeys({ cluster }: Stage, servers: readonly NodeId[]): Promise<void> {
    const settled = cluster.nextSettled();
    for (const key of [...Object.values(this.#keys), 'missing']) {
      const answers = await Promise.all(servers.map((server) => cluster.readData(server, key, settled)));
      if (key !== this.#keys.set) continue;
      for (const { members } of answers.flatMap((data) => data ?? [])) {
        this.#members = members.toSorted();
        cluster.world.bound('duplicate set members', members.length - new Set(members).size, {
          atMost: 0,
        });
      }
    }
  }

  glance(stage: Stage): Promise<void> {
    return this.readKeys(stage, this.#cluster.servers);
  }

  /** Does nothing, because a set may keep its erased members for a while. Only {@link clear} measures the disks. */
  measure(): Promise<void> {
    return Promise.resolve();
  }

  async clear(stage: Stage, isLast: boolean): Promise<void> {
    const { cluster, step } = stage;
    const server = cluster.at(step.busy);
    const erased = this.#members.filter((_, i) => isLast || i % 2 === 0).slice(0, ERASED);
    await stage.each(erased, (member) => this.#update(server, { kind: 'erase', member }));
    await this.#update(server, { kind: 'assign', value: this.#value() });
    await stage.cleanUp();
    await this.readKeys(stage, cluster.servers);
    const members = this.#members.reduce(
      (sum, member) => sum + MEMBER_BYTES + MEMBER_COPIES * member.length,
      0,
    );
    boundLeftovers(cluster, 'bytes on disk for a counter, a register and a set', 3 * KEY_BYTES + members);
  }

  #add({ step }: Stage, server: NodeId): Promise<void> {
    const factor = FACTORS[this.#updates++ % FACTORS.length] ?? 0;
    return this.#update(server, {
      kind: 'add',
      amount: factor * Number(1n << BigInt(step.scale.amountBits)),
    });
  }

  /** Returns a new value for the register. */
  #value(length = 0): string {
    return `value ${++this.#updates}`.padStart(length, '_');
  }

  #update(server: NodeId, update: DynamoUpdate): Promise<void> {
    const { counter, set, register } = this.#keys;
    const key = { add: counter, insert: set, erase: set, assign: register }[update.kind];
    return this.#cluster.update(server, key, update);
  }
}
