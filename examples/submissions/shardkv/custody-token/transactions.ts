import { shardOf } from '@lockstep/api';
import type { KvEntry, ShardWrite, TransactionOutcome } from '@lockstep/api';

import { nameOf, OVER } from './content.ts';
import type { Content, ShardPromise, TransactionRecord, Verdict } from './content.ts';
import { isFree, isGranted } from './locks.ts';
import type { Ticket } from './lanes.ts';

/** The keys to read and write. */
export interface Task {
  readonly reads: readonly string[];
  readonly writes: readonly ShardWrite[];
}

/** A participant's vote: the values of its keys, and whether its writes found the expected versions. */
export interface Vote {
  readonly isReady: boolean;
  readonly entries: readonly (readonly [key: string, entry: KvEntry])[];
}

/**
 * Returns a transaction's shards in locking order. All transactions use the same order, so they can't deadlock. The
 * first shard is the coordinator. It holds the record, which moves with it.
 */
export function participantsOf(task: Task): number[] {
  const shards = [...task.reads.map(shardOf), ...task.writes.map(({ key }) => shardOf(key))];
  return [...new Set(shards)].sort((a, b) => a - b);
}

/** Returns one shard's part of a transaction. */
export function partOf(task: Task, shard: number): Task {
  return {
    reads: task.reads.filter((key) => shardOf(key) === shard),
    writes: task.writes.filter(({ key }) => shardOf(key) === shard),
  };
}

/**
 * Starts a transaction in its coordinating shard. It runs immediately if `find` finds all its shards in this group
 * and no promise conflicts. Otherwise this creates a record, and the leader collects votes.
 */
export function begin(
  home: Content,
  ticket: Ticket,
  task: Task,
  find: (shard: number) => Content | undefined,
): void {
  if (home.records.has(nameOf(ticket)) || home.isOver(ticket, 1)) return;
  const participants = participantsOf(task);
  const parts = participants.map((shard) => ({ content: find(shard), part: partOf(task, shard) }));
  const free = parts.flatMap(({ content, part }) =>
    content !== undefined && isFree(content, part) ? [{ content, part }] : [],
  );
  if (free.length < parts.length) {
    home.records.set(nameOf(ticket), { ...ticket, ...task, attempt: 1, verdict: undefined, participants });
    return;
  }
  const votes = free.map(({ content, part }) => poll(content, part));
  const outcome = outcomeOf(task, votes);
  if (outcome.hasCommitted) for (const { content, part } of free) carryOut(content, part);
  home.sessions.set(ticket.lane, { seq: ticket.seq, over: OVER, outcome });
}

/** Queues a promise. A later attempt at the same transaction replaces an earlier one. */
export function promise(content: Content, wanted: ShardPromise): void {
  const name = nameOf(wanted);
  const present = content.promises.get(name);
  if (present !== undefined && present.attempt >= wanted.attempt) return;
  if (content.isOver(wanted, wanted.attempt)) return;
  content.promises.delete(name);
  content.promises.set(name, wanted);
}

/** Returns the vote of a promise that holds its locks. The vote can't change while it holds them. */
export function voteOf(content: Content, ticket: Ticket, attempt: number): Vote | undefined {
  const present = content.promises.get(nameOf(ticket));
  if (present === undefined || present.attempt !== attempt || !isGranted(content, ticket)) return undefined;
  return poll(content, present);
}

/** Applies a verdict, and prevents a late request for the same attempt from making another promise. */
export function finish(content: Content, ticket: Ticket, attempt: number, verdict: Verdict): void {
  const name = nameOf(ticket);
  const present = content.promises.get(name);
  if (present !== undefined && present.attempt <= attempt) {
    content.promises.delete(name);
    if (verdict === 'commit') carryOut(content, present);
  }
  content.close(ticket, verdict === 'release' ? attempt : OVER);
}

/** Decides an attempt, once. After a final verdict, every retry from the client gets the same result. */
export function decide(
  home: Content,
  ticket: Ticket,
  attempt: number,
  verdict: Verdict,
  entries: readonly KvEntry[],
): void {
  const record = home.records.get(nameOf(ticket));
  if (record === undefined || record.attempt !== attempt || record.verdict !== undefined) return;
  if (verdict === 'release') {
    home.records.set(nameOf(ticket), { ...record, verdict });
    return;
  }
  home.records.set(nameOf(ticket), { ...record, verdict, reads: [], writes: [] });
  const outcome = { hasCommitted: verdict === 'commit', entries };
  home.sessions.set(ticket.lane, { seq: ticket.seq, over: OVER, outcome });
}

/** Called once all participants have applied the verdict. It starts another attempt or deletes the record. */
export function conclude(home: Content, ticket: Ticket, attempt: number): void {
  const name = nameOf(ticket);
  const record = home.records.get(name);
  if (record === undefined || record.attempt !== attempt || record.verdict === undefined) return;
  if (record.verdict === 'release') {
    home.records.set(name, { ...record, attempt: attempt + 1, verdict: undefined });
  } else home.records.delete(name);
}

/** Discards an outcome that the client has received. */
export function forget(home: Content, ticket: Ticket): void {
  const session = home.sessions.get(ticket.lane);
  if (session === undefined || session.seq !== ticket.seq || session.outcome === undefined) return;
  home.sessions.set(ticket.lane, { seq: session.seq, over: session.over });
}

/** Returns the result for the client, or `undefined` if there is none yet. */
export function answerOf(home: Content, ticket: Ticket): TransactionOutcome | 'forgotten' | undefined {
  const session = home.sessions.get(ticket.lane);
  if (session === undefined || !home.isOver(ticket, OVER)) return undefined;
  return session.seq === ticket.seq && session.outcome !== undefined ? session.outcome : 'forgotten';
}

/** Returns true if the transaction has started here. */
export function hasBegun(home: Content, ticket: Ticket): boolean {
  return home.records.has(nameOf(ticket)) || home.isOver(ticket, OVER);
}

/** Computes a transaction's outcome from all its votes. */
export function outcomeOf(task: Task, votes: readonly Vote[]): TransactionOutcome {
  const entries = new Map(votes.flatMap((vote) => vote.entries));
  return {
    hasCommitted: votes.every((vote) => vote.isReady),
    entries: task.reads.map((key) => entries.get(key) ?? { value: '', version: 0 }),
  };
}

/** Returns the current record if its attempt and verdict haven't changed. */
export function currentRecord(home: Content, record: TransactionRecord): TransactionRecord | undefined {
  const present = home.records.get(nameOf(record));
  return present?.attempt === record.attempt && present.verdict === record.verdict ? present : undefined;
}

function poll(content: Content, part: Task): Vote {
  return {
    isReady: part.writes.every(
      ({ key, version }) => version === undefined || content.read(key).version === version,
    ),
    entries: part.reads.map((key) => [key, content.read(key)] as const),
  };
}

function carryOut(content: Content, part: Task): void {
  for (const { key, value } of part.writes) content.write(key, value);
}
