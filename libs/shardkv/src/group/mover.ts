import type { Client, CallOptions, Host } from '@lockstep/api';
import { LeaderClient } from '@lockstep/rsm';
import type { NotLeader } from '@lockstep/rsm';
import { backOff } from '../back-off.ts';
import type { Leaving } from './ownership.ts';
import type { GroupRpc, InstallReply } from './messages.ts';
import type { Replica } from './replica.ts';

/** This timeout is long because a shard may be large. */
const INSTALL_TIMEOUT_MS = 1000;

/** The delay before contacting the new owner again. It grows with each failure. */
const FIRST_PAUSE_MS = 10;
const MAX_PAUSE_MS = 160;

/** After this many failed requests, we try another server. */
const PATIENCE = 8;

/**
 * Hands over outgoing shards. Each shard has its own task, so that a blocked shard doesn't delay the others:
 *
 * 1. `announce` asks the new owner whether it's ready, because a shard may be too large to send in vain.
 * 2. `install` sends the shard. The new owner replies once it has committed the shard to its log.
 * 3. A `handed-over` entry in our own log deletes our copy.
 */
export class Movers {
  readonly #replica: Replica;
  /** The shards that this server is currently handing over. */
  readonly #moving = new Set<number>();

  constructor(replica: Replica) {
    this.#replica = replica;
  }

  /** Starts any handovers that aren't running yet. */
  startPending(): void {
    for (const leaving of this.#replica.machine.ownership.leaving) {
      if (this.#moving.has(leaving.shard)) continue;
      this.#moving.add(leaving.shard);
      void this.#move(leaving).finally(() => this.#moving.delete(leaving.shard));
    }
  }

  async #move(leaving: Leaving): Promise<void> {
    const { host } = this.#replica;
    const client = LeaderClient.of<GroupRpc>(host, leaving.destination.servers);
    for (let failures = 0; this.#isPending(leaving); failures++) {
      if (await this.#hasArrived(leaving, client)) {
        const { shard, ownershipEpoch: hop } = leaving;
        await this.#replica.submit<'handed-over'>({ kind: 'handed-over', shard, hop });
        return;
      }
      const hasTriedAllServers = (failures + 1) % client.length === 0;
      if (hasTriedAllServers) await this.#pause(host, failures);
      // Try another server now and then. This one may be a disconnected leader that will never see the new
      // configuration.
      if ((failures + 1) % PATIENCE === 0) client.moveOn();
    }
  }

  #pause(host: Host, failures: number): Promise<void> {
    return backOff(host, failures, FIRST_PAUSE_MS, MAX_PAUSE_MS);
  }

  /** Returns true if this server is the leader and its group still has to hand over the shard. */
  #isPending({ shard, ownershipEpoch }: Leaving): boolean {
    const { isLeader, machine } = this.#replica;
    return (
      isLeader &&
      machine.ownership.leaving.some((one) => one.shard === shard && one.ownershipEpoch === ownershipEpoch)
    );
  }

  /** Returns true once the new owner has stored the shard durably. Sends the data only if the new owner wants it. */
  async #hasArrived(
    { shard, ownershipEpoch: hop, destination }: Leaving,
    client: LeaderClient<GroupRpc>,
  ): Promise<boolean> {
    const { since } = destination;
    const ask = (
      request: (server: Client<GroupRpc>, options: CallOptions) => Promise<InstallReply | NotLeader>,
      timeoutMs?: number,
    ): Promise<InstallReply | undefined> => client.attempt<InstallReply>(request, timeoutMs);
    const { retries } = this.#replica;
    if (!retries.admits(shard)) await retries.turn(shard);
    const asked = await ask((server, options) => server.announce({ shard, hop, since }, options));
    if (asked !== undefined && asked.welcome !== 'early') retries.succeeded(shard);
    if (asked?.welcome !== 'wanted') return asked?.welcome === 'known';
    const contents = this.#replica.machine.ownership.contents(shard);
    // While we waited, an entry from another leader may have completed the handover.
    if (contents === undefined) return false;
    const arrival = { shard, hop, since, contents };
    const reply = await ask((server, options) => server.install(arrival, options), INSTALL_TIMEOUT_MS);
    return reply?.welcome === 'wanted' || reply?.welcome === 'known';
  }
}
