import type { Raft, RaftOptions } from '@lockstep/api';
import { createRaft } from '../src/index.ts';
import type { AppendEntriesArgs, RaftRpc } from '../src/messages.ts';
import { FakeDisk, FakeHost, settle } from './fake-host.ts';

/** One real server in a cluster of three. The test plays the other two. */
export interface Lone {
  readonly host: FakeHost;
  readonly raft: Raft;
  readonly rpc: RaftRpc;
}

/** Boots `n1` with the peers `n2` and `n3`. It gets an empty disk unless you pass one. */
export async function boot(disk = new FakeDisk(), options: RaftOptions = {}): Promise<Lone> {
  const host = new FakeHost(disk);
  const raft = await createRaft(host, ['n2', 'n3'], () => undefined, options);
  await settle();
  if (host.service === undefined) throw new Error('the server does not serve');
  return { host, raft, rpc: host.service };
}

/** Makes `n1` win the next election with `n2`'s vote. Its first heartbeats are left unanswered. */
export async function elect({ host, raft }: Lone): Promise<number> {
  await host.advance(600);
  const { term } = raft.status();
  const request = host.take('requestVote').find(({ to }) => to === 'n2');
  await request?.answer({ term, voteGranted: true });
  if (!raft.status().isLeader) throw new Error('the vote of a majority made no leader');
  return term;
}

/** Plays a peer that is up to date and accepts everything. Returns the messages that it received. */
export async function acknowledge({ host, raft }: Lone, peer: string): Promise<AppendEntriesArgs[]> {
  const taken = host.take('appendEntries');
  for (const call of taken) {
    if (call.to === peer) await call.answer({ term: raft.status().term, success: true });
    else host.calls.push(call);
  }
  return taken.filter(({ to }) => to === peer).map(({ args }) => args as AppendEntriesArgs);
}

/** Builds a request from `n2`, the leader of `term`, with entries of these terms after prevLogIndex. */
export function append(
  term: number,
  [prevLogIndex, prevLogTerm]: readonly [number, number],
  entryTerms: readonly number[] = [],
  leaderCommit = 0,
): AppendEntriesArgs {
  const entries = entryTerms.map((entryTerm, i) => ({
    term: entryTerm,
    command: `${entryTerm}@${prevLogIndex + 1 + i}`,
  }));
  return { term, leaderId: 'n2', prevLogIndex, prevLogTerm, entries, leaderCommit };
}

/** Builds a vote request from `n3`, whose log ends with (`lastLogIndex`, `lastLogTerm`). */
export function voteRequest(term: number, lastLogIndex = 0, lastLogTerm = 0) {
  return { term, candidateId: 'n3', lastLogIndex, lastLogTerm };
}

/** Returns true if a promise is still pending after all ready callbacks have run. */
export async function isPending(promise: Promise<unknown>): Promise<boolean> {
  let isSettled = false;
  promise.then(
    () => (isSettled = true),
    () => (isSettled = true),
  );
  await settle();
  return !isSettled;
}
