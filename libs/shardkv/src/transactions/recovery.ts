import type { Client, CallOptions } from '@lockstep/api';
import type { LeaderClient, NotLeader } from '@lockstep/rsm';
import type { GroupRpc, Outcome } from '../group/messages.ts';
import type { Replica } from '../group/replica.ts';
import { GroupClients } from '../group-clients.ts';
import { backOff, pause } from '../back-off.ts';
import type { CommittedAttempt, UndecidedAttempt } from './coordinator.ts';
import type {
  Abandon,
  Conclude,
  AttemptStatusReply,
  Part,
  Settle,
  DecisionAcks,
  TransactionId,
  Vote,
  Votes,
} from './messages.ts';
import type { Refusal } from '../group/operation.ts';
import { nameOf } from './participant.ts';
import { extraMsFor, outcomeOf, partsOf } from './parts.ts';

/**
 * How long an attempt waits for shards that are in transit or on an unresponsive group. It holds locks on the other
 * shards during this time.
 */
const ATTEMPT_MS = 300;

/**
 * How long a group may take to vote. A vote goes through that group's log, so it takes two round trips, or 330 ms on
 * the slowest links. With a shorter timeout, every attempt would abort there.
 */
const VOTE_TIMEOUT_MS = 400;

/** A prepared shard asks for the decision after this long, and then again at the same interval. */
const INQUIRY_MS = 250;

/** The delay before resending a decision to shards that didn't acknowledge it. */
const FIRST_PAUSE_MS = 10;
const MAX_PAUSE_MS = 320;

/**
 * The leader's background work for transactions. As a coordinator, it collects votes, decides and announces the
 * decision. As a participant, it asks for missing decisions. Votes are kept only in memory, because a new leader can
 * ask again and get the same ones.
 */
export class TransactionRecovery {
  readonly #replica: Replica;
  readonly #clients: GroupClients<GroupRpc>;
  readonly #inProgress = new Set<string>();
  /** For each prepared part, when we first saw it or last asked about it. */
  #waitingSince = new Map<string, number>();

  constructor(replica: Replica) {
    this.#replica = replica;
    this.#clients = new GroupClients(replica.host);
  }

  /** Starts any work that isn't running yet. */
  startPending(): void {
    for (const [number, shard] of this.#replica.machine.ownership.unfrozen) {
      for (const attempt of shard.coordinator.undecided) {
        const id = { shard: number, number: attempt.number };
        this.#startOnce(nameOf(id), () => this.#coordinate(id, attempt));
      }
      for (const applied of shard.coordinator.applied) {
        const id = { shard: number, number: applied.number };
        this.#startOnce(nameOf(id), () => this.#announceCommit(id, applied));
      }
    }
    this.#askForOverdueDecisions();
  }

  /** Starts `work`, unless a task with this name is running. */
  #startOnce(name: string, work: () => Promise<void>): void {
    if (this.#inProgress.has(name)) return;
    this.#inProgress.add(name);
    void work().finally(() => this.#inProgress.delete(name));
  }

  // The coordinator's side.

  /** Collects votes until all shards are prepared, one refuses, or time runs out. Then decides. */
  async #coordinate(id: TransactionId, { number, request }: UndecidedAttempt): Promise<void> {
    const { host, machine } = this.#replica;
    const parts = partsOf(request.reads, request.writes, request);
    const votes = new Map<Part, Vote>();
    const deadline = host.clock.now() + ATTEMPT_MS;
    for (;;) {
      await this.#collect(id, parts, votes);
      // While we waited, the shard may have left, or another leader may have decided.
      const coordinator = machine.ownership.held(id.shard)?.coordinator;
      if (!this.#replica.isLeader || coordinator?.undecidedAt(number) === undefined) return;
      const given = [...votes.values()];
      const isRefused = given.some(({ kind }) => kind === 'busy' || kind === 'over');
      const isUnanimous = given.length === parts.length && given.every(({ kind }) => kind === 'prepared');
      if (isUnanimous) {
        const prepared = [...votes].flatMap(([part, vote]) =>
          vote.kind === 'prepared' ? [{ part, entries: vote.entries, holds: vote.holds }] : [],
        );
        const outcome = outcomeOf(request.reads, prepared);
        return this.#decide(id, { kind: 'conclude', id, outcome }, parts);
      }
      if (isRefused || host.clock.now() >= deadline) return this.#decide(id, { kind: 'abandon', id }, parts);
      await pause(host);
    }
  }

  /** Requests the missing votes. */
  async #collect(id: TransactionId, parts: readonly Part[], votes: Map<Part, Vote>): Promise<void> {
    const missing = parts.filter((part) => votes.get(part)?.kind !== 'prepared');
    const { ownership } = this.#replica.machine;
    const open = ownership.held(id.shard)?.coordinator.open ?? [];
    // Shards in this group may have voted already, in the entry that began the attempt.
    for (const part of missing) {
      const given = ownership.held(part.shard)?.participant.vote(id);
      if (given !== undefined) votes.set(part, given);
    }
    const toAsk = missing.filter((part) => !votes.has(part) || votes.get(part)?.kind === 'away');
    const asking = this.#byOwner(toAsk).map(async ([client, asked]) => {
      const reply = await this.#ask<Votes>(
        client,
        (server, options) => server.prepare({ id, open, parts: asked }, options),
        async () => (await this.#submit({ kind: 'prepare', id, open, parts: asked })) as Votes | undefined,
        VOTE_TIMEOUT_MS + extraMsFor(asked),
      );
      for (const [i, vote] of (reply?.votes ?? []).entries()) {
        const part = asked[i];
        if (part !== undefined) votes.set(part, vote);
      }
    });
    await Promise.all(asking);
  }

  /**
   * Commits the decision to the log. If the transaction writes nothing, we notify the prepared shards only once. A
   * shard that misses the message will ask. If there are writes, the coordinator's record ensures that all shards are
   * told.
   */
  async #decide(id: TransactionId, decision: Conclude | Abandon, parts: readonly Part[]): Promise<void> {
    await this.#submit(decision);
    const { ownership } = this.#replica.machine;
    if (ownership.held(id.shard)?.coordinator.fate(id.number) !== 'released') return;
    const elsewhere = parts.filter(({ shard }) => ownership.held(shard) === undefined);
    const shards = elsewhere.map(({ shard }) => shard);
    await this.#settle(id, false, shards);
  }

  /** Resends a commit until all shards have acknowledged it. Only then may the coordinator forget it. */
  async #announceCommit(id: TransactionId, { number, shards }: CommittedAttempt): Promise<void> {
    const missing = new Set(shards);
    for (let failures = 0; missing.size > 0; failures++) {
      for (const shard of await this.#settle(id, true, [...missing])) missing.delete(shard);
      const coordinator = this.#replica.machine.ownership.held(id.shard)?.coordinator;
      if (!this.#replica.isLeader || coordinator?.fate(number) !== 'applied') return;
      if (missing.size > 0) await backOff(this.#replica.host, failures, FIRST_PAUSE_MS, MAX_PAUSE_MS);
    }
    await this.#submit({ kind: 'finish', id });
  }

  /** Sends a decision to the given shards, and returns those that acknowledged it. */
  async #settle(
    id: TransactionId,
    isApplied: boolean,
    shards: readonly number[],
  ): Promise<readonly number[]> {
    const open = this.#replica.machine.ownership.held(id.shard)?.coordinator.open;
    if (open === undefined) return [];
    const telling = this.#byOwner(shards.map((shard) => ({ shard }))).map(async ([client, told]) => {
      const args = { id, open, isApplied, shards: told.map(({ shard }) => shard) };
      const reply = await this.#ask<DecisionAcks>(
        client,
        (server, options) => server.settle(args, options),
        async () => (await this.#submit({ kind: 'settle', ...args })) as DecisionAcks | undefined,
        undefined,
        // Aborts aren't rate-limited, because each is sent only once and is triggered by a client's request.
        isApplied ? told[0]?.shard : undefined,
      );
      for (const shard of reply?.shards ?? []) this.#replica.retries.succeeded(shard);
      return reply?.shards ?? [];
    });
    return (await Promise.all(telling)).flat();
  }

  // The participant's side.

  /** Asks for the decision on each part that has waited too long. Without that, a lost abort would leave its locks. */
  #askForOverdueDecisions(): void {
    const now = this.#replica.host.clock.now();
    const seen = new Map<string, number>();
    for (const [shard, { participant }] of this.#replica.machine.ownership.unfrozen) {
      for (const { id } of participant.prepared) {
        const name = `${shard}:${nameOf(id)}`;
        const since = this.#waitingSince.get(name) ?? now;
        const isDue = now - since >= INQUIRY_MS;
        seen.set(name, isDue ? now : since);
        if (isDue) this.#startOnce(name, () => this.#fetchDecision(id, shard));
      }
    }
    this.#waitingSince = seen;
  }

  /** Asks the coordinator for its decision, and applies it to `shard` if there is one. */
  async #fetchDecision(id: TransactionId, shard: number): Promise<void> {
    const { machine } = this.#replica;
    const [owner] = this.#byOwner([{ shard: id.shard }]);
    if (owner === undefined) return;
    const [client] = owner;
    const reply = await this.#ask<AttemptStatusReply | Refusal>(
      client,
      (server, options) => server.fate(id, options),
      () => this.#replica.read(() => machine.transactions.fate(id)),
      undefined,
      id.shard,
    );
    if (reply?.kind !== 'fate' || reply.fate === 'undecided') return;
    const isApplied = reply.fate === 'applied';
    await this.#submit({ kind: 'settle', id, open: reply.open, shards: [shard], isApplied });
  }

  // Contacting groups.

  /** Groups items by their shard's owner, with `undefined` for this group. Items in unassigned shards are omitted. */
  #byOwner<Item extends { readonly shard: number }>(
    items: readonly Item[],
  ): readonly (readonly [LeaderClient<GroupRpc> | undefined, readonly Item[]])[] {
    const { ownership } = this.#replica.machine;
    const groups = new Map<LeaderClient<GroupRpc> | undefined, Item[]>();
    for (const item of items) {
      const isHere = ownership.isAssigned(item.shard) || ownership.held(item.shard) !== undefined;
      const client = isHere ? undefined : this.#clients.to(ownership.configuration, item.shard);
      if (!isHere && client === undefined) continue;
      groups.getOrInsert(client, []).push(item);
    }
    return [...groups];
  }

  /**
   * Sends a request to another group, trying its servers in turn, or handles it locally.
   *
   * @param client the other group, or `undefined` to call `locally`.
   * @param awaited the shard that the request waits for, if the caller repeats the request until it succeeds. Such
   * calls are rate-limited.
   */
  async #ask<Reply extends { readonly kind: string }>(
    client: LeaderClient<GroupRpc> | undefined,
    request: (server: Client<GroupRpc>, options: CallOptions) => Promise<Reply | NotLeader>,
    locally: () => Promise<Reply | undefined>,
    timeoutMs?: number,
    awaited?: number,
  ): Promise<Reply | undefined> {
    const { retries } = this.#replica;
    if (client === undefined) return locally();
    for (let attempt = 0; attempt < client.length; attempt++) {
      if (awaited !== undefined && !retries.admits(awaited)) await retries.turn(awaited);
      const reply = await client.attempt<Reply>(request, timeoutMs);
      if (reply !== undefined) return reply;
    }
    return undefined;
  }

  #submit(command: Parameters<Replica['submit']>[0] | Settle): Promise<Outcome | undefined> {
    return this.#replica.submit(command);
  }
}
