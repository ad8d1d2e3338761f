import type { Apply, ApplyMessage, Raft, RaftOptions, StartRaft } from '@lockstep/api';
import { decodeMessage, encodeMessage } from './entries.ts';
import { EntryLog } from './entry-log.ts';

/** The place of an entry in a log. */
export interface Position {
  readonly index: number;
  readonly term: number;
}

/** The messages that a service had been brought at one moment. */
export interface Recording extends Position {
  /** The last command that is left out; 0 when nothing is. */
  readonly from: number;
  /** The last snapshot, if there is one, and all commands behind it; or the commands behind `from`. */
  readonly pieces: readonly Uint8Array[];
}

const START: Position = { index: 0, term: 0 };

/**
 * Stands between a replicated log and the service above it, whichever code these are. It keeps what the log has
 * brought since the last snapshot, so that there can be a backup at any moment; and it lets a service go on from a
 * backup, on a log that begins anew: the service sees one log, whose indexes and terms continue.
 */
export class Recorder {
  /** The position up to which data was restored: the log below begins there for the service. */
  #base: Position = START;
  #last: Position = START;
  readonly #log = new EntryLog();
  #held: Promise<void> | undefined;
  #release: () => void = () => undefined;

  /**
   * Starts the log for the service.
   *
   * @param restored what the service had been brought before the log began; none unless it comes from a backup.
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

  /** The position of the service. */
  get position(): Position {
    return this.#last;
  }

  /**
   * All that the service has been brought so far.
   *
   * @param after the last command that is known already: only what follows is wanted, if it is still there.
   */
  record(after: Position = START): Recording {
    const from = after.index > 0 && this.#termAt(after.index) === after.term ? after.index : 0;
    return { ...this.#last, from, pieces: this.#log.after(from) };
  }

  /** Brings the service nothing more until {@link release}. */
  hold(): void {
    this.#held ??= new Promise((resolve) => (this.#release = resolve));
  }

  release(): void {
    this.#held = undefined;
    this.#release();
  }

  #take(apply: Apply, message: ApplyMessage): void | Promise<void> {
    if (this.#held !== undefined) return this.#held.then(() => this.#take(apply, message));
    const { kind, index, term } = message;
    // Before the service has it: what it confirms is in every later recording.
    const entry = encodeMessage(message);
    if (kind === 'snapshot') this.#log.replace(index, entry);
    else this.#log.push(index, entry);
    this.#last = { index, term };
    return apply(message);
  }

  #termAt(index: number): number | undefined {
    // Most questions are about the last entry, and a snapshot takes long to decode.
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
        // Restored data comes from its file at each start, until there is a snapshot of the log itself.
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

  /** The service's state at `index` takes the place of what had made it. */
  #compact(index: number, data: unknown): void {
    const term = this.#termAt(index);
    if (term !== undefined) this.#log.replace(index, encodeMessage({ kind: 'snapshot', index, term, data }));
  }
}
