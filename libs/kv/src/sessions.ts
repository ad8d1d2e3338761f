import { Session } from '@lockstep/rsm';
import type { StoredSession, WriteResult } from '@lockstep/rsm';

/** A clerk's session, and the nonce that opened it. */
interface Opened {
  readonly nonce: string;
  readonly writes: Session<WriteResult>;
}

/** All sessions as plain data. */
export interface StoredSessions {
  readonly opened: number;
  readonly sessions: readonly (readonly [
    session: number,
    nonce: string,
    ...writes: StoredSession<WriteResult>,
  ])[];
}

/** The state of a write. */
export type KnownWrite =
  | { readonly kind: 'new' }
  | { readonly kind: 'written'; readonly version: WriteResult }
  | { readonly kind: 'forgotten' }
  | { readonly kind: 'settled' };

/**
 * All clerks' sessions. If there are too many, the least recently used one is forgotten. Recency is measured in log
 * order rather than by a clock, so all servers forget the same sessions.
 */
export class Sessions {
  readonly #max: number;
  /** Ordered by their last write, oldest first. */
  #sessions = new Map<number, Opened>();
  #byNonce = new Map<string, number>();
  /** The number of the most recently opened session. */
  #opened = 0;

  constructor(max: number) {
    this.#max = max;
  }

  /** Returns the number of the clerk's session, and opens one if necessary. */
  open(nonce: string): number {
    const known = this.#byNonce.get(nonce);
    if (known !== undefined) return known;
    const session = ++this.#opened;
    this.#remember(session, { nonce, writes: new Session() });
    this.#forgetOldest();
    return session;
  }

  /** Looks up a write without changing anything. `new` means that it still has to be executed. */
  look(session: number, sequence: number): KnownWrite {
    const known = this.#sessions.get(session)?.writes.look(sequence);
    if (known === undefined) return { kind: 'forgotten' };
    return known.kind === 'done' ? { kind: 'written', version: known.result } : known;
  }

  /** Marks the session as recently used, and discards the results of writes before `firstOutstanding`. */
  touch(session: number, firstOutstanding: number): void {
    const found = this.#sessions.get(session);
    if (found === undefined) return;
    this.#sessions.delete(session);
    this.#sessions.set(session, found);
    found.writes.acknowledge(firstOutstanding);
  }

  /** Stores a write's result in case the clerk retries. */
  record(session: number, sequence: number, result: WriteResult): void {
    this.#sessions.get(session)?.writes.record(sequence, result);
  }

  save(): StoredSessions {
    const sessions = [...this.#sessions].map(
      ([session, { nonce, writes }]) => [session, nonce, ...writes.save()] as const,
    );
    return { opened: this.#opened, sessions };
  }

  restore({ opened, sessions }: StoredSessions): void {
    this.#opened = opened;
    this.#sessions = new Map();
    this.#byNonce = new Map();
    for (const [session, nonce, ...writes] of sessions) {
      this.#remember(session, { nonce, writes: Session.restored(writes) });
    }
  }

  #remember(number: number, session: Opened): void {
    this.#sessions.set(number, session);
    this.#byNonce.set(session.nonce, number);
  }

  #forgetOldest(): void {
    for (const [number, { nonce }] of this.#sessions) {
      if (this.#sessions.size <= this.#max) return;
      this.#sessions.delete(number);
      this.#byNonce.delete(nonce);
    }
  }
}
