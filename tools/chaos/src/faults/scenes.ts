import type { Random } from '@lockstep/api';
import type { DiskFault } from '@lockstep/cluster';
import type { Stage } from './stage.ts';

/** The kinds of faults that can be chosen. */
export const FAULT_KINDS = ['kill', 'pause', 'partition', 'disk', 'lying-disk', 'groups'] as const;

/** A kind of fault. */
export type FaultKind = (typeof FAULT_KINDS)[number];

/** By default, use the faults that every correct store must survive. */
export const DEFAULT_FAULTS: readonly FaultKind[] = ['kill', 'pause', 'partition', 'disk'];

/** A short sequence of faults that is likely to expose bugs. The faults are healed afterwards. */
export interface Scene {
  readonly needs: readonly FaultKind[];
  /** Its relative probability. */
  readonly weight: number;
  play(stage: Stage): Promise<void>;
}

/** An election finishes within this time, even on a busy machine. */
const ELECTION_MS = 3_000;

/** Enough time for clients to notice a fault, and to write and read. */
const SETTLE_MS = 1_000;

async function killLeader(stage: Stage): Promise<void> {
  stage.kill(stage.leader ?? stage.other());
  await stage.wait(SETTLE_MS);
}

async function killOneAfterTheOther(stage: Stage): Promise<void> {
  for (const id of stage.servers) {
    stage.kill(id);
    await stage.wait(stage.random.integer(100, SETTLE_MS));
  }
}

async function killAll(stage: Stage): Promise<void> {
  stage.kill(...stage.servers);
  await stage.wait(SETTLE_MS);
}

/** Pauses the leader until another is elected, so that two servers think they are the leader. */
async function pauseLeader(stage: Stage): Promise<void> {
  const sleeper = stage.leader ?? stage.other();
  stage.pause(sleeper);
  await stage.until(() => stage.leader !== sleeper, ELECTION_MS);
  await stage.wait(stage.random.integer(0, SETTLE_MS));
  stage.resume(sleeper);
  await stage.wait(SETTLE_MS);
}

/** Cuts off the leader and some clients from the rest. The other clients write through the next leader. */
async function isolateLeader(stage: Stage): Promise<void> {
  const old = stage.leader ?? stage.other();
  const [frontEnd = ''] = stage.frontEnds;
  stage.isolate(old, frontEnd);
  await stage.until(() => stage.leader !== old, ELECTION_MS);
  await stage.wait(2 * SETTLE_MS);
}

async function isolateOther(stage: Stage): Promise<void> {
  stage.isolate(stage.other(stage.leader));
  await stage.wait(2 * SETTLE_MS);
}

/** Cuts the link between the leader and one server. A third server can still reach both. */
async function bridge(stage: Stage): Promise<void> {
  const leader = stage.leader ?? stage.other();
  stage.part(leader, stage.other(leader));
  await stage.wait(2 * SETTLE_MS);
}

async function failDisk(stage: Stage): Promise<void> {
  const faults: readonly DiskFault[] = ['fails', 'full', 'tears'];
  const id = stage.random.integer(0, 1) === 0 ? stage.other() : (stage.leader ?? stage.other());
  stage.disk(id, faults[stage.random.integer(0, faults.length - 1)] ?? 'fails');
  await stage.wait(SETTLE_MS);
}

/** Kills a leader whose disk is far behind its memory. */
async function killWithSlowDisk(stage: Stage): Promise<void> {
  const id = stage.leader ?? stage.other();
  stage.disk(id, 'slow');
  await stage.wait(stage.random.integer(100, SETTLE_MS));
  stage.kill(id);
  await stage.wait(SETTLE_MS);
}

/**
 * Kills a voter before its vote is on disk, and cuts off the candidate that won. If the voter forgets the election, it
 * helps another leader commit entries in an earlier term. The candidate's log then looks newer, so it overwrites those
 * entries when it's elected again (Raft §5.4.1).
 */
async function forgetVote(stage: Stage): Promise<void> {
  const first = stage.leader ?? stage.other();
  const voter = stage.other(first);
  const candidate = stage.other(first, voter);
  stage.disk(voter, 'slow');
  stage.pause(first);
  // Cut the link now, or the paused leader would find the new terms in its socket buffer when it resumes.
  stage.part(first, candidate);
  // Let the candidate time out a few times. Its term must be higher than that of the leader that replaces it.
  stage.pause(voter);
  await stage.wait(2 * SETTLE_MS);
  stage.resume(voter);
  if (!(await stage.until(() => stage.leader === candidate, ELECTION_MS))) return;
  stage.kill(voter);
  stage.isolate(candidate, stage.frontEnds.at(-1) ?? '');
  await stage.until(() => stage.knowsUp(voter), 3 * ELECTION_MS);
  stage.resume(first);
  await stage.until(() => stage.leader !== candidate, ELECTION_MS);
  await stage.wait(SETTLE_MS);
  const next = stage.leader ?? first;
  stage.heal();
  // Pause the next leader, so that it can't repair the candidate's log before the candidate is elected.
  if (next !== candidate) stage.pause(next);
  await stage.until(() => stage.leader === candidate, ELECTION_MS);
  await stage.wait(SETTLE_MS);
  stage.resume(next);
  await forceElectionOf(stage, candidate);
}

/** Pauses leaders until this server is elected, for up to five elections. */
async function forceElectionOf(stage: Stage, id: string): Promise<void> {
  for (let attempt = 0; attempt < 5; attempt++) {
    await stage.until(() => stage.isWhole, ELECTION_MS);
    const leader = stage.leader;
    if (leader === undefined || leader === id) return;
    stage.pause(leader);
    await stage.until(() => stage.leader !== leader, ELECTION_MS);
    stage.resume(leader);
    await stage.wait(SETTLE_MS / 4);
  }
}

/** Kills all servers while their disks only pretend to sync. This loses committed entries. */
async function killWithLyingDisks(stage: Stage): Promise<void> {
  for (const id of stage.servers) stage.disk(id, 'lies');
  await stage.wait(SETTLE_MS);
  stage.kill(...stage.servers);
  await stage.wait(SETTLE_MS);
}

/** Adds a group, and then removes a random one. */
async function replaceGroup(stage: Stage, whileMoving?: () => void): Promise<void> {
  if (await stage.changeGroups('add', whileMoving)) await stage.changeGroups('remove', whileMoving);
}

/** During each move, kills the leader or all servers of a group that sends or receives a shard. */
function killDuringMoves(stage: Stage): Promise<void> {
  return replaceGroup(stage, () => void (stage.random.integer(0, 1) === 0 ? killLeader : killAll)(stage));
}

/** All scenes. */
const SCENES: readonly Scene[] = [
  { needs: ['kill'], weight: 2, play: killLeader },
  { needs: ['kill'], weight: 1, play: killOneAfterTheOther },
  { needs: ['kill'], weight: 1, play: killAll },
  { needs: ['pause'], weight: 2, play: pauseLeader },
  { needs: ['partition'], weight: 3, play: isolateLeader },
  { needs: ['partition'], weight: 1, play: isolateOther },
  { needs: ['partition'], weight: 1, play: bridge },
  { needs: ['disk'], weight: 2, play: failDisk },
  { needs: ['disk', 'kill'], weight: 1, play: killWithSlowDisk },
  { needs: ['disk', 'kill', 'pause', 'partition'], weight: 4, play: forgetVote },
  { needs: ['lying-disk', 'kill'], weight: 4, play: killWithLyingDisks },
  { needs: ['groups'], weight: 1, play: replaceGroup },
  { needs: ['groups', 'kill'], weight: 6, play: killDuringMoves },
];

/** Picks a random scene that uses only the given kinds of faults. */
export function chooseScene(kinds: readonly FaultKind[], random: Random): Scene | undefined {
  const possible = SCENES.filter(({ needs }) => needs.every((kind) => kinds.includes(kind)));
  let draw = random.uniform() * possible.reduce((sum, { weight }) => sum + weight, 0);
  return possible.find(({ weight }) => (draw -= weight) < 0);
}
