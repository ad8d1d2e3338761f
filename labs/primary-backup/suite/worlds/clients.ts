import type { Cluster } from '../../src/cluster.ts';
import { NoAnswer, stalledSince } from '../../src/kv-clients.ts';
import { INSTRUCTIONS_PER_MS, MAX_WAITING_PACKETS } from '../../src/numbers.ts';
import { awaitedByClients } from '../../src/unfinished.ts';
import { broken } from '../../src/words.ts';

/** How long a client of the gauge guest waits before it resends its packet, in ms. */
const REPEAT_MS = 100;

/** The deadline for an answer in ms, whatever faults a round has injected. */
const PATIENCE_MS = 12_000;

/** The retry interval for the disk guest, in ms. It is long because every retry starts another pass. */
const PASS_REPEAT_MS = 3_000;

/** After this many requests, a client slows down to `REST_MS`, because running the guest takes real time. */
const FREQUENT = 6;
const REST_MS = { kv: 60, disk: 400, gauge: 400 } as const;

/** The instructions in a long piece of work, which takes 50 ms. */
const LONG_WORK = 1_000_000;

/** See `ReplicaOptions.maxWaitingPackets`. */
const WAITING = 'packets waiting for the guest';

/** The number of packets in an occasional burst to the gauge. */
const BURST = 100;

/** The longest time that the gauge computes during a burst, in ms. This takes real time too. */
const COMPUTING_MS = 60;

/** Makes one request. `number` is unique across all clients. */
type Ask = (cluster: Cluster, client: number, number: number) => Promise<void>;

export type GuestName = 'kv' | 'disk' | 'gauge';

/** The request that each guest gets. */
const ASK: Readonly<Record<GuestName, Ask>> = {
  async kv({ kv, world }, client, number) {
    if (number % 2 === 0) return kv.mixed(client, 1);
    // Long values under many keys make the machine slow to copy.
    const [key, value] = [`key ${number % 100}`, world.nonce().repeat(30)];
    await kv.request(client, { operation: 'put', key, value, ttlMs: world.draw.pick([300, 60_000]) });
  },
  disk: ({ disk }, client, number) => disk.pass(client, number),
  async gauge(cluster, _client, number) {
    const { gauge, world } = cluster;
    // Don't wait for answers to these packets, because they may be lost.
    for (let i = 0; number % 5 === 3 && i < BURST; i++) {
      gauge.send(BURST * number + i, 100);
      await world.sleep(0.5);
    }
    const work = number % 8 === 1 ? LONG_WORK : world.draw.pick([100, 5_000, 60_000]);
    await untilAnswered(cluster, number, work);
  },
};

/** Asks the gauge to run `work` instructions, and resends the packet until it is answered. */
export async function untilAnswered(cluster: Cluster, number: number, work: number): Promise<void> {
  const { gauge, kv, network, world } = cluster;
  let began = world.now;
  const pause = (): number => (world.now - began > 20 ? 5 : 1);
  for (let sent = -Infinity; !gauge.answers.has(number); await world.sleep(pause())) {
    if (network.isQuiet) began += await network.endOfQuiet();
    if (gauge.answers.has(number)) return;
    if (world.now - began > kv.patienceMs) {
      const values = { number, waited: kv.patienceMs, destination: awaitedByClients(cluster) };
      const silence = broken('availability/packet', values, stalledSince(began));
      if (kv.mayBeLost) throw new NoAnswer(silence);
      world.fail(silence);
    }
    if (world.now - sent < REPEAT_MS) continue;
    sent = world.now;
    gauge.send(number, work);
  }
}

/** The clients and their pace. */
interface Load {
  readonly guest: GuestName;
  readonly clients: number;
  readonly restMs: number;
  /** The minimum number of requests per client. */
  readonly least: number;
}

/** Clients that send one request after another to any of the guests. */
export class Clients {
  readonly #cluster: Cluster;
  readonly #kind: Load;
  #asked = 0;
  #soundUntilMs = 0;
  /**
   * The number of packets that the live server was holding when the load began: read from its network card, but not
   * yet delivered to the guest.
   */
  #waiting = { epoch: 0, packets: 0 };
  #isOver = true;
  #isLost = false;
  #working: readonly Promise<void>[] = [];

  constructor(cluster: Cluster, kind: Load) {
    this.#cluster = cluster;
    this.#kind = kind;
    cluster.kv.patienceMs = PATIENCE_MS;
    cluster.kv.takesTime = true;
    cluster.disk.patienceMs = PATIENCE_MS;
    cluster.disk.repeatMs = PASS_REPEAT_MS;
    cluster.disk.lookMs = 5;
  }

  /** Returns a request number that hasn't been used. */
  nextNumber(): number {
    return ++this.#asked;
  }

  /** Sets whether the service may be lost. If so, a missing answer isn't a failure. */
  mayBeLost(mayBeLost: boolean): void {
    this.#cluster.kv.mayBeLost = mayBeLost;
    this.#cluster.disk.mayBeLost = mayBeLost;
  }

  /** @param soundUntilMs the time until which the cluster was healthy. */
  begin(restMs = this.#kind.restMs, soundUntilMs = this.#cluster.world.now): void {
    this.#soundUntilMs = soundUntilMs;
    this.#waiting = { epoch: this.#cluster.storage.epoch, packets: this.#cluster.waitingPackets };
    const { guest, clients } = this.#kind;
    // The disk guest makes one pass at a time.
    const count = guest === 'disk' ? 1 : clients;
    this.#isOver = false;
    this.#working = Array.from({ length: count }, (_, i) =>
      this.#cluster.world.spawn(() => this.#work(i + 1, restMs)),
    );
  }

  /** Sends `packets` packets to the guest over `forMs`. The gauge guest is kept busy meanwhile. */
  async burst(packets: number, forMs: number): Promise<void> {
    const { world, gauge, network, storage } = this.#cluster;
    const { epoch, packets: before } = this.#waiting;
    const isComputing = packets > 0 && this.#kind.guest === 'gauge';
    if (isComputing) gauge.send(0, Math.min(forMs, COMPUTING_MS) * INSTRUCTIONS_PER_MS);
    for (let i = 0; i < packets; i++) {
      // No guest answers these packets.
      network.fromClient(new Uint8Array(1 + (i % 4)), 0.1);
      await world.sleep(forMs / packets);
    }
    if (packets === 0) await world.sleep(forMs);
    // A server that is no longer live drops the packets that it has taken.
    if (storage.epoch !== epoch || !storage.isHeld) return;
    world.bound(WAITING, this.#cluster.waitingPackets - before, { atMost: MAX_WAITING_PACKETS });
  }

  /** Ends the load once each client has made a few requests. Returns false if the service is lost. */
  async end(): Promise<boolean> {
    this.#isOver = true;
    await Promise.all(this.#working);
    if (this.#isLost) {
      const text = 'no server is left that has the machine';
      this.#cluster.network.observe({ kind: 'gave-up', text, soundUntilMs: this.#soundUntilMs });
      return false;
    }
    this.mayBeLost(false);
    return true;
  }

  async #work(client: number, restMs: number): Promise<void> {
    const { guest, least } = this.#kind;
    try {
      // The last request starts after the load has ended, to check that the service is still there.
      for (let n = 1, isLast = false; !isLast && !this.#isLost; n++) {
        isLast = this.#isOver && n >= least;
        await ASK[guest](this.#cluster, client, this.nextNumber());
        await this.#cluster.world.sleep(n < FREQUENT ? restMs : Math.max(restMs, REST_MS[guest]));
      }
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
      if (this.#cluster.storage.isHeld) this.#cluster.world.fail(error.violation);
      this.#isLost = true;
    }
  }
}
