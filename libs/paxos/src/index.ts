import { RAFT_CONTRACT } from '@lockstep/api';
import type { Client, NodeId } from '@lockstep/api';
import { Journal, readStored, Server, Storage, withTimers, type LogFactory } from '@lockstep/consensus';
import type { Batch, Writable } from '@lockstep/consensus';
import { Acceptor } from './acceptor.ts';
import type { Promised } from './instances.ts';
import type { Accepted, PaxosRpc } from './messages.ts';
import { Paxos } from './paxos.ts';
import { pollHandler, withPreVote } from './pre-vote.ts';

/** The version of the replicated log contract that this library implements. */
export const contract = RAFT_CONTRACT;

/**
 * The disk key under which each batch stores the last instance known to be chosen. Without this key, a restart of the
 * whole cluster would force a server to recover every value that it accepted in the last ballot.
 */
const CHOSEN = 'chosen';

/** Creates one Paxos server. It loads its state from disk before it starts serving requests. */
export const createPaxos: LogFactory = async (given, peers, apply, options) => {
  const host = withTimers(given, options);
  const instances = new Journal<Promised, Accepted>(await readStored(host.disk), { ballot: 0, chosen: 0 });
  const known = await host.disk.read<number>(CHOSEN);
  const written: Writable<Batch> = {
    get isChanged() {
      return instances.isChanged;
    },
    takeBatch: () => ({
      names: { ...instances.takeBatch().names, [CHOSEN]: server.committedPlace.position },
    }),
    confirm: () => instances.confirm(),
    doubt: () => instances.doubt(),
  };
  const storage = new Storage(host, written, () => server.stored());
  const node = { host, instances, storage };
  const clients = new Map<NodeId, Client<PaxosRpc>>(peers.map((id) => [id, host.peer<PaxosRpc>(id)]));
  const parts = withPreVote({ host, journal: instances, storage, apply, options }, peers);
  const server: Server<Accepted> = new Server(parts, new Paxos(node, clients));
  host.serve(Object.assign(new Acceptor(node, server), pollHandler(node, server)));
  server.boot();
  server.committed(Math.max(instances.head.chosen, known ?? 0));
  return server;
};

// The loader uses the default export, just as it does for submissions.
export { createPaxos as default };
