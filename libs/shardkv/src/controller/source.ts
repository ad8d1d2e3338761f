import { RpcError } from '@lockstep/api';
import type { CallOptions, Client, Host, NodeId, ShardConfiguration } from '@lockstep/api';
import type { ControllerRpc } from './messages.ts';

/**
 * How long to wait for one controller server. The timeout is short, because any other server will do. It covers the
 * slowest round trip to the controller, 80 ms, since these calls don't go through its log.
 */
const TIMEOUT_MS = 100;

/**
 * Fetches configurations from the controller's servers in rotation, so that we never get stuck on a disconnected one.
 * It doesn't matter which server is the leader, because they all return only committed configurations. A stale reply
 * is harmless, since the caller polls again.
 */
export class ConfigurationSource {
  readonly #servers: readonly Client<ControllerRpc>[];
  #next: number;

  constructor(host: Host, controllers: readonly NodeId[]) {
    this.#servers = controllers.map((id) => host.peer<ControllerRpc>(id));
    this.#next = host.random.integer(0, Math.max(0, controllers.length - 1));
  }

  /**
   * Returns consecutive configurations after number `after`. The list is empty if there are none or the call fails.
   */
  async following(after: number): Promise<readonly ShardConfiguration[]> {
    return (await this.#ask((server, options) => server.following({ after }, options))) ?? [];
  }

  /** Returns one server's latest configuration, if it's newer than number `after`. */
  latest(after: number): Promise<ShardConfiguration | undefined> {
    return this.#ask((server, options) => server.latest({ after }, options));
  }

  async #ask<Reply>(
    request: (server: Client<ControllerRpc>, options: CallOptions) => Promise<Reply>,
  ): Promise<Reply | undefined> {
    const server = this.#servers[this.#next];
    this.#next = (this.#next + 1) % Math.max(1, this.#servers.length);
    if (server === undefined) return undefined;
    try {
      return await request(server, { timeoutMs: TIMEOUT_MS });
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      return undefined;
    }
  }
}
