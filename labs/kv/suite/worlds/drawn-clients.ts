import { sizeOf } from '@lockstep/api';
import type { KvClerk } from '@lockstep/api';
import { Lcg } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { Client, Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { ignoreUnknownOutcome } from '../../src/load.ts';
import { CLIENT_BYTES, KEY_BYTES, RESULT_BYTES } from '../shared/limits.ts';

/** The choices for the clients of a randomized test. */
export const CLIENTS = {
  clients: [2, 2, 3, 5],
  keys: [2, 3, 17],
  /** The style of keys and values; see {@link ODD_KEYS}. */
  texts: ['plain', 'plain', 'odd'],
  /** How many operations a clerk has in flight, and how long it waits between them. */
  width: [1, 1, 2, 4],
  restMs: [20, 50, 200, 400],
  /** Whether every second client only reads. Such a client keeps going while writes are blocked. */
  hasReaders: [false, true, true],
  /** After this many operations, a new clerk replaces the old one on the same machine. 0 means never. */
  visits: [0, 1, 1, 6],
} as const;

type Habits = Omit<Drawn<typeof CLIENTS>, 'clients'>;

const READER_REST_MS = 50;

/** Keys that break code which splits, trims or compares them, or uses them as property names. */
const ODD_KEYS = [
  'constructor',
  '',
  'toString',
  '0',
  '00',
  'k/0',
  'k',
  'k ',
  'K',
  '__proto__',
  'k,0',
  'k:0',
  'é',
];
/** The key that clients take turns appending to. */
const TURNS = 'turns';
const ODD_VALUE = '"\\\n, |:é ';

/** The size of the longest token. */
const TOKEN_BYTES = 40;

/** The clients of a run. A long-lived clerk keeps its session across all loads. */
export class DrawnClients {
  readonly #cluster: Cluster;
  readonly #drawn: Habits;
  readonly #staying = new Map<Client, KvClerk>();
  #valueBytes = 0;
  #made = 0;
  #news = 0;

  constructor(cluster: Cluster, drawn: Habits) {
    this.#cluster = cluster;
    this.#drawn = drawn;
  }

  /** Runs mixed operations, or only reads, until the machine is stopped. */
  load(seed: number, place: number): Task {
    const { width, hasReaders } = this.#drawn;
    const isReader = hasReaders && place % 2 === 0;
    return async (machine) => {
      const thread = (_: unknown, i: number): Promise<void> =>
        this.#thread(machine, new Lcg(seed + i), isReader);
      await Promise.all(Array.from({ length: isReader ? 1 : width }, thread));
    };
  }

  /** Reads every key once, so that the judges can check the values against the history. */
  readonly readKeys: Task = async (machine) => {
    const clerk = this.staying(machine);
    const keys = [TURNS, ...Array.from({ length: this.#drawn.keys }, (_, place) => this.#key(place))];
    const entries = await Promise.all(keys.map((key) => clerk.get(key)));
    this.#valueBytes = entries.reduce((sum, { value }) => sum + sizeOf(value), 0);
  };

  /** How many bytes of state a server needs, as of the last {@link readKeys}. */
  get stateBytes(): number {
    const { keys, width } = this.#drawn;
    return (
      this.#valueBytes +
      (keys + 2 + this.#news) * KEY_BYTES +
      this.#news * 2 * TOKEN_BYTES +
      this.#made * (CLIENT_BYTES + width * RESULT_BYTES)
    );
  }

  /** Returns a machine's long-lived clerk. */
  staying(machine: Client): KvClerk {
    return this.#staying.getOrInsertComputed(machine, () => this.make(machine));
  }

  /** Reads the key that {@link news} writes, using a clerk that has already made a read. */
  readonly glance: Task = async (machine) => {
    await this.staying(machine).get(`news ${this.#news}`);
  };

  /** Reads the same key with new clerks. */
  readonly meet: Task = async (machine) => {
    const key = `news ${this.#news}`;
    await Promise.all([1, 2].map(() => this.make(machine).get(key)));
  };

  /** Appends to a fresh key with two new clerks, to improve the odds that one of them tries the leader first. */
  readonly news: Task = async (machine) => {
    const key = `news ${++this.#news}`;
    await Promise.all(
      [1, 2].map(() => ignoreUnknownOutcome(() => this.make(machine).append(key, this.#token()))),
    );
  };

  /** Appends to an append-only key. */
  append(clerk: KvClerk): Promise<number> {
    return clerk.append(TURNS, this.#token());
  }

  #key(place: number): string {
    return (this.#drawn.texts === 'odd' ? ODD_KEYS[place] : undefined) ?? `k${place}`;
  }

  #token(): string {
    const token = this.#cluster.token();
    // The judges find tokens in a value by their first and last characters.
    return this.#drawn.texts === 'odd' ? `<${ODD_VALUE}${token.slice(1)}` : token;
  }

  make(machine: Client): KvClerk {
    this.#made++;
    return machine.makeClerk();
  }

  async #thread(machine: Client, random: Lcg, isReader: boolean): Promise<void> {
    const { keys, visits, width } = this.#drawn;
    const restMs = isReader ? READER_REST_MS : this.#drawn.restMs * width;
    let clerk = this.staying(machine);
    for (let done = 1; !machine.isStopping; done++) {
      const place = random.below(keys);
      const key = this.#key(place);
      if (isReader) await clerk.get(key);
      else await ignoreUnknownOutcome(() => this.#operate(clerk, key, place % 2 === 0, random));
      if (!isReader && visits > 0 && done % visits === 0) clerk = this.make(machine);
      await machine.sleep(random.below(restMs * 10) / 10);
    }
  }

  /** Even-numbered keys are append-only, so no put can hide a lost or repeated write. */
  async #operate(clerk: KvClerk, key: string, isAppendOnly: boolean, random: Lcg): Promise<unknown> {
    const choice = random.below(10);
    const value = isAppendOnly || random.below(4) > 0 ? this.#token() : '';
    if (choice < 4) return clerk.get(key);
    if (isAppendOnly || choice < 6) return clerk.append(key, value);
    if (choice < 7) return clerk.put(key, value);
    const { version } = await clerk.get(key);
    // Sometimes ask for a version that is too old or too new.
    return clerk.putIf(key, value, Math.max(0, version + random.below(4) - 1));
  }
}
