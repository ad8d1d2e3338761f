import { NotImplemented, RAFT_CONTRACT } from '@lockstep/api';
import type {
  Apply,
  Client,
  Host,
  NodeId,
  Raft,
  RaftInspection,
  RaftOptions,
  RaftStatus,
  StartResult,
} from '@lockstep/api';
import type {
  AckReply,
  NewEpochArgs,
  NewEpochReply,
  NewLeaderArgs,
  ProposeArgs,
  Transaction,
  ZabRpc,
} from './rpc.ts';

/** The contract version that this file implements. All replicated logs share it. */
export const contract = RAFT_CONTRACT;

/**
 * Creates the Zab instance of one server; called at every boot. See `RaftFactory` in @lockstep/api for the arguments,
 * and the handout (labs/zab/README.md) for the rest.
 *
 * Make it `async` when you need to read the disk.
 */
export default function createZab(
  host: Host,
  peers: readonly NodeId[],
  apply: Apply,
  options: RaftOptions,
): Raft {
  const server = new ZabServer(host, peers, apply, options);
  // Other servers can call only the methods listed here.
  const service: ZabRpc = {
    newEpoch: (args) => server.newEpoch(args),
    newLeader: (args) => server.newLeader(args),
    propose: (args) => server.propose(args),
  };
  host.serve(service);
  return server;
}

class ZabServer implements Raft, ZabRpc {
  readonly host: Host;
  /** An RPC client for each of the other servers. */
  readonly peers: ReadonlyMap<NodeId, Client<ZabRpc>>;
  readonly apply: Apply;
  readonly options: RaftOptions;

  role: RaftInspection['role'] = 'follower';
  /** Part A: the highest epoch that this server has accepted, and that epoch's leader. Add the phase, too. */
  acceptedEpoch = 0;
  leader: NodeId | undefined = undefined;
  /** Part B: the transactions after the snapshot. */
  history: Transaction[] = [];
  commitIndex = 0;
  lastApplied = 0;
  /** Part D: the last entry that the snapshot covers. */
  lastIncludedIndex = 0;
  lastIncludedTerm = 0;

  constructor(host: Host, peers: readonly NodeId[], apply: Apply, options: RaftOptions) {
    this.host = host;
    this.peers = new Map(peers.map((id) => [id, host.peer<ZabRpc>(id)]));
    this.apply = apply;
    this.options = options;

    // Part A: wait for a leader here. If no heartbeat arrives, start phase 1 as a prospective leader.
  }

  // ---- What the service above calls ----------------------------------------------------------------

  status(): RaftStatus {
    throw new NotImplemented('Zab part A: status()');
  }

  start(command: unknown): StartResult | undefined {
    void command;
    throw new NotImplemented('Zab part B: start()');
  }

  snapshot(index: number, data: unknown): void {
    // Keep the whole log until part D.
    void [index, data];
  }

  /** The page of a failed run shows this. Keep it in step with your fields. */
  inspect(): RaftInspection {
    return {
      role: this.role,
      currentTerm: this.acceptedEpoch,
      votedFor: this.leader,
      commitIndex: this.commitIndex,
      lastApplied: this.lastApplied,
      lastIncludedIndex: this.lastIncludedIndex,
      lastIncludedTerm: this.lastIncludedTerm,
      lastIndex: this.lastIncludedIndex + this.history.length,
      entry: (index) => {
        const entry = this.history[index - this.lastIncludedIndex - 1];
        return entry === undefined ? undefined : { term: entry.epoch, command: entry.command };
      },
    };
  }

  // ---- What the other servers call -----------------------------------------------------------------

  async newEpoch(args: NewEpochArgs): Promise<NewEpochReply> {
    void args;
    throw new NotImplemented('Zab part A: NEWEPOCH, phase 1');
  }

  async newLeader(args: NewLeaderArgs): Promise<AckReply> {
    void args;
    throw new NotImplemented('Zab part A: NEWLEADER, phase 2');
  }

  async propose(args: ProposeArgs): Promise<AckReply> {
    void args;
    throw new NotImplemented('Zab part A: PROPOSE, phase 3, as a heartbeat');
  }
}
