import type { CallOptions, Client, Host, NodeId } from '@lockstep/api';

/**
 * How long to wait for a server's reply. This is long enough for any request that is making progress. It's also short
 * enough for a client to give up on a disconnected leader while the others elect a new one.
 */
const CALL_TIMEOUT_MS = 400;

/** The servers of a replicated service, and each one's position in the list. */
interface Servers<Rpc extends object> {
  readonly clients: readonly Client<Rpc>[];
  readonly places: ReadonlyMap<NodeId, number>;
}

/**
 * Finds the leader of a replicated service. It starts with the server that replied last, and moves on to another if
 * there is no reply.
 */
export class LeaderClient<Rpc extends object> {
  readonly #servers: Servers<Rpc>;
  /** The position of the server to try next. */
  #current: number;
  /** The number of failed attempts since the last success. */
  #misses = 0;

  private constructor(servers: Servers<Rpc>, first: number) {
    this.#servers = servers;
    this.#current = first;
  }

  /** Creates a client that starts with a random server. */
  static of<Rpc extends object>(host: Host, servers: readonly NodeId[]): LeaderClient<Rpc> {
    const clients = servers.map((id) => host.peer<Rpc>(id));
    const places = new Map(servers.map((id, place) => [id, place]));
    const first = servers.length === 0 ? 0 : host.random.integer(0, servers.length - 1);
    return new LeaderClient({ clients, places }, first);
  }

  /** Returns an independent client for the same servers, starting at the current one. */
  fork(): LeaderClient<Rpc> {
    return new LeaderClient(this.#servers, this.#current);
  }

  /** The number of servers. */
  get length(): number {
    return this.#servers.clients.length;
  }

  /**
   * Sends a request to one server. Returns `undefined` if that server doesn't reply or isn't the leader, and the next
   * attempt then goes to another server. The request may have run anyway, so it must carry an id for detecting
   * duplicates.
   */
  async attempt<Reply extends { readonly kind: string }>(
    request: (server: Client<Rpc>, options: CallOptions) => Promise<Reply | NotLeader>,
    timeoutMs: number = CALL_TIMEOUT_MS,
  ): Promise<Reply | undefined> {
    const place = this.#current;
    const reply = await this.#try(place, request, timeoutMs);
    if (reply !== undefined && reply.kind !== 'elsewhere') {
      this.#current = place;
      this.#misses = 0;
      return reply as Reply;
    }
    // If several requests fail on the same server, only the first one switches to another server.
    if (place === this.#current) this.moveOn(reply as NotLeader | undefined);
    return undefined;
  }

  /**
   * Picks the server for the next attempt. It alternates between following the leader hint and trying the next server
   * in the list. Hints can be stale, and two servers that point to each other must not trap the client.
   */
  moveOn(answer?: NotLeader): void {
    this.#misses++;
    const hinted = answer?.leader === undefined ? undefined : this.#servers.places.get(answer.leader);
    const next = (this.#current + 1) % Math.max(1, this.length);
    this.#current = hinted !== undefined && this.#misses % 2 === 1 ? hinted : next;
  }

  async #try<Reply>(
    place: number,
    request: (server: Client<Rpc>, options: CallOptions) => Promise<Reply>,
    timeoutMs: number,
  ): Promise<Reply | undefined> {
    const server = this.#servers.clients[place];
    if (server === undefined) return undefined;
    try {
      return await request(server, { timeoutMs });
    } catch {
      // The call timed out or the server failed. The caller can retry.
      return undefined;
    }
  }
}

/** The reply from a server that can't handle a request because it isn't the leader. */
export interface NotLeader {
  /** Don't rename this value. It appears in recorded runs. */
  readonly kind: 'elsewhere';
  /** The leader, if this server knows of one other than itself. */
  readonly leader?: NodeId;
}

/** Builds the reply from the server `self`, which isn't the leader but believes that `leader` is. */
export function notLeader(leader: NodeId | undefined, self: NodeId): NotLeader {
  return leader === undefined || leader === self ? { kind: 'elsewhere' } : { kind: 'elsewhere', leader };
}
