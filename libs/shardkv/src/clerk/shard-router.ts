import type { CallOptions, Client, Host, NodeId } from '@lockstep/api';
import type { LeaderClient, NotLeader } from '@lockstep/rsm';
import type { GroupRpc } from '../group/messages.ts';
import type { Refusal } from '../group/operation.ts';
import { backOff, pause } from '../back-off.ts';
import { ConfigurationCache } from './configuration-cache.ts';

/** Sends one request to one server of a group. */
export type Request<Reply> = (
  server: Client<GroupRpc>,
  options: CallOptions,
) => Promise<Reply | Refusal | NotLeader>;

const REFUSALS: readonly string[] = ['wrong-group', 'awaited', 'locked'] satisfies Refusal['kind'][];

/** After this many rejections, the clerk tries another server. */
const PATIENCE = 5;

/**
 * The delay after a lock conflict. It grows with each rejection, so that one of the transactions eventually succeeds.
 */
const FIRST_PAUSE_MS = 5;
const MAX_PAUSE_MS = 200;

/** Sends a clerk's request to the group that owns the shard, and follows the shard until the request succeeds. */
export class ShardRouter {
  readonly #host: Host;
  readonly #cache: ConfigurationCache;

  constructor(host: Host, controllers: readonly NodeId[]) {
    this.#host = host;
    this.#cache = new ConfigurationCache(host, controllers);
  }

  get host(): Host {
    return this.#host;
  }

  /** Returns the first reply that isn't a rejection. The request may run more than once, so it must carry an id. */
  async ask<Reply extends { readonly kind: string }>(
    shard: number,
    request: Request<Reply>,
    timeoutMs?: number,
  ): Promise<Exclude<Reply, Refusal>> {
    let refusals = 0;
    for (let attempt = 1; ; attempt++) {
      const client = this.#cache.clientFor(shard);
      if (client === undefined) {
        await this.#refreshOrPause();
        continue;
      }
      const reply = await client.attempt<Reply | Refusal>(request, timeoutMs);
      if (reply === undefined) {
        const hasTriedAllServers = attempt % client.length === 0;
        if (hasTriedAllServers) await this.#refreshOrPause();
      } else if (isRefusal(reply)) {
        refusals++;
        await this.#refused(reply, refusals, client);
      } else {
        return reply as Exclude<Reply, Refusal>;
      }
    }
  }

  /**
   * Handles a rejection. Either the group or the clerk may be out of date. Even a server that thinks it's the leader
   * can have stale state, so we occasionally switch to another one.
   */
  async #refused(refusal: Refusal, refusals: number, client: LeaderClient<GroupRpc>): Promise<void> {
    const before = this.#cache.number;
    // If the group's configuration is older than ours, the group is behind, and a newer one wouldn't help us.
    if (refusal.kind === 'wrong-group' && refusal.configuration >= before) await this.#cache.refresh();
    // With a new configuration, retry at once.
    if (this.#cache.number !== before) return;
    if (refusals % PATIENCE === 0) {
      client.moveOn();
      await this.#cache.refresh();
    }
    if (refusal.kind === 'locked') await backOff(this.#host, refusals, FIRST_PAUSE_MS, MAX_PAUSE_MS);
    else await pause(this.#host);
  }

  /** Called when no server replies. The shard may have moved to another group. */
  async #refreshOrPause(): Promise<void> {
    const before = this.#cache.number;
    await this.#cache.refresh();
    if (this.#cache.number === before) await pause(this.#host);
  }
}

function isRefusal(reply: { readonly kind: string }): reply is Refusal {
  return REFUSALS.includes(reply.kind);
}
