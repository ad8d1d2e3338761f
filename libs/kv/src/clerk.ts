import { OutcomeUnknown } from '@lockstep/api';
import type { CallOptions, Client, Host, KvClerk, KvClerkFactory, KvEntry, NodeId } from '@lockstep/api';
import { drawNonce, LeaderClient, SequenceNumbers, SWEEP } from '@lockstep/rsm';
import type { NotLeader, Sweep, Write, WriteResult } from '@lockstep/rsm';
import type { Batch, QueryResult, Query } from './batch.ts';
import type { Change, KvRpc, Outcome } from './messages.ts';

/**
 * The delay after a round in which no server was the leader. Its upper bound doubles each round, so that clerks don't
 * overload the servers during an election. Even the longest delay is much shorter than an election.
 */
const PAUSE_MIN_MS = 10;
const PAUSE_MAX_MS = 160;

/** Creates a client of the store. */
export const createClerk: KvClerkFactory = (host, servers) => new Clerk(host, servers);

/** This clerk's session on the servers, and the sequence numbers of its writes. */
interface ClerkSession {
  readonly number: number;
  readonly sequence: SequenceNumbers;
}

class Clerk implements KvClerk {
  readonly #host: Host;
  #leader: LeaderClient<KvRpc>;
  /** Opened on the first write. Reads don't need a session. */
  #session: Promise<ClerkSession> | undefined;

  constructor(host: Host, servers: readonly NodeId[]) {
    this.#host = host;
    this.#leader = LeaderClient.of(host, servers);
  }

  async get(key: string): Promise<KvEntry> {
    const { entry } = await this.#ask((server, options) => server.get({ key }, options));
    return entry;
  }

  put(key: string, value: string): Promise<number> {
    return this.#unconditionally({ op: 'put', key, value });
  }

  append(key: string, value: string): Promise<number> {
    return this.#unconditionally({ op: 'append', key, value });
  }

  putIf(key: string, value: string, version: number): Promise<number | undefined> {
    return this.#write({ op: 'put-if', key, value, version });
  }

  /** Frees the room of deleted keys, for `lockstep run`. It isn't in the lab's contract, since versions then jump. */
  async dropEmptyKeys(): Promise<void> {
    await this.#write(SWEEP);
  }

  /** Reads several keys at one instant. It isn't in the lab's contract. */
  query(query: Query): Promise<QueryResult> {
    return this.#ask<QueryResult>((server, options) => server.query(query, options));
  }

  /** Changes several keys atomically. It isn't in the lab's contract. */
  writeBatch(batch: Batch): Promise<WriteResult> {
    return this.#submit({ batch });
  }

  async #unconditionally(write: Write): Promise<number> {
    const version = await this.#write(write);
    if (version === undefined)
      throw new Error(`the servers have refused to ${write.op}, which has no condition`);
    return version;
  }

  #write(write: Write | Sweep): Promise<WriteResult> {
    return this.#submit({ write });
  }

  /** Every retry uses the same sequence number, so the servers can tell that it's the same write. */
  async #submit(change: Change): Promise<WriteResult> {
    const opening = (this.#session ??= this.#open());
    const { number: session, sequence: numbers } = await opening;
    const sequence = numbers.take();
    const outcome = await this.#ask<Outcome>((server, options) =>
      server.submit(
        { kind: 'write', session, sequence, settledBelow: numbers.firstOutstanding, ...change },
        options,
      ),
    );
    if (outcome.kind === 'written') {
      numbers.settle(sequence);
      return outcome.version;
    }
    // The next write opens a new session. Other pending writes in this session will fail the same way.
    if (this.#session === opening) this.#session = undefined;
    throw new OutcomeUnknown(
      `the servers do not remember this clerk, so what became of ${change.write?.op ?? 'the write'} is unknown`,
    );
  }

  async #open(): Promise<ClerkSession> {
    const nonce = drawNonce(this.#host.random);
    const outcome = await this.#ask<Outcome>((server, options) =>
      server.submit({ kind: 'open', nonce }, options),
    );
    if (outcome.kind !== 'session') throw new Error(`the servers answered ${outcome.kind} to a new clerk`);
    return { number: outcome.session, sequence: new SequenceNumbers() };
  }

  /**
   * Retries a request until the leader replies. The request may run more than once, so it must carry an id that lets
   * the server detect duplicates.
   */
  async #ask<Reply extends { readonly kind: string }>(
    request: (server: Client<KvRpc>, options: CallOptions) => Promise<Reply | NotLeader>,
  ): Promise<Reply> {
    const leader = this.#leader.fork();
    let longestMs = PAUSE_MIN_MS;
    for (let attempt = 1; ; attempt++) {
      const reply = await leader.attempt(request);
      if (reply !== undefined) {
        this.#leader = leader;
        return reply;
      }
      if (attempt % leader.length !== 0) continue;
      longestMs = Math.min(PAUSE_MAX_MS, 2 * longestMs);
      await this.#host.clock.sleep(this.#host.random.integer(PAUSE_MIN_MS, longestMs));
    }
  }
}
