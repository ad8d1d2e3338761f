import type { Host, NodeId, ShardConfiguration, ShardControllerFactory } from '@lockstep/api';
import { notLeader, ReplicatedStateMachine, SingleFlight } from '@lockstep/rsm';
import type { NotLeader } from '@lockstep/rsm';
import { ControllerMachine } from './machine.ts';
import type { ChangeInSession, ChangeResult, ConfigurationReply, ControllerRpc } from './messages.ts';

/** The maximum number of configurations in one reply to a group. */
const FOLLOWING = 20;

type Rsm = ReplicatedStateMachine<ChangeInSession, ChangeResult>;

/** Creates one server of the shard controller. */
export const createController: ShardControllerFactory = async (host, _peers, { raft }, options) => {
  const machine = new ControllerMachine();
  const rsm = await ReplicatedStateMachine.start({ clock: host.clock, raft }, machine, {
    ...options,
    reads: 'index',
  });
  host.serve(new ControllerService(host, machine, rsm));
};

/** Handles RPCs from administrators, clerks and groups. */
class ControllerService implements ControllerRpc {
  readonly #self: NodeId;
  readonly #machine: ControllerMachine;
  readonly #rsm: Rsm;
  /** The changes in progress on this server. A duplicate waits for the original instead of adding a log entry. */
  readonly #changes = new SingleFlight<ChangeResult | NotLeader>();

  constructor(host: Host, machine: ControllerMachine, rsm: Rsm) {
    this.#self = host.id;
    this.#machine = machine;
    this.#rsm = rsm;
  }

  change(command: ChangeInSession): Promise<ChangeResult | NotLeader> {
    const { administrator, sequence } = command;
    const known = this.#machine.look(administrator, sequence);
    if (known !== undefined) return Promise.resolve(known);
    return this.#changes.run(`${administrator}.${sequence}`, async () => {
      const submitted = await this.#rsm.submit(command);
      return submitted.kind === 'applied' ? submitted.result : this.#notLeader();
    });
  }

  async query({ number }: { readonly number?: number }): Promise<ConfigurationReply | NotLeader> {
    // Any server can return a configuration that it already has, because configurations never change.
    const known = number === undefined ? undefined : this.#machine.at(number);
    if (known !== undefined) return { kind: 'configuration', configuration: known };
    const read = await this.#rsm.read(() => {
      const asked = number === undefined ? undefined : this.#machine.at(number);
      return asked ?? this.#machine.latest;
    });
    return read.kind === 'answered'
      ? { kind: 'configuration', configuration: read.value }
      : this.#notLeader();
  }

  following({ after }: { readonly after: number }): Promise<readonly ShardConfiguration[]> {
    return Promise.resolve(this.#machine.following(after, FOLLOWING));
  }

  latest({ after }: { readonly after: number }): Promise<ShardConfiguration | undefined> {
    const { latest } = this.#machine;
    return Promise.resolve(latest.number > after ? latest : undefined);
  }

  #notLeader(): NotLeader {
    return notLeader(this.#rsm.leaderHint, this.#self);
  }
}
