import type { ScriptWorld } from '@lockstep/test-harness/suite';
import type { Violation } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import type { Driver } from './driver.ts';
import { NoAnswer } from './kv-clients.ts';
import { FAILOVER_MS } from './numbers.ts';
import type { Switch } from './switch.ts';
import { whyNoAnswer } from '../explain/unfinished.ts';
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

  /** Explains why the guest doesn't answer. It may be waiting for a disk request. */
  #silence(sinceMs: number): Violation {
    const { live: server } = this.#cluster;
    const fates = this.#network.address === server ? this.#cluster.diskFates(server) : [];
    if (fates.length > 0 && this.#cluster.storage.isHeld)
      return broken('disk requests/waits', { server, fates }, { kind: 'liveness' });
    const { why: destination, ...facts } = whyNoAnswer(this.#cluster, sinceMs);
    return broken('disk requests/no answer', { destination }, { kind: 'liveness', ...facts });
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
    const began = world.now;
    for (let sent = -Infinity; mismatches === undefined; await world.sleep(this.lookMs)) {
      if (world.now - began > this.patienceMs) {
        const silence = this.#silence(began);
        if (this.mayBeLost) throw new NoAnswer(silence);
        world.fail(silence);
      }
      if (world.now - sent < this.repeatMs) continue;
      sent = world.now;
      this.#network.fromClient(packet, 0.1);
    }
    if (mismatches === 0) return;
    world.fail(broken('one disk/read', { count: mismatches, why: this.#cluster.causes.staleWrite() }));
  }
}
