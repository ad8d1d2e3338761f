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
  AppendEntriesArgs,
  AppendEntriesReply,
  InstallSnapshotArgs,
  InstallSnapshotReply,
  LogEntry,
  RaftRpc,
  RequestVoteArgs,
  RequestVoteReply,
} from './rpc.ts';

/** The contract version that this file implements. */
export const contract = RAFT_CONTRACT;

/**
 * Creates the Raft instance of one server; called at every boot. See `RaftFactory` in @lockstep/api for the
 * arguments, and the handout (labs/raft/README.md) for the rest.
 *
 * Make it `async` for part C, because reading the disk is asynchronous.
 */
export default function createRaft(
  host: Host,
  peers: readonly NodeId[],
  apply: Apply,
  options: RaftOptions,
): Raft {
  const server = new RaftServer(host, peers, apply, options);
  // Other servers can call only the methods listed here.
  const service: RaftRpc = {
    requestVote: (args) => server.requestVote(args),
    appendEntries: (args) => server.appendEntries(args),
    installSnapshot: (args) => server.installSnapshot(args),
  };
  host.serve(service);
  return server;
}

class RaftServer implements Raft, RaftRpc {
  readonly host: Host;
  /** An RPC client for each of the other servers. */
  readonly peers: ReadonlyMap<NodeId, Client<RaftRpc>>;
  readonly apply: Apply;
  readonly options: RaftOptions;

  // Part A: the state from Figure 2. Add what candidates and leaders need.
  role: RaftInspection['role'] = 'follower';
  currentTerm = 0;
  votedFor: NodeId | undefined = undefined;
  /** Part B: the entries after the snapshot. Until part D, index 1 is `log[0]`. */
  log: LogEntry[] = [];
  commitIndex = 0;
  lastApplied = 0;
  /** Part D: the last entry that the snapshot covers. */
  lastIncludedIndex = 0;
  lastIncludedTerm = 0;

  constructor(host: Host, peers: readonly NodeId[], apply: Apply, options: RaftOptions) {
    this.host = host;
    this.peers = new Map(peers.map((id) => [id, host.peer<RaftRpc>(id)]));
    this.apply = apply;
    this.options = options;

    // Part A: start the election timer here, using `host.clock.after` and `host.random`.
  }

  // ---- What the service above calls ----------------------------------------------------------------

  status(): RaftStatus {
    throw new NotImplemented('Raft part A: status()');
  }

  start(command: unknown): StartResult | undefined {
    void command;
    throw new NotImplemented('Raft part B: start()');
  }

  snapshot(index: number, data: unknown): void {
    void index;
    void data;
    throw new NotImplemented('Raft part D: snapshot()');
  }

  /** The page of a failed run shows this. Keep it in step with your fields. */
  inspect(): RaftInspection {
    return {
      role: this.role,
      currentTerm: this.currentTerm,
      votedFor: this.votedFor,
      commitIndex: this.commitIndex,
      lastApplied: this.lastApplied,
      lastIncludedIndex: this.lastIncludedIndex,
      lastIncludedTerm: this.lastIncludedTerm,
      lastIndex: this.lastIncludedIndex + this.log.length,
      entry: (index) => this.log[index - this.lastIncludedIndex - 1],
    };
  }

  // ---- What the other servers call -----------------------------------------------------------------

  async requestVote(args: RequestVoteArgs): Promise<RequestVoteReply> {
    void args;
    throw new NotImplemented('Raft part A: RequestVote');
  }

  async appendEntries(args: AppendEntriesArgs): Promise<AppendEntriesReply> {
    void args;
    throw new NotImplemented('Raft part A: AppendEntries, as a heartbeat');
  }

  async installSnapshot(args: InstallSnapshotArgs): Promise<InstallSnapshotReply> {
    void args;
    throw new NotImplemented('Raft part D: InstallSnapshot');
  }
}
