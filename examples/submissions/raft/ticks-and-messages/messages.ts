import type { NodeId } from '@lockstep/api';

/** One entry of the log. */
export interface Entry {
  readonly term: number;
  readonly command: unknown;
}

/** Every message carries its sender and term. */
interface Envelope {
  readonly from: NodeId;
  readonly term: number;
}

/** "Vote for me" (Raft §5.2). */
export interface Ask extends Envelope {
  readonly kind: 'ask';
  readonly lastIndex: number;
  readonly lastTerm: number;
}

/** A granted or denied vote. */
export interface Vote extends Envelope {
  readonly kind: 'vote';
  readonly isGiven: boolean;
}

/** Zero or more entries (Raft §5.3). */
export interface Append extends Envelope {
  readonly kind: 'append';
  readonly previous: number;
  readonly previousTerm: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
  /** True if the leader needs a reply. */
  readonly wantsAnswer: boolean;
}

/** "My log on disk matches yours up to here." */
export interface Stored extends Envelope {
  readonly kind: 'stored';
  readonly upTo: number;
}

/** "My entry at `previous` doesn't match. Try `hint`, where my entry has `hintTerm`." */
export interface Missing extends Envelope {
  readonly kind: 'missing';
  readonly previous: number;
  readonly hint: number;
  readonly hintTerm: number;
}

/** A snapshot that replaces the entries up to an index (Raft §7). */
export interface Install extends Envelope {
  readonly kind: 'install';
  readonly index: number;
  readonly indexTerm: number;
  readonly data: unknown;
}

export type Message = Ask | Vote | Append | Stored | Missing | Install;

/** The only RPC between servers. It returns nothing, so a reply is a separate message. */
export interface Mailbox {
  deliver(message: Message): void;
}
