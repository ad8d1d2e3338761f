import type { Apply, Host, NodeId, Raft, RaftOptions } from '@lockstep/api';

/* Assumes that the disk has saved state. On a server's first boot, it doesn't. */

interface Saved {
  term: number;
  votedFor: NodeId | undefined;
}

export default async function makeRaft(
  host: Host,
  _peers: readonly NodeId[],
  _apply: Apply,
  _options: RaftOptions,
): Promise<Raft> {
  const saved = (await host.disk.read<Saved>('state')) as Saved;
  const term = restoreTerm(saved);
  return {
    start: () => undefined,
    status: () => ({ term, isLeader: false }),
    snapshot: () => undefined,
  };
}

function restoreTerm(saved: Saved): number {
  return saved.term;
}
