import { RAFT_CONTRACT } from '@lockstep/api';
import type { Client, NodeId } from '@lockstep/api';
import { Journal, readStored, Server, Storage, withTimers, type LogFactory } from '@lockstep/consensus';
import { FollowerService } from './follower.ts';
import type { Epochs } from './history.ts';
import type { Transaction, ZabRpc } from './messages.ts';
import { withPreVote } from './pre-vote.ts';
import { Zab } from './zab.ts';

/** The version of the replicated log contract that this library implements. */
export const contract = RAFT_CONTRACT;

/** Creates one Zab server. It loads its state from disk before it starts serving requests. */
export const createZab: LogFactory = async (given, peers, apply, options) => {
  const host = withTimers(given, options);
  const history = new Journal<Epochs, Transaction>(await readStored(host.disk), { accepted: 0, current: 0 });
  const storage = new Storage(host, history, () => server.stored());
  const node = { host, history, storage };
  const clients = new Map<NodeId, Client<ZabRpc>>(peers.map((id) => [id, host.peer<ZabRpc>(id)]));
  const parts = withPreVote({ host, journal: history, storage, apply, options });
  const server: Server<Transaction> = new Server(parts, new Zab(node, clients));
  host.serve(new FollowerService(node, server));
  server.boot();
  return server;
};

// The loader uses the default export, just as it does for submissions.
export { createZab as default };
