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
import type { AcceptArgs, AcceptReply, PaxosRpc, PrepareArgs, PrepareReply } from './rpc.ts';

/** The contract version that this file implements. All replicated logs share it. */
export const contract = RAFT_CONTRACT;

/**
 * Creates the Paxos instance of one server; called at every boot. See `RaftFactory` in @lockstep/api for the
 * arguments, and the handout (labs/paxos/README.md) for the rest.
 *
 * Make it `async` when you need to read the disk.
 */
export default function createPaxos(
  host: Host,
  peers: readonly NodeId[],
  apply: Apply,
  options: RaftOptions,
): Raft {
  const server = new PaxosServer(host, peers, apply, options);
  // Other servers can call only the methods listed here.
  const service: PaxosRpc = {
    prepare: (args) => server.prepare(args),
    accept: (args) => server.accept(args),
  };
  host.serve(service);
  return server;
}

class PaxosServer implements Raft, PaxosRpc {
  readonly host: Host;
  /** An RPC client for each of the other servers. */
  readonly peers: ReadonlyMap<NodeId, Client<PaxosRpc>>;
  readonly apply: Apply;
  readonly options: RaftOptions;

  role: RaftInspection['role'] = 'follower';
  /** Part A: the highest ballot that this server has promised. */
  promised = 0;
  /** Part B: the chosen commands after the snapshot, as you pass them to `apply`. */
  chosen: { readonly term: number; readonly command: unknown }[] = [];
  commitIndex = 0;
  lastApplied = 0;
  /** Part D: the last entry that the snapshot covers. */
  lastIncludedIndex = 0;
  lastIncludedTerm = 0;

  constructor(host: Host, peers: readonly NodeId[], apply: Apply, options: RaftOptions) {
    this.host = host;
    this.peers = new Map(peers.map((id) => [id, host.peer<PaxosRpc>(id)]));
    this.apply = apply;
    this.options = options;

    // Part A: wait for a leader here, and try to become one if no heartbeat arrives.
  }

  // ---- What the service above calls ----------------------------------------------------------------

  status(): RaftStatus {
    throw new NotImplemented('Paxos part A: status()');
  }

  start(command: unknown): StartResult | undefined {
    void command;
    throw new NotImplemented('Paxos part B: start()');
  }

  snapshot(index: number, data: unknown): void {
    // Keep the whole log until part D.
    void [index, data];
  }

  /** The page of a failed run shows this. Keep it in step with your fields. */
  inspect(): RaftInspection {
    return {
      role: this.role,
      currentTerm: this.promised,
      votedFor: undefined,
      commitIndex: this.commitIndex,
      lastApplied: this.lastApplied,
      lastIncludedIndex: this.lastIncludedIndex,
      lastIncludedTerm: this.lastIncludedTerm,
      lastIndex: this.lastIncludedIndex + this.chosen.length,
      entry: (index) => this.chosen[index - this.lastIncludedIndex - 1],
    };
  }

  // ---- What the other servers call -----------------------------------------------------------------

  async prepare(args: PrepareArgs): Promise<PrepareReply> {
    void args;
    throw new NotImplemented('Paxos part A: prepare, phase 1');
  }

  async accept(args: AcceptArgs): Promise<AcceptReply> {
    void args;
    throw new NotImplemented('Paxos part A: accept, phase 2, as a heartbeat');
  }
}
