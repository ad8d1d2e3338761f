import type { KvEntry } from '@lockstep/api';
import type { StoreInput } from '@lockstep/linearizability';
import { about, type Cluster, type Pending } from './cluster.ts';
import { shardsOf, type Config } from './config.ts';
import type { Caller, Outcome } from './driver.ts';
import { upTo } from './names.ts';
import { MAX_LOG_BYTES } from './settings.ts';
import { broken } from './words.ts';

/** How long a test waits for an answer that must not come. */
export const QUIET_MS = 1000;
const CLERKS = 4;
/** How many writes must lead to a snapshot. The second half is slow, because a server may check its log only rarely. */
const SNAPSHOT_WRITES = 200;
/** MIT's test of deletion makes this many Gets before it measures. */
const GETS_AFTER_MOVE = 300;
/** How much of a snapshot may remain once half of the data has moved. */
export const MAX_PERCENT = 85;

/** What a write would be in a store without versions. */
export type PlainWrite = 'put' | 'append';

/** The clerks of a test. The judges check what they read. */
export class Workload {
  /** A key of each shard. */
  readonly keys: readonly string[];
  readonly #cluster: Cluster;
  readonly #clerks: readonly Caller[];

  constructor(cluster: Cluster, clerks = CLERKS) {
    this.#cluster = cluster;
    this.keys = cluster.keys();
    this.#clerks = upTo(clerks).map(() => cluster.caller('c1'));
  }

  /** Returns the keys that a group has in a configuration. */
  keysIn(config: Config, gid: number): string[] {
    return shardsOf(config, gid).flatMap((shard) => this.keys[shard] ?? []);
  }

  /** Begins one call of a clerk. */
  begin(clerk: Caller, input: StoreInput): Promise<Pending<Outcome>> {
    const { run, notation } = this.#cluster;
    return this.#cluster.begin(clerk.node, notation.operation(input), async (client) => {
      const outcome = await client.operate(clerk, input);
      const version = typeof outcome === 'object' ? outcome.version : Number(outcome) || 0;
      run.versions.set(input.key, Math.max(version, run.versions.get(input.key) ?? 0));
      run.answers++;
      return outcome;
    });
  }

  /** Begins a write of a unique value, and leaves it to the judges. */
  beginWrite(clerk: Caller, op: PlainWrite, key: string, bytes = 0): Promise<Pending<Outcome>> {
    const { world, run } = this.#cluster;
    const value = `<${world.nonce().slice(0, 7)}>`.padStart(bytes, '.');
    return this.begin(clerk, this.writeOf(op, key, value, run.versions.get(key) ?? 0));
  }

  /** Returns a new clerk that has read a key. So it may have cached that key's owner, and the owner's leader. */
  async reader(key: string, node = 'c1'): Promise<Caller> {
    const clerk = this.#cluster.caller(node);
    await this.get(clerk, key);
    return clerk;
  }

  /** Reads a key. */
  async get(clerk: Caller, key: string, withinMs?: number): Promise<KvEntry> {
    return (await this.#cluster.end(await this.begin(clerk, { op: 'get', key }), withinMs)) as KvEntry;
  }

  /** Writes a unique value, at the latest version that any clerk has seen. */
  async put(clerk: Caller, key: string, bytes = 0, attempt = 1): Promise<void> {
    const { world, run, notation } = this.#cluster;
    const value = `<${world.nonce().slice(0, 7)}>`;
    const version = run.versions.get(key) ?? 0;
    let filler = '';
    while (filler.length < bytes) filler += world.nonce();
    const input = this.writeOf(version === 0 ? 'put' : 'append', key, filler + value, version);
    const outcome = await this.#cluster.end(await this.begin(clerk, input));
    if (typeof outcome === 'number') return;
    const { version: found } = await this.get(clerk, key);
    if (typeof outcome !== 'string' || found !== version) return;
    const write = { node: clerk.node, operation: notation.operation(input), found };
    await this.#cluster.judgeGivingUp(write, attempt);
    await world.sleep(attempt * 100);
    await this.put(clerk, key, bytes, attempt + 1);
  }

  /** Begins a read of each key, each by a new clerk. */
  beginReads(keys: readonly string[]): Promise<Pending<Outcome>[]> {
    return Promise.all(keys.map((key) => this.begin(this.#cluster.caller('c1'), { op: 'get', key })));
  }

  /** Reads these keys, a few at a time. */
  read(keys = this.keys): Promise<void> {
    return this.#each(keys, (clerk, key) => this.get(clerk, key));
  }

  /** Writes these keys, a few at a time. */
  write(keys = this.keys, bytes = 0): Promise<void> {
    return this.#each(keys, (clerk, key) => this.put(clerk, key, bytes));
  }

  /** Reads these keys, and then writes them. */
  async update(keys = this.keys): Promise<void> {
    await this.read(keys);
    await this.write(keys);
  }

  /** Lets other clerks read and write at random while a script runs. Then it reads all keys. */
  async during(script: () => Promise<void>, keys = this.keys): Promise<void> {
    const { world } = this.#cluster;
    let isOver = false;
    const work = async (clerk: Caller): Promise<void> => {
      while (!isOver) {
        const key = world.draw.pick(keys);
        await (world.draw.chance(0.7) ? this.put(clerk, key) : this.get(clerk, key));
        await world.sleep(world.draw.integer(0, 120));
      }
    };
    const clerks = upTo(CLERKS).map(() => work(this.#cluster.caller('c1')));
    await Promise.all([...clerks, script().then(() => (isOver = true))]);
    await this.read();
  }

  /** Writes keys from `c2`, which gets no replies from a group until a script has ended. */
  async withLostReplies(gid: number, keys: readonly string[], script: () => Promise<void>): Promise<void> {
    const cluster = this.#cluster;
    const { world } = this.#cluster;
    const writers = keys.map((key) => [cluster.caller('c2'), key] as const);
    await Promise.all(writers.map(([clerk, key]) => this.get(clerk, key)));
    for (const node of cluster.servers(gid)) world.network.block(node, 'c2');
    const faults = async (): Promise<void> => {
      await world.sleep(QUIET_MS / 4);
      await script();
      world.network.heal();
    };
    await Promise.all([...writers.map(([clerk, key]) => this.put(clerk, key)), faults()]);
    await this.read(keys);
  }

  /** Stops a group for a moment. Its shards must be unavailable, and all others available. */
  async checkOutage(config: Config, gid: number): Promise<void> {
    const cluster = this.#cluster;
    const own = this.keysIn(config, gid);
    const others = this.keys.filter((key) => !own.includes(key));
    cluster.stop(gid);
    await this.readDuringOutage(others);
    const reads = await this.beginReads(own.slice(0, 2));
    await cluster.world.sleep(QUIET_MS / 2);
    for (const read of reads.filter((one) => 'result' in one))
      cluster.world.fail(
        broken(
          'only the owner serves/down',
          { operation: read.operation, gid, number: config.number },
          about(read),
        ),
      );
    await cluster.start(gid);
    for (const read of reads) await cluster.end(read);
    await this.read(own);
  }

  /** Writes a key until a server of its group has saved a snapshot with all earlier operations. Returns its length. */
  async snapshotSize(gid: number, key: string): Promise<number> {
    const cluster = this.#cluster;
    const { world } = cluster;
    const node = await cluster.leaderOf(gid);
    const snapshots = new Set<string>();
    let writes = 0;
    // The first new snapshot may have been taken before this call.
    while (snapshots.add(cluster.snapshotOn(node).id).size < 3 && writes < SNAPSHOT_WRITES) {
      // A later snapshot would hide that this one was erased.
      if (snapshots.size > 1 && cluster.snapshotOn(node).bytes === 0) break;
      await this.write([key]);
      if (++writes > SNAPSHOT_WRITES / 2) await world.sleep(30);
    }
    const { bytes } = cluster.snapshotOn(node);
    if (bytes === 0) world.fail(cluster.missingSnapshot(node, writes, snapshots.size > 1));
    return bytes;
  }

  /** Makes a group's log exceed its limit. In the middle of a move, the group may refuse, and take no snapshot. */
  async provokeSnapshot(gid: number, key: string): Promise<void> {
    const cluster = this.#cluster;
    const node = await cluster.leaderOf(gid);
    const latest = (): string => cluster.snapshotOn(node).id;
    const before = latest();
    const write = await this.beginWrite(cluster.caller('c1'), 'put', key, MAX_LOG_BYTES);
    await cluster.allowTime(QUIET_MS, () => 'result' in write && latest() !== before);
    if (cluster.snapshotOn(node).bytes === 0) await this.snapshotSize(gid, key);
  }

  /** Checks that a group's snapshot shrinks when half of its shards move away. */
  async checkDeletion(gid: number, move: () => Promise<Config>): Promise<void> {
    const { world } = this.#cluster;
    const large = [1, 2].flatMap((set) => this.#cluster.keys(set));
    await this.write(large, 1000);
    const before = await this.snapshotSize(gid, this.keys[0] ?? '');
    const [kept = ''] = this.keysIn(await move(), gid);
    await this.read();
    let percent = Infinity;
    // MIT's tests measure after 9 s up to 2024, and then after their Gets. We stop as soon as the snapshot has shrunk.
    const waits = [
      () => world.sleep(QUIET_MS),
      () => world.sleep(8 * QUIET_MS),
      async () => {
        for (const _ of upTo(GETS_AFTER_MOVE)) await this.read([kept]);
      },
    ];
    for (const wait of waits) {
      if (percent <= MAX_PERCENT) break;
      await wait();
      percent = Math.round((100 * (await this.snapshotSize(gid, kept))) / before);
    }
    if (percent > MAX_PERCENT)
      world.fail(broken('snapshot size/moved shards', { gid, percent }, { kind: 'budget' }));
    // Only now, because a table of duplicates may keep the replies.
    await this.read(large);
  }

  /** Returns the operation that writes a value. MIT's design up to 2024 has other operations. */
  protected writeOf(_op: PlainWrite, key: string, value: string, version: number): StoreInput {
    return { op: 'put-if', key, value, version };
  }

  /** Reads the keys of the groups that are up. */
  protected readDuringOutage(keys: readonly string[]): Promise<void> {
    return this.read(keys);
  }

  async #each(
    keys: readonly string[],
    call: (clerk: Caller, key: string) => Promise<unknown>,
  ): Promise<void> {
    const left = keys.values();
    await Promise.all(
      this.#clerks.map(async (clerk) => {
        for (const key of left) await call(clerk, key);
      }),
    );
  }
}
