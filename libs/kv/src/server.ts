import type { KvEntry, KvServerFactory } from '@lockstep/api';
import { SingleFlight } from '@lockstep/rsm';
import type { NotLeader } from '@lockstep/rsm';
import type { Command, KvRpc, Outcome, Pipelined, Read } from './messages.ts';
import { outcomesOf, readTogether } from './pipeline.ts';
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

  submit(command: Pipelined<Command, Command>): Promise<Pipelined<Outcome, Outcome> | NotLeader> {
    if (command.following !== undefined) return this.#submitInOrder(command);
    const known = this.#replica.look(command);
    if (known !== undefined) return Promise.resolve(known);
    const name = command.kind === 'open' ? command.nonce : `${command.session}.${command.sequence}`;
    return this.#commands.run(name, () => this.#replica.submit(command));
  }

  get({ key, following }: Parameters<KvRpc['get']>[0]): Promise<Pipelined<Read, KvEntry> | NotLeader> {
    if (following !== undefined)
      return this.#replica.query((machine) => readTogether(machine, key, following));
    return this.#replica.get(key);
  }

  #submitInOrder({ following = [], ...first }: Pipelined<Command, Command>): ReturnType<KvRpc['submit']> {
    const submit = (command: Command): Promise<Outcome | NotLeader> => {
      const known = this.#replica.look(command);
      return known === undefined ? this.#replica.submit(command) : Promise.resolve(known);
    };
    // A retry waits for the whole pipeline. If only some of its commands waited, the others could overtake them.
    const name = first.kind === 'open' ? first.nonce : `${first.session}.${first.sequence}...`;
    return this.#commands.run(name, () => outcomesOf(submit(first), following.map(submit)));
  }
}
