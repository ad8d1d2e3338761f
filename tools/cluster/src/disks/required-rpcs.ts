import { RpcError, type Host, type NodeId } from '@lockstep/api';
import { FENCED } from './fence.ts';
import type { DisksRpc, Roster } from './roster.ts';

const CHECK_EVERY_MS = 1_000;

const POLL = `${FENCED}preVote` as const;

/** PreVote's poll, as the fence sends it. A poll changes no state. */
interface FencedPollRpc {
  [POLL](sent: [caller: string, callee: string | undefined, args: object]): unknown;
}

/** The options of {@link refuseIncompletePeers}. */
export interface RequiredRpcsOptions {
  readonly peers: readonly NodeId[];
  /** The unfenced host of the log, if the log polls its peers before an election. */
  readonly pollingLog: Host | undefined;
  /** Called with all refused peers whenever another one is refused. */
  readonly refused: (peers: readonly NodeId[]) => void;
}

/**
 * Keeps checking that each peer has the RPCs that this server needs, and refuses a peer until it has them. Otherwise a
 * peer without PreVote's poll would replicate the log, but block the next election. It never resolves.
 */
export async function refuseIncompletePeers(roster: Roster, options: RequiredRpcsOptions): Promise<never> {
  const check = async (peer: NodeId): Promise<void> => {
    try {
      await callRequiredRpcs(roster, peer, options.pollingLog);
      roster.refused.delete(peer);
    } catch (error) {
      // Any other error says nothing about the peer's code: it may be down, or still starting.
      if (error instanceof RpcError && error.code === 'unknown-method') roster.refused.add(peer);
    }
  };
  for (; ; await roster.host.clock.sleep(CHECK_EVERY_MS)) {
    const before = new Set(roster.refused);
    await Promise.all(options.peers.map(check));
    const refused = options.peers.filter((peer) => roster.refused.has(peer));
    if (refused.some((peer) => !before.has(peer))) options.refused(refused);
  }
}

async function callRequiredRpcs(roster: Roster, peer: NodeId, pollingLog: Host | undefined): Promise<void> {
  const { host, own, setup } = roster;
  const within = { timeoutMs: CHECK_EVERY_MS };
  const state = await host.peer<DisksRpc>(peer).greet({ disk: own }, within);
  // The peer's fence would reject the poll of a disk that it doesn't accept, and another log has other RPCs.
  if (pollingLog === undefined || state.disks[host.id] !== own || state.setup !== setup) return;
  const emptyLog = { lastLogIndex: 0, lastLogTerm: 0 };
  await pollingLog.peer<FencedPollRpc>(peer)[POLL]([own, state.disks[peer], emptyLog], within);
}
