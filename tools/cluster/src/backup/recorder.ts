import type { Apply, ApplyMessage, Raft, RaftOptions, StartRaft } from '@lockstep/api';
import { DEFAULT_MAX_BYTES, UsageMeter } from '../size/usage.ts';
import { decodeMessage, encodeMessage } from './entries.ts';
import { EntryLog } from './entry-log.ts';

/** The position of an entry in a log. */
export interface Position {
  readonly index: number;
  readonly term: number;
}

/** The messages that a service had applied at one moment. */
export interface Recording extends Position {
  /** The recording starts after this command. It's 0 if the recording is complete. */
  readonly from: number;
  /** The last snapshot, if any, and all later commands. If `from` isn't 0, only the commands after it. */
  readonly pieces: readonly Uint8Array[];
}

const START: Position = { index: 0, term: 0 };

/**
 * Sits between a replicated log and the service above it. It keeps all messages since the last snapshot, so a backup
 * can be taken at any time. It also lets a service resume from a backup on a fresh log. To do so, it shifts indexes
 * and terms so that the service sees one continuous log.
 */
export class Recorder {
  /** The position where the restored data ends. The service sees the fresh log as starting here. */
  #base: Position = START;
  #last: Position = START;
  readonly #log = new EntryLog();
  #held: PromiseWithResolvers<void> | undefined;
  readonly #meter: UsageMeter;

  constructor(meter = new UsageMeter(DEFAULT_MAX_BYTES)) {
    this.#meter = meter;
  }

  /**
   * Starts the log for the service.
   *
   * @param restored the messages from a backup, which the service applies first.
   */
  async start(
    startRaft: StartRaft,
    { apply, options }: { readonly apply: Apply; readonly options: RaftOptions },
    restored: readonly Uint8Array[],
  ): Promise<Raft> {
    for (const entry of restored) await this.#take(apply, decodeMessage(entry));
    this.#base = this.#last;
    const { index, term } = this.#base;
    const raft = await startRaft(
      (message) => this.#take(apply, { ...message, index: message.index + index, term: message.term + term }),
      { ...options, onLeader: (elected) => options.onLeader?.(elected + term) },
    );
    return this.#above(raft);
  }

  /** The last position that the service has applied. */
  get position(): Position {
    return this.#last;
  }

  /**
   * Returns everything that the service has applied so far.
   *
   * @param after the last command that the reader has. If it is still in the log, only later ones are returned.
   */
  record(after: Position = START): Recording {
    const from = after.index > 0 && this.#termAt(after.index) === after.term ? after.index : 0;
    return { ...this.#last, from, pieces: this.#log.after(from) };
  }

  /** Stops delivering messages to the service until {@link release}. */
  hold(): void {
    this.#held ??= Promise.withResolvers();
  }

  release(): void {
    this.#held?.resolve();
    this.#held = undefined;
  }

  #take(apply: Apply, message: ApplyMessage): void | Promise<void> {
    if (this.#held !== undefined) return this.#held.promise.then(() => this.#take(apply, message));
    const { kind, index, term } = message;
    // Record before applying, so that every later recording includes what the service acknowledges.
    const entry = encodeMessage(message);
    if (kind === 'snapshot') {
      this.#meter.addSnapshot(message.data, true);
      this.#log.replace(index, entry);
    } else {
      this.#meter.addCommand(message.command, entry.length);
      this.#log.push(index, entry);
    }
    this.#last = { index, term };
    return apply(message);
  }

  #termAt(index: number): number | undefined {
    // Most lookups are for the last entry, and decoding a snapshot is slow.
    if (index === this.#last.index) return this.#last.term;
    const entry = this.#log.at(index);
    return entry && decodeMessage(entry).term;
  }

  /** The log as the service sees it. */
  #above(raft: Raft): Raft {
    const { index: skipped, term: earlier } = this.#base;
    const { readIndex, leaseReadIndex } = raft;
    return {
      start: (command) => {
        const started = raft.start(command);
        return started && { index: started.index + skipped, term: started.term + earlier };
      },
      status: () => {
        const status = raft.status();
        return { ...status, term: status.term + earlier };
      },
      snapshot: (index, data) => {
        if (!this.#meter.addSnapshot(data, false)) return;
        // Restored data is read from its file at every start, until the fresh log has its own snapshot.
        if (index > skipped) raft.snapshot(index - skipped, data);
        this.#compact(index, data);
      },
      ...(readIndex && { readIndex: async () => (await readIndex.call(raft)) + skipped }),
      ...(leaseReadIndex && {
        leaseReadIndex: () => {
          const index = leaseReadIndex.call(raft);
          return index && index + skipped;
        },
      }),
    };
  }

  /** Replaces the commands up to `index` with the service's snapshot. */
  #compact(index: number, data: unknown): void {
    const term = this.#termAt(index);
    if (term !== undefined) this.#log.replace(index, encodeMessage({ kind: 'snapshot', index, term, data }));
  }
}
