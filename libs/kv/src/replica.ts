import type { Host, KvDeps, KvOptions, NodeId } from '@lockstep/api';
import { notLeader, ReplicatedStateMachine } from '@lockstep/rsm';
import type { NotLeader } from '@lockstep/rsm';
import { answerQuery } from './batch.ts';
import type { QueryResult, Query } from './batch.ts';
import { KvMachine } from './machine.ts';
import type { Command, Outcome, Read } from './messages.ts';

/** One server's state machine, either standalone or replicated. */
export interface Replica {
  submit(command: Command): Promise<Outcome | NotLeader>;
  get(key: string): Promise<Read | NotLeader>;
  query(query: Query): Promise<QueryResult | NotLeader>;
  /**
   * Returns a command's outcome if it's already known and final. Returns `undefined` if the command must be
   * submitted.
   */
  look(command: Command): Outcome | undefined;
  save(): unknown;
}

/** Creates a server's replica, using Raft if the server has it. */
export async function makeReplica(host: Host, deps: KvDeps, options: KvOptions): Promise<Replica> {
  const machine = new KvMachine(options.maxClerks ?? Infinity);
  if (deps.saved !== undefined) machine.restore(deps.saved);
  const common = { look: (command: Command) => look(machine, command), save: () => machine.snapshot() };
  if (deps.raft === undefined) return { ...common, ...single(machine) };
  const rsm = await ReplicatedStateMachine.start({ clock: host.clock, raft: deps.raft }, machine, options);
  return { ...common, ...replicated(machine, rsm, host.id) };
}

type Execution = Pick<Replica, 'submit' | 'get' | 'query'>;

/** A standalone server applies commands in the order they arrive. */
function single(machine: KvMachine): Execution {
  return {
    submit: (command) => Promise.resolve(machine.apply(command)),
    get: (key) => Promise.resolve({ kind: 'entry', entry: machine.get(key) }),
    query: (query) => Promise.resolve(answerQuery(machine, query)),
  };
}

function replicated(
  machine: KvMachine,
  rsm: ReplicatedStateMachine<Command, Outcome>,
  self: NodeId,
): Execution {
  return {
    submit: async (command) => {
      const submitted = await rsm.submit(command);
      return submitted.kind === 'applied' ? submitted.result : notLeader(rsm.leaderHint, self);
    },
    get: async (key) => {
      const answered = await rsm.read(() => machine.get(key));
      if (answered.kind !== 'answered') return notLeader(rsm.leaderHint, self);
      return { kind: 'entry', entry: answered.value };
    },
    query: async (query) => {
      const queried = await rsm.read(() => answerQuery(machine, query));
      return queried.kind === 'answered' ? queried.value : notLeader(rsm.leaderHint, self);
    },
  };
}

function look(machine: KvMachine, command: Command): Outcome | undefined {
  if (command.kind === 'open') return undefined;
  const known = machine.look(command);
  // Don't trust `forgotten`: a lagging server may not have applied the session's `open` command yet.
  return known.kind === 'written' || known.kind === 'settled' ? known : undefined;
}
