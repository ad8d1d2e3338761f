import { RpcError } from '@lockstep/api';
import type { Client } from '@lockstep/api';
import type {
  AppendEntriesArgs,
  InstallSnapshotArgs,
  RaftRpc,
  ReplicationReply,
  RequestVoteArgs,
  RequestVoteReply,
} from './rpc.ts';

/** Calls another server. Lost messages are routine, so a failed call returns `undefined` instead of throwing. */
export class Peer {
  readonly #client: Client<RaftRpc>;
  readonly #observeTerm: (term: number) => void;

  /** `observeTerm` runs before the caller gets a reply, so a newer term has already ended the caller's role. */
  constructor(client: Client<RaftRpc>, observeTerm: (term: number) => void) {
    this.#client = client;
    this.#observeTerm = observeTerm;
  }

  requestVote(args: RequestVoteArgs): Promise<RequestVoteReply | undefined> {
    return this.#receive(this.#client.requestVote(args));
  }

  appendEntries(args: AppendEntriesArgs): Promise<ReplicationReply | undefined> {
    return this.#receive(this.#client.appendEntries(args));
  }

  installSnapshot(args: InstallSnapshotArgs): Promise<ReplicationReply | undefined> {
    return this.#receive(this.#client.installSnapshot(args));
  }

  async #receive<Reply extends { term: number }>(call: Promise<Reply>): Promise<Reply | undefined> {
    try {
      const reply = await call;
      this.#observeTerm(reply.term);
      return reply;
    } catch (error) {
      if (error instanceof RpcError) return undefined;
      throw error;
    }
  }
}
