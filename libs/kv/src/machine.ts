import type { KvEntry } from '@lockstep/api';
import { Store } from '@lockstep/rsm';
import type { StateMachine, StoredEntries } from '@lockstep/rsm';
import { applyBatch } from './batch.ts';
import type { Command, Outcome, WriteInSession } from './messages.ts';
import { Sessions } from './sessions.ts';
import type { KnownWrite, StoredSessions } from './sessions.ts';

/** The state machine's state as plain data. */
interface Saved {
  readonly entries: StoredEntries;
  /** Without the sessions, a write that is retried after a restore would run twice. */
  readonly sessions: StoredSessions;
}

/**
 * The store as a state machine. It executes each write once, even if the command appears in the log several times.
 */
export class KvMachine implements StateMachine<Command, Outcome> {
  readonly #store = new Store();
  readonly #sessions: Sessions;

  constructor(maxSessions: number) {
    this.#sessions = new Sessions(maxSessions);
  }

  apply(command: Command): Outcome {
    if (command.kind === 'open') return { kind: 'session', session: this.#sessions.open(command.nonce) };
    return this.#write(command);
  }

  #write({ session, sequence, settledBelow, write, batch }: WriteInSession): Outcome {
    this.#sessions.touch(session, settledBelow);
    const known = this.#sessions.look(session, sequence);
    if (known.kind !== 'new') return known;
    const version = batch === undefined ? this.#store.write(write) : applyBatch(this.#store, batch);
    this.#sessions.record(session, sequence, version);
    return { kind: 'written', version };
  }

  get(key: string): KvEntry {
    return this.#store.get(key);
  }

  /** Returns the outcome of a write, if it is already known. */
  look({ session, sequence }: WriteInSession): KnownWrite {
    return this.#sessions.look(session, sequence);
  }

  snapshot(): Saved {
    return { entries: this.#store.save(), sessions: this.#sessions.save() };
  }

  restore(data: unknown): void {
    const { entries, sessions } = data as Saved;
    this.#store.restore(entries);
    this.#sessions.restore(sessions);
  }
}
