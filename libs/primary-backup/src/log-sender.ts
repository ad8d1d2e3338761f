import type { Client, Host } from '@lockstep/api';
import type { AppendReply, LogEntry, ReplicaRpc, Stream } from './messages.ts';
import { HEARTBEAT_MS, MAX_BATCH, MAX_UNACKNOWLEDGED, RESEND_MS, SUSPECT_MS } from './numbers.ts';

/** What a log sender needs from its primary. */
export interface SenderEvents {
  /** The backup has acknowledged entries or replayed further. */
  progress(): void;
  /** The backup has timed out, or no longer follows this primary. */
  suspect(): void;
  /** Returns how far the primary's machine has run, and which packets have been sent. */
  position(): { readonly reached: number; readonly released: number };
}

/**
 * The primary's end of the logging channel (§2.1, §3.2). It sends entries immediately, without waiting for earlier
 * ones, so an output waits for only one round trip. Acknowledgements are cumulative. If none arrives for a while, it
 * resends the first unacknowledged batch. Later entries have either arrived already or are resent in turn.
 */
export class LogSender {
  readonly #host: Pick<Host, 'clock'>;
  readonly #backup: Client<ReplicaRpc>;
  readonly #stream: Stream;
  readonly #events: SenderEvents;
  /** The unacknowledged entries. */
  #entries: LogEntry[] = [];
  #lastIndex = 0;
  /** All entries up to this index have been sent. */
  #sent = 0;
  #acknowledged = 0;
  /** When the first unacknowledged entry started waiting, in ms. */
  #waitingSince = 0;
  #replayed = 0;
  #heardAt = 0;
  /** The receiver becomes the backup once it has all entries up to this index. Undefined until `bind` is called. */
  #bindingIndex: number | undefined;
  #isOpen = false;
  #isFlushing = false;
  #isClosed = false;

  constructor(host: Pick<Host, 'clock'>, backup: Client<ReplicaRpc>, stream: Stream, events: SenderEvents) {
    this.#host = host;
    this.#backup = backup;
    this.#stream = stream;
    this.#events = events;
  }

  /** The stream that this sender's messages belong to. */
  get stream(): Stream {
    return this.#stream;
  }

  /** The backup has all entries up to this index. */
  get acknowledged(): number {
    return this.#acknowledged;
  }

  /** The number of entries logged so far. */
  get logged(): number {
    return this.#lastIndex;
  }

  /** The last count that the backup reported for its machine. */
  get replayed(): number {
    return this.#replayed;
  }

  /** The number of unacknowledged entries. */
  get waiting(): number {
    return this.#entries.length;
  }

  get isFull(): boolean {
    return this.#entries.length >= MAX_UNACKNOWLEDGED;
  }

  /** True if the receiver may go live, so outputs must wait for its acknowledgements. */
  get isBinding(): boolean {
    return this.#bindingIndex !== undefined;
  }

  bind(): void {
    this.#bindingIndex = this.#lastIndex;
  }

  /** Starts sending. Call this once the receiver has the machine state that the log starts from. */
  open(): void {
    this.#isOpen = true;
    this.#heardAt = this.#host.clock.now();
    void this.#beat();
    this.#flush();
  }

  /** Appends an entry and returns its index. The entry is sent at the end of the current event. */
  append(entry: LogEntry): number {
    this.#entries.push(entry);
    this.#flush();
    return ++this.#lastIndex;
  }

  close(): void {
    this.#isClosed = true;
  }

  /** Sends pending entries at the end of the current event, so that related entries share a message. */
  #flush(): void {
    if (this.#isFlushing || !this.#isOpen) return;
    this.#isFlushing = true;
    void Promise.resolve().then(() => {
      this.#isFlushing = false;
      while (!this.#isClosed && this.#batchEnd(this.#sent) > this.#sent) this.#send(this.#sent);
    });
  }

  async #beat(): Promise<void> {
    const { clock } = this.#host;
    while (!this.#isClosed) {
      const isOverdue = this.#sent > this.#acknowledged && clock.now() - this.#waitingSince > RESEND_MS;
      this.#send(isOverdue ? this.#acknowledged : this.#sent);
      await clock.sleep(HEARTBEAT_MS);
      if (!this.#isClosed && clock.now() - this.#heardAt > SUSPECT_MS) this.#giveUp();
    }
  }

  /**
   * Returns the last index to include in a message that starts after `index`, or `index` itself if nothing can be
   * sent.
   */
  #batchEnd(index: number): number {
    return Math.min(index + MAX_BATCH, this.#acknowledged + MAX_UNACKNOWLEDGED, this.#lastIndex);
  }

  /** Sends the entries after `index`, or a heartbeat if there are none. */
  #send(index: number): void {
    const last = this.#batchEnd(index);
    const { reached, released } = this.#events.position();
    if (index === this.#acknowledged) this.#waitingSince = this.#host.clock.now();
    this.#sent = Math.max(this.#sent, last);
    const message = {
      epoch: this.#stream.epoch,
      copy: this.#stream.copy,
      first: index + 1,
      entries: this.#entries.slice(index - this.#acknowledged, last - this.#acknowledged),
      reached: last === this.#lastIndex ? reached : 0,
      released,
      isBinding: this.#bindingIndex !== undefined && last >= this.#bindingIndex,
    };
    this.#backup.append(message, { timeoutMs: SUSPECT_MS }).then(
      (reply) => this.#take(reply),
      () => undefined, // Lost or late. Overdue entries are resent anyway.
    );
  }

  #take({ follows, received, replayed }: AppendReply): void {
    if (this.#isClosed) return;
    if (!follows) return this.#giveUp();
    this.#heardAt = this.#host.clock.now();
    if (received > this.#acknowledged) {
      this.#entries = this.#entries.slice(received - this.#acknowledged);
      this.#acknowledged = received;
      this.#waitingSince = this.#heardAt;
      this.#flush();
    }
    this.#replayed = Math.max(this.#replayed, replayed);
    this.#events.progress();
  }

  #giveUp(): void {
    this.#isClosed = true;
    this.#events.suspect();
  }
}
