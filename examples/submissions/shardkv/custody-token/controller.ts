import type { Host, NodeId, ShardConfiguration, ShardDeps, ShardOptions } from '@lockstep/api';

import { ControllerMachine } from './controller-machine.ts';
import type { Change, ControllerCommand, ControllerResult } from './controller-machine.ts';
import type { NotLeader } from './courier.ts';
import type { Ticket } from './lanes.ts';
import { Replica } from './replica.ts';

/** The reply from a leader that didn't learn a request's outcome in time. */
export interface Busy {
  readonly kind: 'busy';
}

/** The RPCs that the controller's servers handle. */
export interface ControllerRpc {
  /** Applies a change, once per ticket. */
  change(request: {
    readonly ticket: Ticket;
    readonly change: Change;
  }): Promise<ControllerResult | NotLeader | Busy>;
  /** A linearizable read of the configuration with this number, or of the latest one. */
  query(request: { readonly number: number | undefined }): Promise<ControllerResult | NotLeader | Busy>;
  /** Returns consecutive configurations after this number. The result may be stale. */
  after(request: { readonly number: number }): Promise<readonly ShardConfiguration[]>;
  /** The latest configuration that this server knows. */
  latest(request: Record<string, never>): Promise<ShardConfiguration>;
}

/** The maximum number of configurations in one reply. */
const CONFIGURATIONS_AT_A_TIME = 8;

/** Creates one server of the controller. */
export async function controller(
  host: Host,
  _peers: readonly NodeId[],
  deps: ShardDeps,
  options: ShardOptions,
): Promise<void> {
  const machine = new ControllerMachine();
  const replica = new Replica<ControllerCommand, ControllerResult>(host, machine, options.maxLogBytes);
  const propose = async (command: ControllerCommand): Promise<ControllerResult | NotLeader | Busy> => {
    const result = await replica.propose(command);
    if (result !== undefined) return result;
    return replica.isLeader ? { kind: 'busy' } : { kind: 'not-leader', leader: replica.leaderHint };
  };
  const service: ControllerRpc = {
    change: ({ ticket, change }) => propose({ kind: 'change', ticket, change }),
    query: async ({ number }) => {
      // Any server can return a configuration that it has, because configurations never change.
      const configuration = machine.configuration(number);
      return configuration !== undefined
        ? { kind: 'configuration', configuration }
        : propose({ kind: 'query', number });
    },
    after: async ({ number }) => machine.after(number, CONFIGURATIONS_AT_A_TIME),
    latest: async () => machine.latest,
  };
  await replica.start(deps.raft);
  host.serve(service);
}
