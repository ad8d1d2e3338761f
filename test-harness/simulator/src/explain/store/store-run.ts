import type { NodeId } from '@lockstep/api';
import type { TransactionsInput, TransactionsOutput } from '@lockstep/linearizability';
import { RAFT_SCOPE, type RaftUse, type StatusChanged } from '../../boot/raft-below.ts';
import type { Called, Returned as Result } from '../../clients/recorder.ts';
import type { FailedRun } from '../../suite/explainer.ts';
import type {
  Applied,
  Fact,
  Observed,
  Received,
  Replied,
  Returned,
  Sent,
  Stamp,
} from '../../trace/record.ts';
import { observationsOf, roleAt, rolesOf } from '../facts.ts';
import { findPart, hasString } from './data.ts';

/** An operation has thrown `OutcomeUnknown`. Labs report this with `peek`. */
export interface Abandoned {
  readonly kind: 'abandoned';
  readonly id: string;
}

type Seen = Called<TransactionsInput> | Result<TransactionsOutput> | Abandoned | StatusChanged | RaftUse;

/** A client's operation. */
export interface Operation {
  readonly clerk: string;
  readonly input: TransactionsInput;
  readonly called: Stamp;
  returned?: Stamp;
  /** Absent if the operation never returned, or if its outcome is unknown. */
  output?: TransactionsOutput;
  /** For a write of a unique value: its log entries. On a server without a log, the deliveries of its request. */
  readonly copies: (Applied | Received)[];
}

/** The record of a key/value store's run, indexed by operation and by log. */
export class StoreRun {
  readonly run: FailedRun<Seen>;
  readonly groups: readonly (readonly NodeId[])[];
  readonly operations: Operation[] = [];
  /** The operation that a fact calls, ends or is a copy of. A batch of writes has several. */
  readonly operationsAt = new Map<Stamp, Operation[]>();
  /** All calls except Raft's, and all replies to them. */
  readonly calls: Sent[] = [];
  readonly replies: Replied[] = [];
  /** The committed entries of all groups, each where and when it was first applied. */
  readonly entries: Applied[] = [];
  /** True if the store is one server without Raft. */
  readonly isAlone: boolean;
  readonly #byNode = new Map<NodeId, Fact<Seen>[]>();
  readonly #writes = new Map<unknown, Operation[]>();

  /** @param groups the sets of servers that share a log. */
  constructor(run: FailedRun, groups: readonly (readonly NodeId[])[]) {
    this.run = run as FailedRun<Seen>;
    this.groups = groups;
    this.isAlone = groups.flat().length === 1 && rolesOf(run).size === 0;
    const byId = new Map<string, Operation>();
    const indexes = new Set<string>();
    const places = new Map<Operation, string>();
    for (const fact of this.run.facts) {
      addTo(this.#byNode, fact.node, fact);
      if (fact.kind === 'seen') this.#observe(fact, byId);
      else if (fact.kind === 'sent' && fact.scope !== RAFT_SCOPE) this.calls.push(fact);
      else if (fact.kind === 'replied' && fact.call.scope !== RAFT_SCOPE) this.replies.push(fact);
      else if (fact.kind === 'received' && this.isAlone) this.#match(fact, fact.call.value, places);
      else if (fact.kind === 'applied' && !fact.isSnapshot) {
        const id = `${this.groupOf(fact.node).join()} ${fact.index}`;
        if (indexes.has(id)) continue;
        indexes.add(id);
        this.entries.push(fact);
        this.#match(fact, fact.command, places);
      }
    }
  }

  /** Returns the servers that share a node's log. A client has none. */
  groupOf(node: NodeId): readonly NodeId[] {
    return this.groups.find((group) => group.includes(node)) ?? [];
  }

  /** Returns the committed entries of a server's group. */
  logOf(node: NodeId): Applied[] {
    const group = this.groupOf(node);
    return this.entries.filter((entry) => group.includes(entry.node));
  }

  /** Returns a node's facts, in order. */
  factsOf(node: NodeId): readonly Fact<Seen>[] {
    return this.#byNode.get(node) ?? [];
  }

  /** Returns what happened on a node from its last boot up to a fact or a time. */
  sinceBoot(at: Pick<Stamp, 'node' | 'atMs'>): Fact<Seen>[] {
    const all = this.factsOf(at.node);
    const position = all.indexOf(at as Fact<Seen>);
    const before = position < 0 ? all.filter(({ atMs }) => atMs <= at.atMs) : all.slice(0, position);
    const start = before.findLastIndex(({ kind }) => kind === 'boot' || kind === 'crash');
    return before.slice(Math.max(0, start));
  }

  /** Returns the call to `start()` that proposed a committed entry. A deposed leader may have used its index later. */
  proposalOf({ node, index, atMs }: Applied): Observed<RaftUse & { kind: 'started' }> | undefined {
    return observationsOf(this.run, 'started')
      .filter((one) => one.seen.index === index && one.atMs <= atMs && this.groupOf(node).includes(one.node))
      .sort((a, b) => a.seen.term - b.seen.term)
      .at(-1);
  }

  /** Returns the reply after which a client reported a result. */
  answerAt(result: Pick<Stamp, 'node' | 'atMs'> | undefined): Replied | undefined {
    const last = result && this.sinceBoot(result).findLast((one): one is Returned => one.kind === 'returned');
    if (last?.atMs === result?.atMs && last?.isInTime === true) return last.reply;
    // A Go clerk may wait for a mutex before it returns.
    const [operation] = this.operationsAt.get(result as Stamp) ?? [];
    const calls = operation === undefined ? [] : this.callsOf(operation);
    const [fromMs = 0, toMs = 0] = [calls.at(-1)?.atMs, result?.atMs];
    // It may also ask all servers at once. The followers refuse before the leader answers.
    return calls
      .flatMap(({ returned }) => returned ?? [])
      .filter(({ isInTime, atMs }) => isInTime && atMs > fromMs && atMs <= toMs)
      .sort((a, b) => a.atMs - b.atMs)
      .at(-1)?.reply;
  }

  /** Returns the write whose value a client's request carries. */
  writeIn({ node, value }: Sent): Operation | undefined {
    const part = findPart(value, (one) => one !== '' && this.#writes.has(one));
    return this.#writes.get(part?.value)?.find(({ called }) => called.node === node);
  }

  /** Returns the operation that a client's request is for. */
  operationOf(call: Sent): Operation | undefined {
    return this.operations.findLast((one) => this.#isFor(call, one));
  }

  /** Returns the client's requests for an operation. Concurrent reads of one key share theirs. */
  callsOf(operation: Operation): Sent[] {
    return this.calls.filter((call) => this.#isFor(call, operation));
  }

  /** Leaves out the calls that only go round the followers, unless there are no others. */
  toLeaders(calls: readonly Sent[]): readonly Sent[] {
    const asked = calls.filter(
      ({ to, atMs, received }) => roleAt(this.run, to, received?.atMs ?? atMs)?.isLeader !== false,
    );
    return asked.some(({ received }) => received !== undefined) ? asked : calls;
  }

  #isFor(call: Sent, { input, called, returned }: Operation): boolean {
    if (call.node !== called.node || call.atMs < called.atMs || call.atMs >= (returned?.atMs ?? Infinity))
      return false;
    const texts = [...keysOf(input), ...writesOf(input).map(({ value }) => value)];
    return (
      texts.every((text) => hasString(call.value, text)) &&
      (input.op !== 'get' || this.writeIn(call) === undefined)
    );
  }

  #observe(fact: Observed<Seen>, byId: Map<string, Operation>): void {
    const { seen } = fact;
    if (seen.kind === 'called') {
      const operation = { clerk: seen.client, input: seen.input, called: fact, copies: [] };
      byId.set(seen.id, operation);
      this.operations.push(operation);
      addTo(this.operationsAt, fact, operation);
      if ('value' in seen.input) addTo(this.#writes, seen.input.value, operation);
    } else if (seen.kind === 'returned' || seen.kind === 'abandoned') {
      const operation = byId.get(seen.id);
      if (operation === undefined) return;
      operation.returned = fact;
      // A Go clerk reports an unknown outcome as a string.
      if (seen.kind === 'returned' && typeof (seen.output as unknown) !== 'string')
        operation.output = seen.output;
      addTo(this.operationsAt, fact, operation);
    }
  }

  /** A moving shard contains written values too, but not in the field where the write's first entry had them. */
  #match(copy: Applied | Received, data: unknown, places: Map<Operation, string>): void {
    const values = new Set<unknown>();
    findPart(data, (part) => {
      if (part !== '' && this.#writes.has(part)) values.add(part);
      return values.size > MAX_BATCH;
    });
    for (const value of values) {
      // A client in a loop can write one value thousands of times, so stop at the first match from each end.
      const fits = ({ input }: Operation): boolean => keysOf(input).every((key) => hasString(data, key));
      const write = this.#writes.get(value)?.find(fits);
      if (write === undefined || write !== this.#writes.get(value)?.findLast(fits)) continue;
      const { path = [] } = findPart(data, (part) => part === value) ?? {};
      const place = path.map((step) => (typeof step === 'number' ? '' : step)).join();
      if ((places.get(write) ?? place) !== place) continue;
      places.set(write, place);
      write.copies.push(copy);
      addTo(this.operationsAt, copy, write);
    }
  }
}

/** How many writes we look for in one entry. The search is quadratic, and a shard can have thousands of values. */
const MAX_BATCH = 200;

/** Returns the keys that an operation reads or writes. */
export function keysOf(input: TransactionsInput): string[] {
  return input.op === 'transact'
    ? [...new Set([...input.reads, ...input.writes.map(({ key }) => key)])]
    : [input.key];
}

/** Returns what an operation asks to write. */
export function writesOf(
  input: TransactionsInput,
): readonly { readonly key: string; readonly value: string; readonly version?: number }[] {
  return input.op === 'transact' ? input.writes : input.op === 'get' ? [] : [input];
}

function addTo<Key, Item>(lists: Map<Key, Item[]>, key: Key, item: Item): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}
