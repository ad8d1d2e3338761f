import type { Output, ReplicaInspection } from '@lockstep/api';
import { claim } from './claim.ts';
import { LogReceiver } from './log-receiver.ts';
import type { AppendArgs, AppendReply, CopiedState, LogEntry, Stream } from './messages.ts';
import { HEARTBEAT_MS, SUSPECT_MS } from './numbers.ts';
import type { Inheritance, PrimaryParts } from './primary.ts';
import { Signal } from './signal.ts';

/** A backup's initial state. */
export interface Beginning extends CopiedState {
  /** Whether the primary waits for this backup's acknowledgements. It doesn't yet for a fresh copy. */
  readonly isBinding: boolean;
}

/** Replays a primary's log on its own machine, and takes over if the primary fails (§2). */
export class Backup {
  readonly #parts: PrimaryParts;
  readonly #stream: Stream;
  readonly #onEnd: (inheritance: Inheritance | undefined) => void;
  /** The entries waiting to be replayed. */
  readonly #entries: LogEntry[] = [];
  readonly #log = new LogReceiver();
  /** We have received every entry before this instruction count, so the machine can safely run up to it. */
  #reached = 0;
  #released = 0;
  #heardAt: number;
  #isBinding: boolean;
  #isFollowing = true;
  /** `live` means go live after replaying the log. `lost` means stop immediately. */
  #fate: 'live' | 'lost' | undefined;
  #clock: number;
  /** The guest's packets that the primary may not have sent. */
  #muted: readonly Output[];
  /** When the guest armed its timer. */
  #armedAtMs: number;
  readonly #wake = new Signal();

  /**
   * @param onEnd called when the backup stops: with its state if it has taken over, or with `undefined` if it lost.
   */
  constructor(
    parts: PrimaryParts,
    stream: Stream,
    beginning: Beginning,
    onEnd: (inheritance: Inheritance | undefined) => void,
  ) {
    this.#parts = parts;
    this.#stream = stream;
    this.#isBinding = beginning.isBinding;
    this.#clock = beginning.clock;
    this.#muted = beginning.inDoubt;
    this.#onEnd = onEnd;
    this.#heardAt = parts.host.clock.now();
    this.#armedAtMs = this.#heardAt;
    void this.#watch();
    void this.#replay();
  }

  /** True if this backup is allowed to go live. */
  get isBinding(): boolean {
    return this.#isBinding;
  }

  get log(): ReplicaInspection {
    const { received } = this.#log;
    return { logged: received, acknowledged: received };
  }

  get epoch(): number {
    return this.#stream.epoch;
  }

  append({ epoch, copy, first, entries, reached, released, isBinding }: AppendArgs): AppendReply {
    const { machine, host } = this.#parts;
    const follows = this.#isFollowing && epoch === this.#stream.epoch && copy === this.#stream.copy;
    if (follows) {
      this.#heardAt = host.clock.now();
      for (const entry of this.#log.take(first, entries)) this.#entries.push(entry);
      // The message's instruction count is safe to use only if no earlier entries are missing.
      if (first + entries.length - 1 <= this.#log.received) {
        this.#reached = Math.max(this.#reached, reached);
        if (isBinding) this.#isBinding = true;
      }
      this.#released = Math.max(this.#released, released);
      this.#muted = this.#muted.filter(({ number }) => number > this.#released);
      this.#wake.raise();
    }
    return { follows, received: this.#log.received, replayed: machine.count };
  }

  /** Waits until the primary goes silent, and then tries to claim the next epoch (§2.3). */
  async #watch(): Promise<void> {
    const { host, devices } = this.#parts;
    while (host.clock.now() - this.#heardAt <= SUSPECT_MS) await host.clock.sleep(HEARTBEAT_MS);
    // Stop acknowledging entries, because later ones wouldn't be replayed.
    this.#isFollowing = false;
    const hasWon = this.#isBinding && (await claim(host, devices.storage, this.#stream.epoch + 1));
    this.#fate = hasWon ? 'live' : 'lost';
    this.#wake.raise();
  }

  /** Injects the primary's inputs at the same counts. On a takeover, it replays the whole log before going live. */
  async #replay(): Promise<void> {
    for (;;) {
      const entry = this.#entries[0];
      if (this.#fate === 'lost') {
        return this.#onEnd(undefined);
      } else if (entry !== undefined) {
        await this.#replayEntry(entry);
        this.#entries.shift();
      } else if (this.#fate === 'live') {
        return this.#onEnd({ clock: this.#clock, inDoubt: this.#muted, armedAtMs: this.#armedAtMs });
      } else if (this.#parts.machine.count < this.#reached) {
        await this.#runTo(this.#reached);
      } else {
        await this.#wake.wait();
      }
    }
  }

  async #replayEntry({ count, input }: LogEntry): Promise<void> {
    const { machine } = this.#parts;
    await this.#runTo(count);
    if (input === undefined) return;
    // The machine must execute the read before we can inject the result.
    if (input.kind === 'clock' || input.kind === 'entropy') await machine.run(count + 1);
    if (input.kind === 'clock') this.#clock = input.microseconds;
    machine.inject(input);
  }

  async #runTo(count: number): Promise<void> {
    const { machine, host } = this.#parts;
    while (machine.count < count) {
      const exit = await machine.run(count);
      if (exit.kind === 'timer') this.#armedAtMs = host.clock.now();
      if (exit.kind === 'output' && exit.output.number > this.#released)
        this.#muted = [...this.#muted, exit.output];
      if (exit.kind === 'halt' || exit.kind === 'idle') return;
    }
  }
}
