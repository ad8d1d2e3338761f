import type { KvEntry, ShardWrite, TransactionOutcome } from '@lockstep/api';

import type { Ticket } from './lanes.ts';

/** Higher than any attempt number. It means that the request can't start another attempt. */
export const OVER = Number.MAX_SAFE_INTEGER;

/** What a shard remembers about a lane: its last request to this shard, and the result. */
export interface Session {
  readonly seq: number;
  /** The request's attempts up to this one have finished. See {@link OVER}. */
  readonly over: number;
  /** The result of a write. */
  readonly version?: number | undefined;
  /** The outcome of a transaction that this shard coordinated. It's kept until the client has it. */
  readonly outcome?: TransactionOutcome | undefined;
}

/**
 * One shard's part of a transaction. Promises queue in log order. A promise gets its locks once no earlier promise
 * conflicts with it, and keeps them until the verdict.
 */
export interface ShardPromise extends Ticket {
  readonly attempt: number;
  readonly reads: readonly string[];
  readonly writes: readonly ShardWrite[];
}

/** The outcome of an attempt. `release` frees all locks, and another attempt follows. */
export type Verdict = 'commit' | 'refuse' | 'release';

/** The coordinating shard's record of a transaction. It's kept until all participants have applied the verdict. */
export interface TransactionRecord extends Ticket {
  readonly attempt: number;
  /** Absent while votes are collected. */
  readonly verdict: Verdict | undefined;
  readonly participants: readonly number[];
  /** Empty once the verdict is final. */
  readonly reads: readonly string[];
  readonly writes: readonly ShardWrite[];
}

/**
 * A compact form, because there is one per client and shard. Missing fields are omitted, and 0 means {@link OVER}.
 */
type SavedSession = readonly [
  lane: string,
  seq: number,
  over: number,
  version?: number | undefined,
  outcome?: TransactionOutcome,
];

/** A shard as plain data, for snapshots and handovers. */
export interface SavedContent {
  readonly entries: readonly (readonly [key: string, value: string, version: number])[];
  readonly sessions: readonly SavedSession[];
  readonly promises: readonly ShardPromise[];
  readonly records: readonly TransactionRecord[];
}

/** A shard's entire state. Any group that holds it can serve the shard and finish its pending work. */
export class Content {
  readonly entries = new Map<string, KvEntry>();
  readonly sessions = new Map<string, Session>();
  /** Keyed by {@link nameOf}, in order of arrival. */
  readonly promises = new Map<string, ShardPromise>();
  /** Keyed by {@link nameOf}. */
  readonly records = new Map<string, TransactionRecord>();

  static restore(saved: SavedContent): Content {
    const content = new Content();
    for (const [key, value, version] of saved.entries) content.entries.set(key, { value, version });
    for (const [lane, seq, over, version, outcome] of saved.sessions) {
      content.sessions.set(lane, { seq, over: over === 0 ? OVER : over, version, outcome });
    }
    for (const promise of saved.promises) content.promises.set(nameOf(promise), promise);
    for (const record of saved.records) content.records.set(nameOf(record), record);
    return content;
  }

  save(): SavedContent {
    return {
      entries: [...this.entries].map(([key, { value, version }]) => [key, value, version] as const),
      sessions: [...this.sessions].map(([lane, session]) => saveSession(lane, session)),
      promises: [...this.promises.values()],
      records: [...this.records.values()],
    };
  }

  read(key: string): KvEntry {
    return this.entries.get(key) ?? { value: '', version: 0 };
  }

  write(key: string, value: string): number {
    const version = this.read(key).version + 1;
    this.entries.set(key, { value, version });
    return version;
  }

  /** Marks a request's attempts as finished. It keeps any later request or stored outcome. */
  close(ticket: Ticket, over: number): void {
    const session = this.sessions.get(ticket.lane);
    if (session === undefined || session.seq < ticket.seq) {
      this.sessions.set(ticket.lane, { seq: ticket.seq, over });
    } else if (session.seq === ticket.seq && session.over < over) {
      this.sessions.set(ticket.lane, { ...session, over });
    }
  }

  /** Returns true if this attempt or the whole request has finished. */
  isOver(ticket: Ticket, attempt: number): boolean {
    const session = this.sessions.get(ticket.lane);
    if (session === undefined || session.seq < ticket.seq) return false;
    return session.seq > ticket.seq || session.over >= attempt;
  }
}

function saveSession(lane: string, session: Session): SavedSession {
  const { seq, version, outcome } = session;
  const over = session.over === OVER ? 0 : session.over;
  if (outcome !== undefined) return [lane, seq, over, version, outcome];
  return version === undefined ? [lane, seq, over] : [lane, seq, over, version];
}

/** The name of a transaction. */
export function nameOf(ticket: Ticket): string {
  return `${ticket.lane}:${ticket.seq}`;
}
