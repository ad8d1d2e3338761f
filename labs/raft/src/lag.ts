import type { NodeId, RaftStatus } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Violation } from '@lockstep/test-harness/suite';
import { formatMs } from '@lockstep/test-harness/suite';
import type { Command } from './commands.ts';
import type { Accepted, TermChange } from './driver.ts';
import { UNKNOWN } from './service.ts';
import { say } from './words.ts';

/** How far a running, connected server has got, and what has happened to it. Times are virtual, in ms. */
export interface ServerProgress {
  readonly node: NodeId;
  readonly status: RaftStatus;
  /** The commands that it has applied in this boot. */
  readonly commands: readonly Command[];
  readonly appliedAtMs: number;
  /** The last index in its latest snapshot. */
  readonly snapshotIndex?: number;
  readonly accepted?: Accepted | undefined;
  readonly boot: { readonly number: number; readonly atMs: number };
  /** The last index that it applied in its previous boot, if that is known. */
  readonly appliedBefore?: number | undefined;
  readonly reconnectedMs?: number | undefined;
  readonly lastTermChange?: TermChange | undefined;
}

/** The opening sentences of a liveness failure, and where the harness should look for the cause. */
export type Lag = { readonly sentences: readonly Sentence[] } & Pick<Violation, 'node' | 'lead'>;

/** The maximum number of servers that a message describes in detail. */
const MOST_LAGGARDS = 2;

/** What a test waited for. */
export interface Wait {
  readonly sinceMs: number;
  /**
   * The servers that were all expected to apply the command. By default, only servers in the same term as the most
   * advanced server count, because the test may have cut off the others.
   */
  readonly needed?: readonly NodeId[] | undefined;
}

/** Explains which servers are behind, by how much and for how long, and what last happened to each. */
export function explainLag(servers: readonly ServerProgress[], wait: Wait): Lag | undefined {
  const { needed } = wait;
  const [front] = servers.toSorted(
    (a, b) =>
      b.commands.length - a.commands.length ||
      b.status.term - a.status.term ||
      Number(b.status.isLeader) - Number(a.status.isLeader),
  );
  if (front === undefined || needed?.length === 0) return undefined;
  const laggards = servers
    .filter(({ node, status }) => needed?.includes(node) ?? status.term === front.status.term)
    .filter(({ commands }) => commands.length < front.commands.length)
    .slice(0, MOST_LAGGARDS);
  const [first] = laggards;
  if (first === undefined) return explainStandstill(servers, front, wait);
  const leader = leaderAmong(servers);
  const sentences = [
    ...laggards.flatMap((server) => describeLaggard(server, front)),
    ...describeCompaction(first, leader),
  ];
  const missing = front.commands.slice(first.commands.length);
  const unknown = missing.indexOf(UNKNOWN);
  const entries = unknown < 0 ? missing : missing.slice(0, unknown);
  return {
    sentences,
    node: first.node,
    lead: leadTo(first, leader, first.commands.length + 1, entries, wait),
  };
}

function describeLaggard(server: ServerProgress, front: ServerProgress): Sentence[] {
  const { node, commands, appliedAtMs } = server;
  const other = { other: front.node, last: front.commands.length };
  const lag =
    commands.length === 0
      ? say('behind from the start', { node, ...other })
      : say('behind', { node, index: commands.length, at: formatMs(appliedAtMs), ...other });
  return [lag, ...describePast(server)];
}

/**
 * Explains a stall in which no server is behind. We trace the leader's last command to see which step didn't happen:
 * replication, the disk write or the commit.
 */
function explainStandstill(servers: readonly ServerProgress[], front: ServerProgress, wait: Wait): Lag {
  const index = front.commands.length;
  const times = servers.filter(({ commands }) => commands.length === index).map((one) => one.appliedAtMs);
  const standstill =
    index === 0 ? say('nothing applied', {}) : say('standstill', { index, at: formatMs(Math.min(...times)) });
  const leader = leaderAmong(servers);
  if (leader === undefined) return { sentences: [standstill, say('nobody leads', {})] };
  const { node, status, accepted } = leader;
  if (accepted?.term !== status.term || accepted.index <= index)
    return { sentences: [standstill, ...describePast(leader)] };
  const sentences = [
    standstill,
    say('accepted more', { node, index: accepted.index }),
    ...describePast(leader),
  ];
  // The follower that is furthest behind is the most likely one to hold up the majority.
  const [follower] = servers
    .filter((one) => one !== leader && one.status.term === status.term)
    .toSorted((a, b) => a.commands.length - b.commands.length);
  if (follower === undefined) return { sentences };
  return {
    sentences: [...sentences, ...describeCompaction(follower, leader)],
    lead: leadTo(follower, leader, accepted.index, [accepted.command], wait),
  };
}

function leaderAmong(servers: readonly ServerProgress[]): ServerProgress | undefined {
  return servers.filter(({ status }) => status.isLeader).toSorted((a, b) => b.status.term - a.status.term)[0];
}

/** Reports that the leader may have compacted the entries that a server needs next. */
function describeCompaction({ node, commands }: ServerProgress, leader?: ServerProgress): Sentence[] {
  const index = leader?.snapshotIndex ?? 0;
  if (leader === undefined || index <= commands.length) return [];
  return [say('may need a snapshot', { node, leader: leader.node, index })];
}

function describePast(server: ServerProgress): Sentence[] {
  const { node, commands, boot, appliedBefore = 0, reconnectedMs = 0, lastTermChange } = server;
  const past: Sentence[] = [];
  if (boot.number > 1) {
    const restart = { node, at: formatMs(boot.atMs) };
    const isBack = appliedBefore > commands.length;
    past.push(
      isBack ? say('restarted behind', { ...restart, index: appliedBefore }) : say('restarted at', restart),
    );
  }
  if (reconnectedMs > boot.atMs) past.push(say('reconnected at', { node, at: formatMs(reconnectedMs) }));
  if (past.length > 0 || lastTermChange === undefined) return past;
  return [say('entered at', { node, term: lastTermChange.term, at: formatMs(lastTermChange.atMs) })];
}

/** Points to the commands that a server needs, which start at index `first`. */
function leadTo(
  { node, commands, appliedBefore }: ServerProgress,
  leader: ServerProgress | undefined,
  first: number,
  entries: readonly Command[],
  { sinceMs }: Wait,
): NonNullable<Violation['lead']> {
  const source = leader && { node: leader.node, snapshotIndex: leader.snapshotIndex ?? 0 };
  const previous = commands[first - 2];
  return { kind: 'behind', node, sinceMs, first, entries, previous, appliedBefore, leader: source };
}
