import type { KvServerFactory } from '@lockstep/api';
import { SingleFlight } from '@lockstep/rsm';
import type { NotLeader } from '@lockstep/rsm';
import type { QueryResult, Query } from './batch.ts';
import type { Command, KvRpc, Outcome, Read } from './messages.ts';
import { makeReplica } from './replica.ts';
import type { Replica } from './replica.ts';

/** Creates one server of the store. */
export const createServer: KvServerFactory = async (host, _peers, deps, options) => {
  const replica = await makeReplica(host, deps, options);
  host.serve(new KvService(replica));
  return { save: () => replica.save() };
};

/** Handles RPCs from clerks. */
class KvService implements KvRpc {
  readonly #replica: Replica;
  /** The commands in progress on this server. A duplicate waits for the original instead of adding a log entry. */
  readonly #commands = new SingleFlight<Outcome | NotLeader>();

  constructor(replica: Replica) {
    this.#replica = replica;
  }

  submit(command: Command): Promise<Outcome | NotLeader> {
    const known = this.#replica.look(command);
    if (known !== undefined) return Promise.resolve(known);
    const name = command.kind === 'open' ? command.nonce : `${command.session}.${command.sequence}`;
    return this.#commands.run(name, () => this.#replica.submit(command));
  }

  get({ key }: { readonly key: string }): Promise<Read | NotLeader> {
    return this.#replica.get(key);
  }

  query(query: Query): Promise<QueryResult | NotLeader> {
    return this.#replica.query(query);
  }
}
