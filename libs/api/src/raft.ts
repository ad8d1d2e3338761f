import type { Host, NodeId } from './host.ts';

/*
 * The contract for a replicated log, the layer below the key/value stores. It uses Raft's name and vocabulary, but
 * any algorithm can implement it: a term corresponds to a ballot in Paxos and an epoch in Zab. Every implementation
 * must guarantee the following:
 *
 * - Agreement: if one server applies a command at an index, every server applies that command at that index. This
 *   never changes.
 * - Order: each server applies the indexes 1, 2, 3, … without gaps. If a command is applied at all, it directly
 *   follows the command that came before it in its leader's log. So terms never decrease along the log, and a command
 *   is applied only after all earlier commands from the same leader.
 * - Durability: once any server has applied a command, the command survives crashes, even of all servers at once.
 * - Progress: as long as a majority of the servers can reach each other, one of them is the leader, and the commands
 *   that it accepts get applied.
 *
 * Everything else is up to the algorithm, including how it elects a leader and which messages it sends. The algorithm
 * may add its own entries to the log, but they don't get an index.
 */

/**
 * The version of this contract. A submission can export `contract = 'raft/1'` to declare which version it targets.
 */
export const RAFT_CONTRACT = 'raft/1';

/**
 * Creates the replicated log on one server. This is the default export of the entry file.
 *
 * It is called once per boot, and may be asynchronous, for example to read the disk. Until it resolves, the server
 * counts as booting: it isn't the leader and receives no requests.
 *
 * @param host the server's environment. Only the log uses this scope's disk, messages and counters.
 * @param peers the *other* servers in the cluster, so n - 1 of them for n servers. The list never changes.
 * @param apply delivers committed entries to the service; see {@link Apply}.
 * @param options see {@link RaftOptions}.
 */
export type RaftFactory = (
  host: Host,
  peers: readonly NodeId[],
  apply: Apply,
  options: RaftOptions,
) => Raft | Promise<Raft>;

/** The interface that a service uses to talk to the replicated log on its own server. */
export interface Raft {
  /**
   * Proposes a command and returns immediately. The command may be committed later, or it may be lost if this server
   * loses leadership. Returns `undefined` if this server isn't the leader.
   *
   * The first command has index 1. Indexes count only commands, not entries that the algorithm adds by itself, such
   * as a no-op that fills a gap. So a new leader's first command directly follows the last command in its log.
   *
   * @param command plain data, which must be copied before `start` returns.
   */
  start(command: unknown): StartResult | undefined;

  /**
   * Returns this server's view. The harness calls it after every event, so it must be cheap and have no side effects.
   */
  status(): RaftStatus;

  /**
   * Tells the log that `data` covers all entries up to and including `index`, so it may discard them (Raft §7). The
   * log stores `data`, sends it to lagging servers, and delivers it to the service on the next boot.
   *
   * The service may call this from inside `apply`. A snapshot that isn't newer than the current one is ignored. A
   * snapshot beyond the last applied index is a bug in the service, and the log may throw.
   *
   * @param data plain data, which must be copied before `snapshot` returns.
   */
  snapshot(index: number, data: unknown): void;

  /**
   * Optional. Resolves with an index. Once the service has applied that index, reading its state is linearizable
   * (Raft dissertation §6.4).
   *
   * Rejects if this server isn't the leader or loses leadership. A new leader also rejects until it knows everything
   * that earlier leaders committed. In Raft, that requires committing an entry from the current term. A service that
   * wants to read right away should submit such an entry from {@link RaftOptions.onLeader}.
   */
  readIndex?(): Promise<number>;

  /**
   * Optional. Like `readIndex`, but sends no messages. Returns `undefined` unless this server holds a leader lease.
   * The lease must allow for {@link RaftOptions.clockDriftBound}.
   */
  leaseReadIndex?(): number | undefined;

  /**
   * Optional. Lets the judges report a broken invariant earlier. It never affects a verdict. Must not use the `Host`.
   */
  inspect?(): RaftInspection;
}

/**
 * The result of a successful {@link Raft.start}. It gives the position that the command will have in the log, if it's
 * ever committed.
 */
export interface StartResult {
  readonly index: number;
  readonly term: number;
}

/** What a server currently believes about itself and the leader. */
export interface RaftStatus {
  /**
   * The latest term that this server has seen. It is an integer, and never decreases while the server is up. Each
   * term has at most one leader.
   */
  readonly term: number;
  readonly isLeader: boolean;
  /** The leader of this term, if known. */
  readonly leaderHint?: NodeId;
}

/** Options that the service passes to the log. */
export interface RaftOptions {
  /**
   * Called once for each term in which this server becomes the leader, as soon as `start` accepts commands. If the
   * service needs an entry from the new term to commit, it can submit a no-op here. The log treats that no-op as an
   * ordinary command.
   */
  readonly onLeader?: (term: number) => void;
  /**
   * The maximum rate at which a clock runs fast or slow, as a fraction. With 0.01, a clock may measure an hour as
   * 59.4 to 60.6 minutes. Leases and `leaseReadIndex` are disabled unless this is set.
   */
  readonly clockDriftBound?: number;
}

/**
 * Delivers one message to the service. Messages must be delivered one at a time, strictly in log order. If the call
 * returns a promise, the next message must wait for it.
 *
 * On boot, a server delivers its stored snapshot first, if it has one. After a snapshot with index i, the next
 * command has index i + 1. The log may call this before the factory's promise resolves. The service owns the message,
 * so the log must pass a copy.
 */
export type Apply = (message: ApplyMessage) => void | Promise<void>;

/**
 * Either a committed command, with the index and term that `start` returned, or a snapshot. A snapshot replaces all
 * entries up to its index. Its term is the term of the command at that index.
 */
export type ApplyMessage =
  | { readonly kind: 'command'; readonly index: number; readonly term: number; readonly command: unknown }
  | { readonly kind: 'snapshot'; readonly index: number; readonly term: number; readonly data: unknown };

/** A view of one server's state, using the names from Raft's Figure 2. The judges read the log entry by entry. */
export interface RaftInspection {
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly currentTerm: number;
  readonly votedFor: NodeId | undefined;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  /** The index of the last entry, or `lastIncludedIndex` if there are no entries after the snapshot. */
  readonly lastIndex: number;
  /** Returns the entry at `index`, or `undefined` if it has been compacted or is past the end of the log. */
  entry(index: number): { readonly term: number; readonly command: unknown } | undefined;
}
