import type { ScriptWorld } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import type { Driver } from './driver.ts';
import { NoAnswer, stalledSince } from './kv-clients.ts';
import { FAILOVER_MS } from './numbers.ts';
import type { Switch } from './switch.ts';
import { awaitedByClients } from './unfinished.ts';
import { broken } from './words.ts';

/** A reply holds the client, the request's number, the count of wrong words, and a checksum. */
const REPLY_BYTES = 16;

/** A client of the disk guest. */
export class DiskClient {
  readonly #world: ScriptWorld<Driver>;
  readonly #network: Switch;
  readonly #cluster: Cluster;
  /** The time limit for one pass, in ms. */
  patienceMs = 2 * FAILOVER_MS;
  /** How long to wait before retrying, in ms. The guest makes a full pass for every request. */
  repeatMs = FAILOVER_MS / 2;
  /**
   * Set if all servers that had the guest's state may have failed. An unanswered pass then throws {@link NoAnswer}.
   */
  mayBeLost = false;
  /** How often the client polls for the end of a pass, in ms. */
  lookMs = 1;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#world = cluster.world;
    this.#network = cluster.network;
  }

  /** Sends the guest a packet that needs no answer. */
  greet(): void {
    this.#network.fromClient(new Uint8Array(4), 0.1);
  }

  /** Makes the guest write its disk and read it back. Retries if the request is lost with a server. */
  async pass(client: number, number: number): Promise<void> {
    const world = this.#world;
    const packet = new Uint8Array(8);
    new DataView(packet.buffer).setUint32(0, client, true);
    new DataView(packet.buffer).setUint32(4, number, true);
    let mismatches: number | undefined;
    this.#network.attach(client, (bytes) => {
      const reply = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
      if (bytes.length === REPLY_BYTES && reply.getUint32(4, true) === number)
        mismatches = reply.getUint32(8, true);
    });
    let began = world.now;
    for (let sent = -Infinity; mismatches === undefined; await world.sleep(this.lookMs)) {
      if (this.#network.isQuiet) began += await this.#network.endOfQuiet();
      if (mismatches !== undefined) break;
      if (world.now - began > this.patienceMs) {
        const destination = awaitedByClients(this.#cluster);
        const silence = broken('disk requests/no answer', { destination }, stalledSince(began));
        if (this.mayBeLost) throw new NoAnswer(silence);
        world.fail(silence);
      }
      if (world.now - sent < this.repeatMs) continue;
      sent = world.now;
      this.#network.fromClient(packet, 0.1);
    }
    if (mismatches === 0) return;
    world.fail(broken('one disk/words', { count: mismatches }));
  }
}
