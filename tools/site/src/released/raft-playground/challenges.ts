import { serversAt, type Move, type Recording, type ServerState } from './recording.ts';

/** The challenges, easiest first. */
export const CHALLENGE_IDS = [
  'new-leader',
  'stale-leader',
  'split-vote',
  'lost-write',
  'two-leaders',
] as const;

/** See {@link CHALLENGE_IDS}. */
export type ChallengeId = (typeof CHALLENGE_IDS)[number];

/** A recorded solution to each challenge. A site without our Raft can play these too. */
export type Tours = Readonly<Record<ChallengeId, Recording>>;

/** The bug from Raft's catalogue that the challenge `two-leaders` applies to our Raft. */
export const FORGETFUL_BUG = 'vote-not-persisted';

/** Starts the first election early, so that the player doesn't begin by waiting. */
export const OPENING: readonly Move[] = [{ atMs: 40, kind: 'timeout', node: 'n1' }];

/** Each judge looks only at what the servers did, so any way to reach the goal counts. */
const JUDGES: Readonly<Record<ChallengeId, (run: Recording) => { readonly atMs: number } | undefined>> = {
  'new-leader': ({ states }) => {
    const [first, ...later] = states.filter(isLeader);
    return first && later.find(({ node, term }) => node !== first.node && term > first.term);
  },
  'stale-leader': (run) =>
    run.states
      .filter(isLeader)
      .find(({ atMs, term }) => serversAt(run, atMs).some((other) => isLeader(other) && other.term !== term)),
  'split-vote': (run) => run.states.find(({ atMs, term }) => isSplit(run, term - 1, atMs)),
  // A value that is merely missing from the logs could still come back. Once its index is taken, it can't.
  'lost-write': ({ writes }) => {
    const accepted = writes.filter(({ kind }) => kind === 'accepted');
    const proofs = accepted.flatMap((write) =>
      writes
        .filter(
          ({ kind, index, value }) => kind === 'committed' && index === write.index && value !== write.value,
        )
        .map(({ atMs }) => ({ atMs: Math.max(atMs, write.atMs) })),
    );
    return proofs.sort((a, b) => a.atMs - b.atMs)[0];
  },
  'two-leaders': ({ states, verdict }) => {
    if (verdict.status === 'pass' || verdict.property !== 'election safety') return undefined;
    const leaders = states.filter(isLeader);
    return leaders.findLast(({ node, term }) =>
      leaders.some((other) => other.term === term && other.node !== node),
    );
  },
};

/** Returns the time at which a run meets a challenge, if it does. */
export function solvedAt(challenge: ChallengeId, run: Recording): number | undefined {
  return JUDGES[challenge](run)?.atMs;
}

function isLeader({ role }: ServerState): boolean {
  return role === 'leader';
}

/** True if several servers stood in this term, and all of them have moved on without winning it. */
function isSplit(run: Recording, term: number, nowMs: number): boolean {
  const inTerm = run.states.filter((state) => state.term === term && state.atMs <= nowMs);
  const candidates = new Set(inTerm.filter(({ role }) => role === 'candidate').map(({ node }) => node));
  if (candidates.size < 2 || inTerm.some(isLeader)) return false;
  return serversAt(run, nowMs).every((state) => !candidates.has(state.node) || state.term > term);
}
