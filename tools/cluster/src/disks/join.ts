import { msg } from '@lockstep/sentences';
import type { NodeId } from '@lockstep/api';
import { ClusterRefused, type Recovery } from '../messages.ts';
import { exchangeMarks, type MarkOptions } from './marks.ts';
import type { ServerState, DiskRecoveryRequest, Roster } from './roster.ts';

const ASK_AGAIN_MS = 200;

/** The options of {@link joinGroup}. */
export interface JoinOptions extends MarkOptions {
  /** True at the first start after a restore. A machine may be gone by then, so a bare majority founds the cluster. */
  readonly mayFound: boolean;
  /** Called if a peer accepts only another disk for this server. */
  readonly shutOut: (by: NodeId) => void;
}

type Answers = ReadonlyMap<NodeId, ServerState | undefined>;

/**
 * Resolves once this server may start its log.
 *
 * @throws {@link ClusterRefused} if it replaces a lost server, but has other options than its peers.
 */
export async function joinGroup(roster: Roster, options: JoinOptions): Promise<void> {
  // Persist a loss before any peer accepts the new disk. After a crash, it would otherwise pass for a first one.
  if (roster.state === 'new') await roster.become((await isFirstDisk(roster, options)) ? 'member' : 'lost');
  if (roster.state === 'lost') await rejoin(roster, options);
  for (const id of options.peers) void introduce(roster, id, options);
  await exchangeMarks(roster, options);
}

/** A disk is a server's first if no peer objects, and so many accept it that one would remember an earlier disk. */
async function isFirstDisk(roster: Roster, { peers, mayFound, report }: JoinOptions): Promise<boolean> {
  const { id, clock } = roster.host;
  for (; ; await clock.sleep(ASK_AGAIN_MS)) {
    // Wait for every call, because empty disks accept each other sooner than a survivor may object.
    const answers = await greetAll(roster, peers, () => ({}));
    const heard = [...answers.values()].filter((state) => state !== undefined);
    if (heard.some(({ disks, state }) => disks[id] !== roster.own || state === 'lost')) return false;
    if (2 * heard.length + (mayFound ? 1 : 0) > peers.length || peers.length === 0) return true;
    report({ step: 'answer', servers: peers.filter((peer) => answers.get(peer) === undefined) });
  }
}

/**
 * A server with an empty disk has forgotten its votes, and the entries that it helped commit. So it waits:
 *
 * 1. Every peer must answer, because any of them may hold one of those votes. The intact ones must be a majority.
 * 2. All servers must accept the same disks, including this one. That shuts out every lost disk.
 * 3. The peers' terms at that point cover all old votes. Leaders of those terms give way.
 * 4. Each intact peer must apply an entry of a later term. A majority then has all that the lost disk helped commit.
 *
 * If another disk is replaced meanwhile, the terms are read again.
 */
async function rejoin(roster: Roster, { peers, report }: JoinOptions): Promise<void> {
  const { id, clock } = roster.host;
  const listOf = (disks: ServerState['disks'] = {}): string => [id, ...peers].map((one) => disks[one]).join();
  let before: Answers | undefined;
  let agreed: { readonly list: string; readonly lastTerm: number } | undefined;
  const demand = (peer: NodeId): DiskRecoveryRequest =>
    before === undefined ? {} : { replaces: before.get(peer)?.disks[id], lastTerm: agreed?.lastTerm };
  report({ step: 'lost' });
  for (; ; await clock.sleep(ASK_AGAIN_MS)) {
    const answers = await greetAll(roster, peers, demand);
    const obstacle = obstacleIn(roster, answers);
    // Demand nothing while there is an obstacle, so that a disk that was only mislaid can still come back.
    before = obstacle === undefined ? answers : undefined;
    const list = listOf(Object.fromEntries(roster.disks));
    const differing = peers.filter((peer) => listOf(answers.get(peer)?.disks) !== list);
    if (obstacle !== undefined || differing.length > 0) {
      report(obstacle ?? { step: 'agreement' });
      continue;
    }
    const logs = [...answers.values()].flatMap((state) => state?.log ?? []);
    if (agreed?.list !== list) agreed = { list, lastTerm: Math.max(...logs.map(({ term }) => term)) };
    const { lastTerm } = agreed;
    if (logs.every(({ appliedTerm }) => appliedTerm > lastTerm)) break;
    report({ step: 'election' });
  }
  await roster.become('member');
  report({ step: 'rejoined' });
}

function obstacleIn({ host, setup }: Roster, answers: Answers): Recovery | undefined {
  for (const [peer, state] of answers)
    if (state?.state === 'member' && state.setup !== setup)
      throw new ClusterRefused(
        msg`${peer} runs ${state.setup}, but ${host.id} would run ${setup}. Start it in a new folder, with
            the same options as the others.`,
      );
  const those = (is: (state: ServerState | undefined) => boolean): NodeId[] =>
    [...answers].filter(([, state]) => is(state)).map(([peer]) => peer);
  const empty = [host.id, ...those((state) => state?.state === 'lost' || state?.state === 'new')];
  if (2 * empty.length > answers.size) return { step: 'majority', servers: empty };
  const silent = those((state) => state?.log === undefined && state?.state !== 'lost');
  return silent.length > 0 ? { step: 'answer', servers: silent } : undefined;
}

/** Greets a peer until it accepts or rejects this disk. The word of a replaced disk doesn't count. */
async function introduce(roster: Roster, peer: NodeId, { shutOut }: JoinOptions): Promise<void> {
  for (; ; await roster.host.clock.sleep(ASK_AGAIN_MS)) {
    const state = await roster.greet(peer);
    if (state === undefined || state.disks[peer] !== roster.disks.get(peer)) continue;
    if (state.disks[roster.host.id] === roster.own) return;
    if (isUndisputed(state)) return shutOut(peer);
  }
}

/** An old copy or a clone may know another disk too. Its log runs only once it has looked for disputes. */
function isUndisputed({ log, views = {} }: ServerState): boolean {
  const relations = Object.values(views).map(({ relation }) => relation);
  return log !== undefined && !relations.includes('behind') && !relations.includes('forked');
}

async function greetAll(
  roster: Roster,
  peers: readonly NodeId[],
  demand: (peer: NodeId) => DiskRecoveryRequest,
): Promise<Answers> {
  return new Map(
    await Promise.all(peers.map(async (id) => [id, await roster.greet(id, demand(id))] as const)),
  );
}
