/*
 * Connects the three views of a store's run: the operations that the clients called, the requests that their clerks
 * sent, and the entries of the log. Students design their own messages, so we recognize a write by its unique value:
 * a request or an entry that contains "<a>" is a copy of append <a>.
 */
import type { NodeId } from '@lockstep/api';
import type { TransactionsInput, TransactionsOutput } from '@lockstep/linearizability';
import { RAFT_SCOPE, type RaftUse, type StatusChanged } from '../../boot/raft-below.ts';
import type { OperationCalled, OperationReturned as Result } from '../../clients/recorder.ts';
import type { FailedRun } from '../../suite/explainer.ts';
import type {
  AppliedFact,
  Fact,
  ObservationFact,
  ReceivedFact,
  RepliedFact,
  ReturnedFact,
  SentFact,
  Stamp,
} from '../../trace/record.ts';
import { observationsOf, roleAt, rolesOf } from '../facts.ts';
import { findPart, hasString } from './data.ts';

/** An operation has thrown `OutcomeUnknown`. Labs report this with `peek`. */
export interface AbandonEvent {
  readonly kind: 'abandoned';
  readonly id: string;
}

type Seen =
  | OperationCalled<TransactionsInput>
  | Result<TransactionsOutput>
  | AbandonEvent
  | StatusChanged
  | RaftUse;

/** A client's operation. */
export interface Operation {
  readonly clerk: string;
  readonly input: TransactionsInput;
  readonly called: Stamp;
  returned?: Stamp;
  /** Absent if the operation never returned, or if its outcome is unknown. */
  output?: TransactionsOutput;
  /** For a write of a unique value: its log entries. On a server without a log, the deliveries of its request. */
  readonly copies: (AppliedFact | ReceivedFact)[];
}

/** How many writes we look for in one entry. The search is quadratic, and a shard can have thousands of values. */
const MAX_BATCH = 200;

/** The record of a key/value store's run, indexed by operation and by log. */
export class StoreRun {
  readonly run: FailedRun<Seen>;
  readonly groups: readonly (readonly NodeId[])[];
  readonly operations: Operation[] = [];
  /** The operation that a fact calls, ends or is a copy of. A batch of writes has several. */
  readonly operationsAt = new Map<Stamp, Operation[]>();
  /** All calls except Raft's, and all replies to them. */
  readonly calls: SentFact[] = [];
  readonly replies: RepliedFact[] = [];
  /** The committed entries of all groups, each where and when it was first applied. */
  readonly entries: AppliedFact[] = [];
  /** True if the store is one server without Raft. */
  readonly isAlone: boolean;
  readonly #byNode = new Map<NodeId, Fact<Seen>[]>();
  readonly #writesByValue = new Map<unknown, Operation[]>();

  /** @param groups the sets of servers that share a log. */
  constructor(run: FailedRun, groups: readonly (readonly NodeId[])[]) {
    this.run = run as FailedRun<Seen>;
    this.groups = groups;
    this.isAlone = groups.flat().length === 1 && rolesOf(run).size === 0;

    const operationsById = new Map<string, Operation>();
    const knownEntries = new Set<string>();
    const valueFields = new Map<Operation, string>();
    for (const fact of this.run.facts) {
      this.#byNode.getOrInsert(fact.node, []).push(fact);
      if (fact.kind === 'seen') {
        this.#addObservation(fact, operationsById);
      } else if (fact.kind === 'sent' && fact.scope !== RAFT_SCOPE) {
        this.calls.push(fact);
      } else if (fact.kind === 'replied' && fact.call.scope !== RAFT_SCOPE) {
        this.replies.push(fact);
      } else if (fact.kind === 'received' && this.isAlone) {
        this.#addCopy(fact, fact.call.value, valueFields);
      } else if (fact.kind === 'applied' && !fact.isSnapshot) {
        // Every replica applies each entry, and again after a restart. That doesn't make it a duplicate.
        const id = `${this.groupOf(fact.node).join()} ${fact.index}`;
        if (knownEntries.has(id)) continue;
        knownEntries.add(id);
        this.entries.push(fact);
        this.#addCopy(fact, fact.command, valueFields);
      }
    }
  }

  /** Returns the servers that share a node's log. A client has none. */
  groupOf(node: NodeId): readonly NodeId[] {
    return this.groups.find((group) => group.includes(node)) ?? [];
  }

  /** Returns the committed entries of a server's group. */
  logOf(node: NodeId): AppliedFact[] {
    const group = this.groupOf(node);
    return this.entries.filter((entry) => group.includes(entry.node));
  }

  /** Returns a node's facts, in order. */
  factsOf(node: NodeId): readonly Fact<Seen>[] {
    return this.#byNode.get(node) ?? [];
  }

  /** Returns what happened on a node from its last boot up to a fact or a time. */
  sinceBoot(at: Pick<Stamp, 'node' | 'atMs'>): Fact<Seen>[] {
    const facts = this.factsOf(at.node);
    const position = facts.indexOf(at as Fact<Seen>);
    const isFact = position >= 0;
    const before = isFact ? facts.slice(0, position) : facts.filter(({ atMs }) => atMs <= at.atMs);
    const start = before.findLastIndex(({ kind }) => kind === 'boot' || kind === 'crash');
    return before.slice(Math.max(0, start));
  }

  /** Returns the call to `start()` that proposed a committed entry. A deposed leader may have used its index later. */
  proposalOf({ node, index, atMs }: AppliedFact): ObservationFact<RaftUse & { kind: 'started' }> | undefined {
    const group = this.groupOf(node);
    const proposals = observationsOf(this.run, 'started')
      .filter((start) => start.seen.index === index && start.atMs <= atMs)
      .filter((start) => group.includes(start.node));
    return proposals.sort((a, b) => a.seen.term - b.seen.term).at(-1);
  }

  /** Returns the reply after which a client reported a result. */
  answerAt(result: Pick<Stamp, 'node' | 'atMs'> | undefined): RepliedFact | undefined {
    if (result === undefined) return undefined;
    // Usually a clerk returns at the instant when its reply arrives.
    const lastArrival = this.sinceBoot(result).findLast(
      (fact): fact is ReturnedFact => fact.kind === 'returned',
    );
    if (lastArrival?.atMs === result.atMs && lastArrival.isInTime) return lastArrival.reply;

    // A Go clerk may wait for a mutex before it returns.
    const [operation] = this.operationsAt.get(result as Stamp) ?? [];
    if (operation === undefined) return undefined;
    const calls = this.callsOf(operation);
    const lastSentMs = calls.at(-1)?.atMs ?? 0;
    const arrivals = calls
      .flatMap(({ returned }) => returned ?? [])
      .filter(({ isInTime, atMs }) => isInTime && lastSentMs < atMs && atMs <= result.atMs);
    // It may also ask all servers at once. The followers refuse before the leader answers.
    return arrivals.sort((a, b) => a.atMs - b.atMs).at(-1)?.reply;
  }

  /** Returns the write whose value a client's request carries. */
  writeIn({ node, value }: SentFact): Operation | undefined {
    const written = findPart(value, (part) => this.#isWrittenValue(part));
    const writes = this.#writesByValue.get(written?.value);
    return writes?.find(({ called }) => called.node === node);
  }

  /** Returns the operation that a client's request is for. */
  operationOf(call: SentFact): Operation | undefined {
    return this.operations.findLast((operation) => this.#isFor(call, operation));
  }

  /** Returns the client's requests for an operation. Concurrent reads of one key share theirs. */
  callsOf(operation: Operation): SentFact[] {
    return this.calls.filter((call) => this.#isFor(call, operation));
  }

  /** Leaves out the calls that only go round the followers, unless there are no others. */
  toLeaders(calls: readonly SentFact[]): readonly SentFact[] {
    const leaderCalls = calls.filter((call) => {
      const role = roleAt(this.run, call.to, call.received?.atMs ?? call.atMs);
      // A server without Raft has no role, and counts as a leader.
      return role?.isLeader !== false;
    });
    const hasReachedLeader = leaderCalls.some(({ received }) => received !== undefined);
    return hasReachedLeader ? leaderCalls : calls;
  }

  /** True if the operation's client sent this request during the operation, with all of its keys and values. */
  #isFor(call: SentFact, operation: Operation): boolean {
    const { input, called } = operation;
    if (call.node !== called.node) return false;
    if (call.atMs < called.atMs || call.atMs >= returnedMs(operation)) return false;
    if (!payloadOf(input).every((text) => hasString(call.value, text))) return false;
    // A concurrent write of the same key also contains all that a get contains.
    return input.op !== 'get' || this.writeIn(call) === undefined;
  }

  /** Any message may contain an empty string, so that identifies no write. */
  #isWrittenValue(part: unknown): boolean {
    return part !== '' && this.#writesByValue.has(part);
  }

  #addObservation(fact: ObservationFact<Seen>, operationsById: Map<string, Operation>): void {
    const { seen } = fact;
    if (seen.kind === 'called') {
      const operation = { clerk: seen.client, input: seen.input, called: fact, copies: [] };
      operationsById.set(seen.id, operation);
      this.operations.push(operation);
      this.operationsAt.getOrInsert(fact, []).push(operation);
      if ('value' in seen.input) this.#writesByValue.getOrInsert(seen.input.value, []).push(operation);
    } else if (seen.kind === 'returned' || seen.kind === 'abandoned') {
      const operation = operationsById.get(seen.id);
      if (operation === undefined) return;
      operation.returned = fact;
      // A Go clerk reports an unknown outcome as a string.
      if (seen.kind === 'returned' && typeof (seen.output as unknown) !== 'string')
        operation.output = seen.output;
      this.operationsAt.getOrInsert(fact, []).push(operation);
    }
  }

  /**
   * Notes a log entry or a delivery as a copy of each write that its data contains.
   *
   * @param valueFields for each write, the field in which its first copy had the value.
   */
  #addCopy(copy: AppliedFact | ReceivedFact, data: unknown, valueFields: Map<Operation, string>): void {
    const values = new Set<unknown>();
    findPart(data, (part) => {
      if (this.#isWrittenValue(part)) values.add(part);
      return values.size > MAX_BATCH;
    });
    for (const value of values) {
      const write = onlyWriteIn(data, this.#writesByValue.get(value) ?? []);
      if (write === undefined) continue;
      // A moving shard contains written values too, but in another field. It isn't a copy of those writes.
      const field = fieldOf(data, value);
      const firstField = valueFields.get(write) ?? field;
      if (field !== firstField) continue;
      valueFields.set(write, field);
      write.copies.push(copy);
      this.operationsAt.getOrInsert(copy, []).push(write);
    }
  }
}

/** Of several writes of one value, returns the write whose keys are in the data, unless that is ambiguous. */
function onlyWriteIn(data: unknown, writes: readonly Operation[]): Operation | undefined {
  const hasKeys = ({ input }: Operation): boolean => keysOf(input).every((key) => hasString(data, key));
  // A client in a loop can write one value thousands of times, so stop at the first match from each end.
  const first = writes.find(hasKeys);
  if (first === undefined) return undefined;
  return first === writes.findLast(hasKeys) ? first : undefined;
}

/** Names the field that holds a value. It leaves out positions, because a retry may be elsewhere in its batch. */
function fieldOf(data: unknown, value: unknown): string {
  const path = findPart(data, (part) => part === value)?.path ?? [];
  return path.map((step) => (typeof step === 'number' ? '' : step)).join();
}

/** Returns the keys that an operation reads or writes. */
export function keysOf(input: TransactionsInput): string[] {
  if (input.op !== 'transact') return [input.key];
  const writtenKeys = input.writes.map(({ key }) => key);
  return [...new Set([...input.reads, ...writtenKeys])];
}

/** Returns what an operation asks to write. */
export function writesOf(
  input: TransactionsInput,
): readonly { readonly key: string; readonly value: string; readonly version?: number }[] {
  if (input.op === 'transact') return input.writes;
  return input.op === 'get' ? [] : [input];
}

/** Returns an operation's keys and the values that it writes. */
export function payloadOf(input: TransactionsInput): string[] {
  const values = writesOf(input).map(({ value }) => value);
  return [...keysOf(input), ...values];
}

/** Returns when an operation returned, or `Infinity` if it never did. */
export function returnedMs({ returned }: Operation): number {
  return returned?.atMs ?? Infinity;
}

/** True if `first` had returned when `second` was called. Linearizability then requires that order. */
export function precedes(first: Operation, second: Operation): boolean {
  return returnedMs(first) <= second.called.atMs;
}

/** Sorts operations that have returned. */
export function byReturnTime(a: Operation, b: Operation): number {
  return (a.returned?.atMs ?? 0) - (b.returned?.atMs ?? 0);
}
