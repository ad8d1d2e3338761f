/*
 * Explains why a server didn't apply an entry in time. Say that n3 never applies index 7. The entry had to reach n3,
 * get onto its disk, be committed there, and go to its service. We report the first of those steps that didn't happen.
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import {
  deliveriesOf,
  factsOf,
  holdersAt,
  leaderAt,
  leadOf,
  movesOf,
  observationsOf,
  restartOf,
  withMajority,
} from '@lockstep/test-harness/explain';
import type { Finding, ObservationFact, Role, SentFact } from '@lockstep/test-harness/explain';
import type { LogRun, LogStall } from '../src/leads.ts';
import type { InspectedState } from '../src/seen.ts';
import { describeRepeats, describeReplication } from './replication.ts';
import { describeHandling } from './trigger.ts';
import { say } from './words.ts';

/** A server that applies nothing for this long counts as stuck. */
const STUCK_MS = 1_000;

/** The server that is behind, its leader, and the index that the test is waiting for. */
type Lag = { readonly node: NodeId; readonly leader: NodeId; readonly index: number };

/** Shows how far the entry got that a server is waiting for: sent, stored, committed or applied. */
export function laggard(run: LogRun): Finding[] {
  const { behind, sinceMs = 0 } = leadOf<LogStall>(run, 'stall') ?? {};
  if (behind === undefined) return [];
  const { node, index, command } = behind;
  const leader = leaderAt(run, withMajority(run, run.servers));
  const involved = leader === undefined || leader.node === node ? [node] : [node, leader.node];
  const lastStates = involved.flatMap((server) => statesSinceBoot(run, server).slice(-1));
  const states = { evidence: lastStates.map(describeState) };

  // If a server doesn't apply what it has committed, its messages are beside the point.
  for (const server of involved) {
    const stuck = committedButNotApplied(run, server);
    if (stuck !== undefined) return [stuck, states];
  }

  const lag = { node, leader: leader?.node ?? '', index };
  const replication = describeReplication(run, node, callsOfLeader(run, leader, node), sinceMs);
  const entry = missingSnapshot(run, lag) ?? followEntry(run, lag, command);
  return [replication, entry, states];
}

/** Returns what the leader has sent to `node` since it won. If `node` is the leader itself, all of its calls count. */
function callsOfLeader(run: LogRun, leader: Role | undefined, node: NodeId): SentFact[] {
  if (leader === undefined) return [];
  const calls = factsOf(run, 'sent').filter((call) => call.node === leader.node && call.atMs >= leader.atMs);
  return leader.node === node ? calls : calls.filter(({ to }) => to === node);
}

/** Returns what `inspect()` has shown since a server booted. */
function statesSinceBoot(run: LogRun, node: NodeId): ObservationFact<InspectedState>[] {
  const bootMs = restartOf(run, node)?.atMs ?? 0;
  return observationsOf(run, 'inspected').filter((state) => state.node === node && state.atMs >= bootMs);
}

function lastState(run: LogRun, node: NodeId): InspectedState | undefined {
  return statesSinceBoot(run, node).at(-1)?.seen;
}

function describeState({ node, seen }: ObservationFact<InspectedState>): Sentence {
  const { lastIndex, commitIndex, lastIncludedIndex } = seen;
  const snapshot = lastIncludedIndex > 0 ? say('snapshot', { index: lastIncludedIndex }) : '';
  return say('state', { node, lastIndex, commitIndex, snapshot });
}

/** Reports a server that has long known that its next entry is committed, and has applied nothing since. */
function committedButNotApplied(run: LogRun, node: NodeId): Finding | undefined {
  const recentMs = run.endMs - STUCK_MS;
  const statuses = observationsOf(run, 'status').filter((status) => status.node === node);
  const applied = statuses.at(-1)?.seen.applied ?? 0;
  // A server that is still working through a backlog is slow, but it isn't stuck.
  const isApplying = statuses.some(({ atMs, seen }) => atMs > recentMs && seen.applied !== applied);
  if (isApplying) return undefined;

  const commit = statesSinceBoot(run, node).find(({ seen }) => seen.commitIndex > applied);
  if (commit === undefined || commit.atMs > recentMs) return undefined;
  return {
    summary: say('not applied', { node, commitIndex: commit.seen.commitIndex, index: applied + 1 }),
    evidence: [describeHandling(run, node, commit.atMs)],
    wrong: { title: 'committed entry not applied', at: commit },
  };
}

/** Reports a follower whose next entry the leader has discarded, so that only a snapshot can help (Raft §7). */
function missingSnapshot(run: LogRun, lag: Lag): Finding | undefined {
  if (lag.leader === lag.node) return undefined;
  const snapshot = observationsOf(run, 'compacted').findLast(({ node }) => node === lag.leader);
  const snapshotIndex = snapshot?.seen.index ?? 0;
  // The leader may have ignored the service's snapshot, and kept its log.
  const lastIncludedIndex = lastState(run, lag.leader)?.lastIncludedIndex ?? Infinity;
  const lastDiscarded = Math.min(snapshotIndex, lastIncludedIndex);
  const last = lastState(run, lag.node)?.lastIndex ?? Infinity;
  if (lastDiscarded > last)
    return { summary: say('behind/snapshot', { ...lag, last, index: snapshotIndex }) };
  return undefined;
}

/** Looks for the command on the server's disk, and then in the messages that reached the server. */
function followEntry(run: LogRun, lag: Lag, command: string | undefined): Finding {
  if (command === undefined) return {};
  const holders = holdersAt(movesOf(run, command));
  const onDisks = holders.length > 0 && say('on disks', { index: lag.index, nodes: holders });
  if (holders.includes(lag.node)) {
    if (isCommittedOnlyOnLeader(run, lag)) return { summary: say('behind/uncommitted', lag) };
    return { evidence: [onDisks] };
  }

  const delivery = deliveriesOf(run, command, lag.node).at(-1);
  if (delivery !== undefined) {
    // The server may have been right to reject the entry, so that is no headline.
    const hasLeaderStopped = delivery.call.atMs < run.endMs - STUCK_MS;
    return { evidence: [hasLeaderStopped && describeRepeats([delivery.call]), onDisks] };
  }
  const summary = isVisibleInMessages(run, command) ? say('behind/unsent', lag) : undefined;
  return { summary, evidence: [onDisks] };
}

function isCommittedOnlyOnLeader(run: LogRun, { node, leader, index }: Lag): boolean {
  const followerCommit = lastState(run, node)?.commitIndex ?? Infinity;
  const leaderCommit = lastState(run, leader)?.commitIndex ?? 0;
  return followerCommit < index && leaderCommit >= index;
}

/** We can't claim that a command was never sent if the record has a gap, or if the code encodes its commands. */
function isVisibleInMessages(run: LogRun, command: string): boolean {
  if (factsOf(run, 'gap').length > 0) return false;
  return run.servers.some((server) => deliveriesOf(run, command, server).length > 0);
}
