import type { CallOptions, Client, Host, NodeId, ShardConfiguration } from '@lockstep/api';
import { LeaderClient } from '@lockstep/rsm';
import type { NotLeader } from '@lockstep/rsm';
import type { GroupRpc } from './messages.ts';

/** The delay before a retry. It's much shorter than an election, and random so that clients don't retry together. */
const PAUSE_MIN_MS = 20;
const PAUSE_MAX_MS = 60;

/** Sends one request to one server of a group. */
export type Request<Reply> = (server: Client<GroupRpc>, options: CallOptions) => Promise<Reply | NotLeader>;

/** Returns the servers of the group that owns a shard. */
export function ownerOf({ shards, groups }: ShardConfiguration, shard: number): readonly NodeId[] {
  return groups[String(shards[shard])] ?? [];
}

/** Calls groups for a clerk or a controller, and remembers each group's leader. */
export class Groups {
  readonly #host: Host;
  /** Keyed by the servers' names, because a group that rejoins may have different servers. */
  readonly #leaders = new Map<string, LeaderClient<GroupRpc>>();

  constructor(host: Host) {
    this.#host = host;
  }

  /**
   * Returns the leader's reply, or `undefined` after as many attempts as the group has servers. A group that has left
   * may never answer again, so the caller must then check whether it still needs this group.
   */
  async ask<Reply extends { readonly kind: string }>(
    servers: readonly NodeId[],
    request: Request<Reply>,
  ): Promise<Reply | undefined> {
    const leader = this.#leaders.getOrInsertComputed(servers.join(), () =>
      LeaderClient.of(this.#host, servers),
    );
    for (let attempt = 0; attempt < servers.length; attempt++) {
      const reply = await leader.attempt(request);
      if (reply !== undefined) return reply;
    }
    return undefined;
  }

  /** Waits briefly before a retry. */
  pause(): Promise<void> {
    return this.#host.clock.sleep(this.#host.random.integer(PAUSE_MIN_MS, PAUSE_MAX_MS));
  }
}
