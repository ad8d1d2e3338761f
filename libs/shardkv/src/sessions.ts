import { Session } from '@lockstep/rsm';
import type { Known, StoredSession } from '@lockstep/rsm';

/** All sessions as plain data. */
export type StoredSessions<Result> = readonly (readonly [clerk: string, ...session: StoredSession<Result>])[];

/**
 * All clerks' sessions, keyed by each clerk's random id. Sessions are never forgotten, so they don't have to be
 * opened explicitly: an unknown clerk must be a new one.
 */
export class Sessions<Result> {
  #sessions = new Map<string, Session<Result>>();

  /** Looks up an operation without changing anything. `new` means that it still has to be executed. */
  look(clerk: string, sequence: number): Known<Result> {
    return this.#sessions.get(clerk)?.look(sequence) ?? { kind: 'new' };
  }

  /** Discards the results of the clerk's operations before `firstOutstanding`. */
  touch(clerk: string, firstOutstanding: number): void {
    this.#session(clerk).acknowledge(firstOutstanding);
  }

  /** Stores an operation's result in case the clerk retries. */
  record(clerk: string, sequence: number, result: Result): void {
    this.#session(clerk).record(sequence, result);
  }

  save(): StoredSessions<Result> {
    return [...this.#sessions].map(([clerk, session]) => [clerk, ...session.save()]);
  }

  restore(stored: StoredSessions<Result>): void {
    this.#sessions = new Map(stored.map(([clerk, ...session]) => [clerk, Session.restored(session)]));
  }

  #session(clerk: string): Session<Result> {
    return this.#sessions.getOrInsertComputed(clerk, () => new Session<Result>());
  }
}
