import type { Host, NodeId } from '@lockstep/api';
import { REQUEST_TIMEOUT_MS, RequestTimeoutError } from '../redis/clerks.ts';
import { OutOfMemory, type Admit } from '../redis/store.ts';
import { askLeader, usedBy, type ServerStatus } from '../status.ts';
import { HIGHEST_MAX_BYTES, minLogBytes, type Usage } from './usage.ts';

/** What a key's version, session and log entry add to a write, roughly. */
const WRITE_OVERHEAD = 256;

/** A group may exceed its limit by this fraction. Otherwise a nearly full one would be measured after each write. */
const SLACK = 1 / 256;

/** Measuring pauses the leader. So unless a key was deleted, we wait this many times as long before repeating it. */
const REST_FACTOR = 20;

/** Each padded entry is a sixteenth of `maxLogBytes`, and the contract allows a log of eight times that option. */
const MAX_PADDED_ENTRIES = 8 * 16;

const RETRY_MS = 20;

/**
 * How long one refusal also answers later writes, unless a key is deleted. Asking the leader takes a round through the
 * log, and a pipeline would need one for each of its writes.
 */
const REFUSAL_STANDS_MS = 100;

/**
 * How long a deleted key may wait for a sweep. A sweep raises the version of all missing keys, so a read-modify-write
 * of such a key may have to retry. Even the slowest one should fit between two sweeps.
 */
const SWEEP_AFTER_MS = REQUEST_TIMEOUT_MS;

/** How a quota reaches its group. The requests reject with `RequestTimeoutError` on a timeout. */
export interface QuotaParts {
  readonly host: Host;
  readonly maxBytes: number;
  /** Returns how long the servers may be busy with a snapshot. */
  graceMs(): number;
  /** What makes room in this system, apart from a higher limit. */
  readonly advice: string;
  /** Resolves with the group's servers, once its leader has applied every acknowledged write. */
  settle(): Promise<readonly NodeId[]>;
  /** Commits an entry that contains `padding` and changes no data. */
  pad(padding: string): Promise<unknown>;
  /** Frees the room of the group's deleted keys. A bare log has none. */
  sweep?(): Promise<unknown>;
}

/** The finding that a group is full. */
interface Refusal {
  readonly reason: string;
  /** How many deletions had finished when the check began. */
  readonly deletions: number;
  readonly untilMs: number;
}

/** Refuses writes to a full group. It asks the leader for the group's size only when its credit has run out. */
export class Quota {
  readonly #parts: QuotaParts;
  /** The bytes that may be written before the next check. */
  #credit = 0;
  #inFlight = 0;
  #renewing: Promise<void> | undefined;
  #measureAfterMs = -Infinity;
  #isSweepScheduled = false;
  /** Counts the finished deletions, to recognize a size that was found before one of them. */
  #deletions = 0;
  #refusal: Refusal | undefined;

  constructor(parts: QuotaParts) {
    this.#parts = parts;
    // The store may have stopped before its last deletions were swept.
    void this.#sweepLater();
  }

  /** See {@link Admit}. */
  readonly admit: Admit = (writes, send) => {
    const sent = this.#sendIfRoom(writes, send);
    return writes.some(({ value }) => value === '') ? sent.finally(() => void this.#sweepLater()) : sent;
  };

  readonly #sendIfRoom: Admit = async (writes, send) => {
    if (writes.every(({ isDeletion }) => isDeletion)) return send().finally(() => this.#noteDeletion());
    const deletions = this.#deletions;
    const giveUpAt = performance.now() + REQUEST_TIMEOUT_MS;
    while (this.#credit <= 0) {
      // A check that began before an earlier deletion says nothing about this write.
      const refusal = this.#refusal;
      if (refusal !== undefined && refusal.deletions >= deletions && performance.now() < refusal.untilMs)
        throw new OutOfMemory(refusal.reason);
      if (performance.now() > giveUpAt + this.#parts.graceMs())
        throw new RequestTimeoutError('the servers are not responding');
      await (this.#renewing ??= this.#renew().finally(() => (this.#renewing = undefined)));
    }
    const bytes = writes.reduce(
      (sum, { key, value }) => sum + Buffer.byteLength(key) + Buffer.byteLength(value) + WRITE_OVERHEAD,
      0,
    );
    this.#credit -= bytes;
    this.#inFlight += bytes;
    return send().finally(() => (this.#inFlight -= bytes));
  };

  /** Returns the group's size. It's measured first, unless that has been done recently. */
  async size(): Promise<number> {
    return usedBy(await this.#status(() => this.#isRested));
  }

  /** Measures the group now. Returns undefined during an election. */
  async measure(): Promise<Usage | undefined> {
    return (await this.#status(() => true))?.usage;
  }

  get #isRested(): boolean {
    return performance.now() >= this.#measureAfterMs;
  }

  #noteDeletion(): void {
    this.#deletions++;
    this.#measureAfterMs = -Infinity;
  }

  async #sweepLater(): Promise<void> {
    if (this.#isSweepScheduled) return;
    this.#isSweepScheduled = true;
    await this.#parts.host.clock.sleep(SWEEP_AFTER_MS);
    this.#isSweepScheduled = false;
    // If the servers don't respond, the next deletion or measurement tries again.
    await this.#parts.sweep?.().catch(() => undefined);
  }

  async #renew(): Promise<void> {
    const { host, maxBytes, advice } = this.#parts;
    const unseen = this.#inFlight;
    const deletions = this.#deletions;
    const slack = maxBytes * SLACK;
    const status = await this.#status(
      ({ usage: { measured, logged } }) =>
        measured + logged >= maxBytes && (this.#isRested || (measured < maxBytes && logged >= slack)),
    );
    const measured = status?.usage.measured ?? 0;
    if (measured >= maxBytes) {
      const higher = maxBytes < HIGHEST_MAX_BYTES ? ' You can also restart with a higher --max-size.' : '';
      const reason = `${measured} of ${maxBytes} bytes are used. ${advice}${higher}`;
      this.#refusal = { reason, deletions, untilMs: performance.now() + REFUSAL_STANDS_MS };
      return;
    }
    this.#refusal = undefined;
    const room = Math.max(slack, maxBytes - usedBy(status)) - unseen;
    // Other front ends write too, so take only a part of the room.
    if (status !== undefined) this.#credit = Math.min(room, minLogBytes(maxBytes));
    if (this.#credit <= 0) await host.clock.sleep(RETRY_MS);
  }

  /** Returns the leader's status, or undefined during an election. */
  async #status(needsMeasuring: (status: ServerStatus) => boolean): Promise<ServerStatus | undefined> {
    const { host, maxBytes, settle, pad } = this.#parts;
    const servers = await settle();
    let status = await askLeader(host, servers);
    if (status === undefined || !needsMeasuring(status)) return status;
    const began = performance.now();
    const deletions = this.#deletions;
    // Deleted keys must never be the reason for a refusal.
    await this.#parts.sweep?.();
    status = await askLeader(host, servers, { measure: true });
    // Any entry will do, unless the service has copied `maxLogBytes`. Then the log must really grow that much.
    for (let entries = 0; status?.isMeasuring === true; entries++) {
      const takesNoSnapshots = entries > (status.usage.measured === 0 ? 0 : MAX_PADDED_ENTRIES);
      if (takesNoSnapshots) return { ...status, usage: { measured: usedBy(status), logged: 0 } };
      await pad(' '.repeat(entries === 0 ? 0 : minLogBytes(maxBytes) / 16));
      status = await askLeader(host, servers);
    }
    // The snapshot may be older than a deletion that finished meanwhile.
    if (deletions === this.#deletions)
      this.#measureAfterMs = began + REST_FACTOR * (performance.now() - began);
    return status;
  }
}
