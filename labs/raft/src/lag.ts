import type { NodeId, RaftStatus } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Violation } from '@lockstep/test-harness/suite';
import { formatMs } from '@lockstep/test-harness/suite';
import type { Command } from './commands.ts';
import type { Accepted } from './driver.ts';
import { UNKNOWN } from './service.ts';
import { say } from './words.ts';
import type { LogStall } from './leads.ts';

/** How far a running, connected server has got, and what has happened to it. Times are virtual, in ms. */
export interface ServerProgress {
  readonly node: NodeId;
  readonly status: RaftStatus;
  /** The commands that it has applied in this boot. */
  readonly commands: readonly Command[];
  readonly appliedAtMs: number;
  readonly accepted?: Accepted | undefined;
  readonly boot: { readonly number: number; readonly atMs: number };
  /** The last index that it applied in its previous boot, if that is known. */
  readonly appliedBefore?: number | undefined;
  readonly reconnectedMs?: number | undefined;
}

/** What a wait still lacked, starting with a clause, and where the harness should look for the cause. */
export type Lag = { readonly sentences: readonly Sentence[] } & Pick<Violation, 'node' | 'lead'>;

/** What a test waited for. */
export interface Wait {
  readonly sinceMs: number;
  /** The entry's index, or `undefined` if no server accepted the command. */
  readonly index: number | undefined;
  /**
   * The servers that were all expected to apply the command. By default, only servers in the same term as the most
   * advanced server count, because the test may have cut off the others.
   */
  readonly needed?: readonly NodeId[] | undefined;
}

/** Names a server that lacks the awaited entry, how far behind it is and for how long, and what last happened to it. */
export function explainLag(servers: readonly ServerProgress[], wait: Wait): Lag {
  const { needed, index, sinceMs } = wait;
  const lead = { kind: 'stall', sinceMs };
  if (index === undefined) return { sentences: [say('not accepted', {})], lead };
  const absent = needed?.find((node) => !servers.some((server) => server.node === node));
  if (absent !== undefined) return { sentences: [say('not running', { node: absent })], lead };

  const [front] = servers.toSorted(
    (a, b) =>
      b.commands.length - a.commands.length ||
      b.status.term - a.status.term ||
      Number(b.status.isLeader) - Number(a.status.isLeader),
  );
  if (front === undefined) return { sentences: [say('nothing applied', {})], lead };

  const behind = servers.filter(({ commands }) => commands.length < Math.min(index, front.commands.length));
  const isApplied = front.commands.length >= index;
  let first = behind.find(({ node, status }) => needed?.includes(node) ?? status.term === front.status.term);
  if (isApplied && needed === undefined) first ??= behind[0];
  if (first === undefined) {
    if (isApplied) return { sentences: [say('index taken', { index })], lead };
    return { lead, ...explainStandstill(servers, front, wait) };
  }
  const { length } = first.commands;
  const sentences = describeLaggard(first, front);
  return {
    sentences,
    node: first.node,
    lead: { ...leadTo(first, length + 1, front.commands[length]), sinceMs },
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
 * Explains an entry that no server has applied. We trace the leader's last command to see which step didn't happen:
 * replication, the disk write or the commit.
 */
function explainStandstill(servers: readonly ServerProgress[], front: ServerProgress, wait: Wait): Lag {
  const index = front.commands.length;
  const times = servers.filter(({ commands }) => commands.length === index).map((one) => one.appliedAtMs);
  const standstill =
    index === 0 ? say('nothing applied', {}) : say('standstill', { index, at: formatMs(Math.min(...times)) });
  const [leader] = servers.filter((one) => one.status.isLeader).sort((a, b) => b.status.term - a.status.term);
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
  return {
    sentences,
    lead: { ...leadTo(follower ?? leader, accepted.index, accepted.command), sinceMs: wait.sinceMs },
  };
}

function describePast(server: ServerProgress): Sentence[] {
  const { node, commands, boot, appliedBefore = 0, reconnectedMs = 0 } = server;
  const past: Sentence[] = [];
  if (boot.number > 1) {
    const restart = { node, at: formatMs(boot.atMs) };
    const isBack = appliedBefore > commands.length;
    past.push(
      isBack ? say('restarted behind', { ...restart, index: appliedBefore }) : say('restarted at', restart),
    );
  }
  if (reconnectedMs > boot.atMs) past.push(say('reconnected at', { node, at: formatMs(reconnectedMs) }));
  return past;
}

/** Tells the explainers which server needs which entry. */
export function leadTo(
  { node }: ServerProgress,
  index: number,
  command: Command | undefined,
): Pick<LogStall, 'kind' | 'waiting' | 'behind'> {
  return {
    kind: 'stall',
    waiting: [node],
    behind: { node, index, command: command === UNKNOWN ? undefined : command },
  };
}
