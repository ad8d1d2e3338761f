/* What a client can be waiting for when a quiet period begins. */
import type { KvClerk } from '@lockstep/api';
import { Lcg } from '@lockstep/test-harness/services';
import type { Client, Task } from '../../src/client.ts';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { UnknownOutcomeClerk } from '../../src/unknown-outcome-clerk.ts';
import type { Locker } from '../../src/locker.ts';
import { LOG_BASE_BYTES, LOG_FACTOR, SEQUENCE_MS } from '../shared/limits.ts';

/** One operation, so that no other request can wake a server for it. */
export const SINGLE = ['a get', 'a write', "a new clerk's write"] as const;
/** Operations that start together. They exceed the limit on the log, and no later request triggers a snapshot. */
export const BURSTS = ['gets at once', 'puts at once', 'rejected puts at once'] as const;
/** The client waits for a lock, and its holder releases it. */
export const LOCKS = ['a lock', 'a lock, with unknown outcomes'] as const;

export type Operations = (typeof SINGLE | typeof BURSTS)[number];
export type Locking = (typeof LOCKS)[number];

/** The `maxLogBytes` of a run with snapshots. Each operation of a burst fills that log, and a single one doesn't. */
export const SMALL_LOG_BYTES = 250;
const BURST = 12;
const KEY_LENGTH = Math.ceil((LOG_FACTOR * SMALL_LOG_BYTES + LOG_BASE_BYTES) / (BURST - 2));
const KEY = 'k0';
const UNREACHED_VERSION = 1_000_000;

/** The work of a run. The first client keeps one clerk throughout. */
export class Work {
  readonly #cluster: Cluster;
  #clerk: KvClerk | undefined;
  #version = 0;
  #locks = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Reads the key, which shows the judges what became of the last write. The clerk also finds the leader. */
  readonly readKeys: Task = async (machine) => {
    this.#version = (await this.#clerkOn(machine).get(KEY)).version;
  };

  operations(kind: Operations): Task {
    const token = (): string => this.#cluster.token();
    const write = this.#cluster.draw.pick<(clerk: KvClerk) => Promise<unknown>>([
      (clerk) => clerk.append(KEY, token()),
      (clerk) => clerk.put(KEY, token()),
      (clerk) => clerk.putIf(KEY, token(), this.#version),
    ]);
    const keys = Array.from({ length: BURST }, (_, i) => `k${i}`.padEnd(KEY_LENGTH, '.'));
    return async (machine) => {
      const clerk = this.#clerkOn(machine);
      const start: Record<Operations, () => Promise<unknown>[]> = {
        'a get': () => [clerk.get(KEY)],
        'a write': () => [write(clerk)],
        "a new clerk's write": () => [write(machine.makeClerk())],
        'gets at once': () => keys.map((key) => clerk.get(key)),
        'puts at once': () => keys.map((key) => clerk.put(key, token())),
        'rejected puts at once': () => keys.map((key) => clerk.putIf(key, token(), UNREACHED_VERSION)),
      };
      await Promise.all(start[kind]());
    };
  }

  /** The second client takes a new lock, and the first one starts to wait for it. */
  async contend(kind: Locking): Promise<{ waiting: StartedTask; release: () => Promise<void> }> {
    const cluster = this.#cluster;
    const name = `l${++this.#locks}`;
    const random = new Lcg(cluster.draw.integer(0, 2_147_483_647));
    const handleOn = (machine: Client): Locker => {
      const clerk = machine.makeClerk();
      const doubtful = new UnknownOutcomeClerk(clerk, random, (ms) => machine.sleep(ms), machine.doubted);
      return machine.makeLock(kind === 'a lock' ? clerk : doubtful, name);
    };
    let held: Locker | undefined;
    const onHolder = (what: string, task: Task): Promise<void> =>
      cluster.run(cluster.client(1), what, task, SEQUENCE_MS);
    await onHolder('acquire', (machine) => (held = handleOn(machine)).acquire());
    return {
      waiting: await cluster.begin(cluster.client(0), kind, (machine) => handleOn(machine).acquire()),
      release: () => onHolder('release', async () => held?.release()),
    };
  }

  #clerkOn(machine: Client): KvClerk {
    return (this.#clerk ??= machine.makeClerk());
  }
}
