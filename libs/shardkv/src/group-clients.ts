import type { GroupId, Host, NodeId, ShardConfiguration } from '@lockstep/api';
import { LeaderClient } from '@lockstep/rsm';

/** Caches one client per group, for as long as the group's servers stay the same. */
export class GroupClients<Rpc extends object> {
  readonly #host: Host;
  readonly #clients = new Map<
    GroupId,
    { readonly servers: readonly NodeId[]; readonly client: LeaderClient<Rpc> }
  >();

  constructor(host: Host) {
    this.#host = host;
  }

  /** Returns the client for a shard's owner in this configuration, or `undefined` if the shard is unassigned. */
  to({ shards, groups }: ShardConfiguration, shard: number): LeaderClient<Rpc> | undefined {
    const group = shards[shard];
    const servers = groups[String(group)];
    if (group === undefined || servers === undefined) return undefined;
    const known = this.#clients.get(group);
    if (known !== undefined && isSame(known.servers, servers)) return known.client;
    const client = LeaderClient.of<Rpc>(this.#host, servers);
    this.#clients.set(group, { servers, client });
    return client;
  }
}

/** A group that left and rejoined may have different servers. */
function isSame(some: readonly NodeId[], others: readonly NodeId[]): boolean {
  return some === others || (some.length === others.length && some.every((id, i) => id === others[i]));
}
