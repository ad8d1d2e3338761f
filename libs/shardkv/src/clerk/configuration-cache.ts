import type { Host, NodeId, ShardConfiguration } from '@lockstep/api';
import type { LeaderClient } from '@lockstep/rsm';
import { NO_CONFIGURATION } from '../controller/configurations.ts';
import { ConfigurationSource } from '../controller/source.ts';
import type { GroupRpc } from '../group/messages.ts';
import { GroupClients } from '../group-clients.ts';

/** The latest configuration that a clerk has seen, with a client for each of its groups. */
export class ConfigurationCache {
  readonly #source: ConfigurationSource;
  readonly #clients: GroupClients<GroupRpc>;
  #configuration: ShardConfiguration = NO_CONFIGURATION;
  #refreshing: Promise<void> | undefined;

  constructor(host: Host, controllers: readonly NodeId[]) {
    this.#source = new ConfigurationSource(host, controllers);
    this.#clients = new GroupClients(host);
  }

  get number(): number {
    return this.#configuration.number;
  }

  /** Returns the client for the group that should own a shard, or `undefined` if no owner is known. */
  clientFor(shard: number): LeaderClient<GroupRpc> | undefined {
    return this.#clients.to(this.#configuration, shard);
  }

  /** Fetches a newer configuration. Concurrent callers share one request. */
  refresh(): Promise<void> {
    this.#refreshing ??= this.#fetch().finally(() => {
      this.#refreshing = undefined;
    });
    return this.#refreshing;
  }

  async #fetch(): Promise<void> {
    const latest = await this.#source.latest(this.#configuration.number);
    if (latest !== undefined && latest.number > this.#configuration.number) this.#configuration = latest;
  }
}
