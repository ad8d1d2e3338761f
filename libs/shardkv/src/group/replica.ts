import type { Host, ShardDeps, ShardOptions, ShardPlace } from '@lockstep/api';
import { notLeader, ReplicatedStateMachine } from '@lockstep/rsm';
import type { NotLeader, StateMachine } from '@lockstep/rsm';
import { SnapshotTrigger } from './snapshot-trigger.ts';
import { GroupMachine } from './machine.ts';
import type { Command, Outcome } from './messages.ts';
import { ChangeSignal } from './change-signal.ts';
import { RetryLimiter } from './retry-limiter.ts';

/** This server's replica of the group's state machine, shared by the RPC handlers and the background tasks. */
export class Replica {
  readonly host: Host;
  readonly place: ShardPlace;
  readonly machine: GroupMachine;
  readonly changes: ChangeSignal;
  readonly retries: RetryLimiter;
  #rsm: ReplicatedStateMachine<Command, Outcome> | undefined;

  private constructor(host: Host, place: ShardPlace) {
    this.host = host;
    this.place = place;
    this.changes = new ChangeSignal(host.clock);
    this.retries = new RetryLimiter(host.clock);
    this.machine = new GroupMachine(place.group);
  }

  /** @param onLeader see `RsmOptions`. */
  static async start(
    host: Host,
    place: ShardPlace,
    { raft }: ShardDeps,
    options: ShardOptions,
    onLeader: (replica: Replica) => void,
  ): Promise<Replica> {
    const replica = new Replica(host, place);
    const trigger = new SnapshotTrigger();
    const watched = replica.#watchedMachine(trigger);
    const below = options.maxLogBytes === undefined ? raft : trigger.wrap(raft, watched.snapshot);
    replica.#rsm = await ReplicatedStateMachine.start({ clock: host.clock, raft: below }, watched, {
      ...options,
      // A getter, because the caller may change the limit while the server runs.
      get maxLogBytes() {
        return options.maxLogBytes ?? Infinity;
      },
      reads: 'index',
      onLeader: () => onLeader(replica),
    });
    // If Raft won an election while it was starting, `isLeader` was still false during that call of `onLeader`.
    if (replica.isLeader) onLeader(replica);
    return replica;
  }

  get isLeader(): boolean {
    return this.#rsm?.isLeader === true;
  }

  /** Returns a command's outcome, or `undefined` if this server isn't the leader or loses leadership. */
  async submit<Kind extends Command['kind']>(
    command: Extract<Command, { kind: Kind }>,
  ): Promise<Outcome | undefined> {
    const submitted = await this.#rsm?.submit(command);
    return submitted?.kind === 'applied' ? submitted.result : undefined;
  }

  /** Runs a linearizable read. Returns `undefined` if this server can't confirm that it's the leader. */
  async read<Value>(query: () => Value): Promise<Value | undefined> {
    const answered = await this.#rsm?.read(query);
    return answered?.kind === 'answered' ? answered.value : undefined;
  }

  /** Builds the reply for a request that only the leader can handle. */
  notLeader(): NotLeader {
    return notLeader(this.#rsm?.leaderHint, this.host.id);
  }

  /** Wraps the state machine, to report its changes to waiting requests, the retry limiter and `trigger`. */
  #watchedMachine(trigger: SnapshotTrigger): StateMachine<Command, Outcome> {
    const { machine, changes, retries } = this;
    return {
      apply: (command) => {
        const preparedBefore = command.kind === 'settle' ? countPrepared(machine) : 0;
        const outcome = machine.apply(command);
        if (command.kind === 'handed-over') trigger.request();
        // Count a decision as progress only if it's new. If a link works in only one direction, the coordinator
        // resends the same decision forever.
        const isNewDecision = command.kind === 'settle' && countPrepared(machine) < preparedBefore;
        if (isNewDecision) retries.succeeded(command.id.shard);
        changes.notify();
        return outcome;
      },
      snapshot: () => machine.snapshot(),
      restore: (data) => {
        machine.restore(data);
        changes.notify();
      },
    };
  }
}

/** Counts the parts of transactions that wait for a decision in this group. */
function countPrepared({ ownership }: GroupMachine): number {
  let count = 0;
  for (const [, shard] of ownership.unfrozen) count += shard.participant.prepared.length;
  return count;
}
