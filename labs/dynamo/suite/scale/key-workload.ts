import type { NodeId } from '@lockstep/api';
import { uniformDelay } from '@lockstep/test-harness/faults';
import type { ClientRead } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { QUIET_MS } from '../shared/limits.ts';
import { among, LENIENT_WAIT } from './stage.ts';
import type { Stage } from './stage.ts';
import {
  boundBalance,
  boundContents,
  boundDifference,
  boundOutage,
  boundRemaining,
  boundIdleTraffic,
  holdsOnly,
} from './costs.ts';
import type { Contents } from './costs.ts';
import type { Plan } from './plan.ts';
import { below } from '../shared/steps.ts';
import type { Workload } from './workload.ts';

/** A step writes long values until they add up to this size, and short ones after that. */
const STEP_BYTES = 1_000_000;
/**
 * We measure the costs that depend on key placement only if the value sizes are in this range. One huge value would
 * skew them.
 */
const EVEN_BYTES = { least: 500, most: 4000 };
/** A step has this many long keys, and removes this many of its short ones. */
const FEW = 3;
/** Only this many keys of a step are padded to `keyBytes`, because long keys are slow to simulate. */
const PADDED_KEYS = 200;
/** The traffic between converged replicas is measured only if no key is longer than this. */
const LONG_KEY = 60;
/**
 * Each step writes one key that will be removed and one that will be replaced. The next step removes and replaces
 * them, once every replica has the old version.
 */
const FATES = ['removed', 'replaced'];
/** In a large store, each key is read on only one server at a time, and the servers take turns. */
const MANY_KEYS = 100;
/** Clients read this many keys after a cleanup or a reload. */
const SAMPLE = 16;
/**
 * Marker keys are removed in every cleanup. Their names are so long that leftover tombstones would exceed the disk
 * limit.
 */
const MARKERS = { count: 6, bytes: 1400 };
/** See {@link KeyWorkload.writeBulky}. */
const BULKY = { count: 4, bytes: 20_000 };

/** Clients that use `get`, `put` and `remove`. */
export class KeyWorkload implements Workload {
  readonly #cluster: Cluster;
  readonly #plan: Plan;
  /** True in part B and later, where repairs must be cheap and tombstones must be deleted. */
  readonly #isFrugal: boolean;
  /** Every key so far, with its versions when the replicas last converged. */
  readonly #keys = new Map<string, ClientRead | undefined>();
  /** The current step's keys. */
  #batch: readonly string[] = [];
  #steps = 0;
  /** The removed keys that clients keep reading during a cleanup. */
  #markers: readonly string[] = [];
  /** The first read of the frequently written key. Clients keep using its context. */
  #oldest: ClientRead | undefined;
  /**
   * The state of the key to which clients repeatedly write the same value: its expected number of versions, and its
   * last read.
   */
  #equal: { count: number; read?: ClientRead } = { count: 0 };

  constructor(cluster: Cluster, plan: Plan, isFrugal: boolean) {
    this.#cluster = cluster;
    this.#plan = plan;
    this.#isFrugal = isFrugal;
  }

  async begin(stage: Stage): Promise<void> {
    const { cluster, step, quorum, copies } = stage;
    const { keys, nameBytes, keyBytes } = step.scale;
    const number = ++this.#steps;
    const lengthAt = (i: number): number => {
      if (i < 2 * FEW) return i % 2 === 0 ? nameBytes : 0;
      return i < PADDED_KEYS ? keyBytes : 0;
    };
    this.#batch = below(keys).map((i) => this.#name(`${number}.${i}`.padStart(lengthAt(i), '_')));
    if (stage.isLocal || 2 * quorum <= copies || stage.extraMs > 0) return;
    // The quorums overlap, so without faults every read sees the last write (Dynamo §4.5).
    cluster.network.use(uniformDelay(0, 20));
    for (const i of below(FEW)) {
      const key = this.#use(`overlap${i}`);
      await this.#replace(cluster.at(step.busy + i), key);
      await cluster.readEverywhere([key]);
    }
    stage.apply();
  }

  async fill(stage: Stage, servers: readonly NodeId[]): Promise<void> {
    const { cluster, step } = stage;
    const { busy, rotates, scale } = step;
    const serverFor = (i: number): NodeId => among(servers, busy + (rotates || i < 2 * FEW ? i : 0));
    for (const key of this.#batch) this.#keys.set(key, undefined);
    await stage.each(this.#batch, (key, i) =>
      cluster.put(serverFor(i), key, undefined, this.#bytes(stage, i)),
    );
    await stage.each(FATES, (fate, i) => cluster.put(serverFor(i), this.#use(`${fate}${this.#steps}`)));
    const crowded = this.#use('crowded');
    const known = this.#keys.get(crowded);
    await stage.each(below(scale.versions), (i) => cluster.put(serverFor(i), crowded, known));
    const { read } = this.#equal;
    const count = 1 + (this.#steps % 2);
    await stage.each(below(count), (i) =>
      cluster.writeText(serverFor(i), this.#name('equal'), this.#plan.text, read),
    );
    this.#equal = { count };
  }

  async change(stage: Stage, servers: readonly NodeId[]): Promise<void> {
    const { cluster, step } = stage;
    // Change the first and last keys of the batch, because a server forwards those first and last.
    const changed = this.#batch.filter((_, i, all) => i < 2 * FEW || i === all.length - 1);
    await stage.each(changed, async (key, i) => {
      const read = await cluster.read(among(servers, step.busy + i), key);
      const server = among(servers, step.busy + i + (i >> 1));
      if (i % 2 === 1) await cluster.remove(server, key, read);
      else if (i !== 2) await cluster.put(server, key, read, this.#bytes(stage, i));
    });
    await stage.each(this.#steps === 1 ? [] : FATES, (fate, i) => {
      const key = this.#name(`${fate}${this.#steps - 1}`);
      const [server, read] = [among(servers.toReversed(), i), this.#keys.get(key)];
      return fate === 'removed' ? cluster.remove(server, key, read) : cluster.put(server, key, read);
    });
    if (this.#oldest !== undefined)
      await cluster.put(among(servers, step.busy), this.#use('busy'), this.#oldest);
  }

  /** Replaces or removes every key of the step. Call this after {@link readKeys}. */
  async changeAll(stage: Stage, server: NodeId): Promise<void> {
    const { cluster } = stage;
    await stage.each(this.#batch, (key, i) => {
      const read = this.#keys.get(key);
      return i % 3 === 0
        ? cluster.remove(server, key, read)
        : cluster.put(server, key, read, this.#bytes(stage, i));
    });
  }

  async rewrite(_: Stage, server: NodeId): Promise<void> {
    await this.#replace(server, this.#use('busy'));
  }

  request(server: NodeId, turn: number): Promise<unknown> {
    const key = this.#use(`small${turn % 4}`);
    const read = this.#keys.get(key);
    if (turn % 4 === 1) return this.#cluster.read(server, key);
    const isRemoval = turn % 4 === 3 && read !== undefined && read.values.length > 0;
    return isRemoval ? this.#cluster.remove(server, key, read) : this.#cluster.put(server, key, read);
  }

  read(server: NodeId, turn: number): Promise<unknown> {
    const other = turn % 4 === 1 ? `missing${turn}` : `removed${this.#steps - 1}`;
    const marker = this.#markers[turn % (MARKERS.count + 1)];
    return this.#cluster.read(server, marker ?? this.#name(turn % 2 === 0 ? 'busy' : other));
  }

  async readKeys(
    stage: Stage,
    servers: readonly NodeId[],
    keys: readonly string[] = [...this.#keys.keys()],
  ): Promise<void> {
    const { cluster, step } = stage;
    const settled = cluster.nextSettled();
    // The servers that were away come first, because they had the most to catch up on.
    const suspects = step.faults.map(({ first }) => cluster.at(first)).filter((one) => servers.includes(one));
    const readersOf = (i: number): readonly NodeId[] =>
      i < MANY_KEYS ? servers : [among([...suspects, ...servers], i)];
    const reads = keys.flatMap((key, i) => readersOf(i).map((server) => ({ key, server })));
    for (let from = 0; from < reads.length; from += MANY_KEYS) {
      const some = reads.slice(from, from + MANY_KEYS);
      await Promise.all(
        some.map(async ({ key, server }) => this.#keys.set(key, await cluster.read(server, key, settled))),
      );
    }
    await Promise.all(servers.map((server) => this.#readEqualValues(server)));
    this.#oldest ??= this.#keys.get(this.#name('busy'));
  }

  glance(stage: Stage): Promise<void> {
    const keys = [...this.#keys.keys()];
    const stride = Math.ceil(keys.length / SAMPLE);
    return this.readKeys(
      stage,
      this.#cluster.servers,
      keys.filter((_, i) => i % stride === 0),
    );
  }

  /** Adds a version to each of a few keys. The values are so large that every extra or missing copy shows on disk. */
  async writeBulky(servers: readonly NodeId[]): Promise<void> {
    const keys = below(BULKY.count).map((i) => this.#use(`bulky${i}`));
    await Promise.all(
      keys.map((key, i) => this.#cluster.put(among(servers, i), key, undefined, BULKY.bytes)),
    );
  }

  /** Checks that the disks hold the right number of copies. Call this after {@link readKeys}. */
  measureDisks(stage: Stage): Promise<void> {
    return boundContents(stage, this.#contents([...this.#keys.keys()]));
  }

  async measure(stage: Stage): Promise<void> {
    const { cluster, step } = stage;
    const { valueBytes, keys, duplicateMs } = step.scale;
    await this.measureDisks(stage);
    if (!this.#isFrugal) return;
    // Skip this measurement if there are late duplicates or long keys, because both increase the traffic.
    const hasLongKeys = [...this.#keys.keys()].some((key) => key.length > LONG_KEY);
    if (duplicateMs === 0 && !hasLongKeys) await boundIdleTraffic(cluster);
    if (valueBytes < EVEN_BYTES.least || valueBytes > EVEN_BYTES.most) return;
    if (!stage.isLocal) return boundBalance(stage, keys);
    const { present } = await stage.cause({ kind: 'cut', size: 'one', first: step.busy });
    const changed = this.#batch.slice(2 * FEW).filter((_, i) => i % (4 << (step.faults[0].first % 6)) === 0);
    await stage.each(changed, (key) => cluster.put(among(present, 0), key, this.#keys.get(key), valueBytes));
    await cluster.world.sleep(1000);
    await stage.repair();
    await boundDifference(stage, { keys: this.#keys.size, changed: changed.length, bytes: valueBytes });
    await this.readKeys(stage, cluster.servers, changed);
  }

  async clear(stage: Stage, isLast: boolean): Promise<void> {
    const { cluster, step } = stage;
    // With part C's options, removing every key of a large store takes too long to simulate. Part B covers that case.
    if (!this.#isFrugal || (!stage.isLocal && this.#keys.size > MANY_KEYS)) return;
    const kept = [
      ...(isLast ? [] : FATES.map((fate) => `${fate}${this.#steps}`)),
      ...(isLast && step.traffic !== 'reads and writes' ? [] : ['busy']),
    ].map((name) => this.#use(name));
    kept.push(...(await this.#writeMarkers(stage)));
    const removed = [...this.#keys].filter(([key]) => !kept.includes(key));
    const sides = await stage.cause(step.faults[0]);
    const { used, present } = sides;
    const serverFor = (i: number): NodeId => among(used, step.busy + (step.rotates ? i : 0));
    // Servers may rewrite each tombstone many times, which keeps their disks busy.
    await stage.withPatience(LENIENT_WAIT, async () => {
      await stage.each(removed, ([key, read], i) => cluster.remove(serverFor(i), key, read));
      await cluster.writeText(serverFor(0), this.#name('equal'), undefined, this.#equal.read);
      // Removing a key that never existed must leave nothing behind either.
      const unknown = this.#name(`${this.#steps}.unknown`.padEnd(MARKERS.bytes, '-'));
      await cluster.remove(serverFor(0), unknown, await cluster.read(serverFor(0), unknown));
    });
    this.#equal = { count: 0 };
    if (step.losesPower) await stage.reboot(present);
    // In a step with long outages, the tombstones wait for the absent servers too.
    if (step.scale.outageMs >= QUIET_MS && present.length < cluster.servers.length) {
      await cluster.world.sleep(QUIET_MS);
      await boundOutage(stage, sides);
    }
    await stage.repair();
    await stage.cleanUp(() => holdsOnly(cluster, kept));
    // Reading a sample is enough, because the disk check also catches removed keys that have reappeared.
    await this.readKeys(stage, cluster.servers, [...kept, ...removed.slice(-SAMPLE).map(([key]) => key)]);
    boundRemaining(stage, this.#contents(kept), MARKERS.count * MARKERS.bytes);
    for (const [key] of removed) this.#keys.delete(key);
    this.#markers = [];
  }

  /**
   * Writes the marker keys and reads them back. Returns the keys whose writes a read missed. That can happen if
   * quorums don't overlap.
   */
  async #writeMarkers(stage: Stage): Promise<string[]> {
    const { cluster, step } = stage;
    const server = cluster.at(step.busy);
    this.#markers = below(MARKERS.count).map((i) =>
      this.#name(`${this.#steps}.${i}`.padEnd(MARKERS.bytes, '-')),
    );
    await stage.each(this.#markers, async (key) => {
      await cluster.put(server, key);
      this.#keys.set(key, await cluster.read(server, key));
    });
    return this.#markers.filter((key) => this.#keys.get(key)?.values.length !== 1);
  }

  #contents(keys: readonly string[]): Contents[] {
    return keys.map((key) => [key, this.#keys.get(key)?.values ?? []]);
  }

  async #readEqualValues(node: NodeId): Promise<void> {
    const key = this.#name('equal');
    const read = await this.#cluster.readText(node, key);
    if (read === undefined) return;
    this.#equal.read = read;
    const given = JSON.stringify(read.values);
    const expected = JSON.stringify(below(this.#equal.count).map(() => this.#plan.text));
    if (given !== expected)
      this.#cluster.world.fail(broken('integrity/equal values', { node, key, given, expected }));
  }

  async #replace(server: NodeId, key: string): Promise<void> {
    await this.#cluster.put(server, key, await this.#cluster.read(server, key));
  }

  /** Returns the length of the value at a position in the batch. */
  #bytes({ step: { scale } }: Stage, position: number): number {
    return position * scale.valueBytes < STEP_BYTES ? scale.valueBytes : 0;
  }

  #name(name: string): string {
    const [prefix, suffix] = this.#plan.affixes;
    return prefix + name + suffix;
  }

  /** Returns a key, and includes it in all later checks. */
  #use(name: string): string {
    const key = this.#name(name);
    this.#keys.getOrInsert(key, undefined);
    return key;
  }
}
