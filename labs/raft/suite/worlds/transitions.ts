import type { NodeId } from '@lockstep/api';
import { disk, promptDisk } from '@lockstep/test-harness/faults';
import { drawEach } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster, Start } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { carrying, snapshotting } from '../../src/payloads.ts';
import { waitShortly } from '../../src/wait-shortly.ts';
import { awaitLead, HASTY, PATIENT, reboot } from '../shared/faults.ts';
import { AGREE_MS } from '../shared/limits.ts';
import { echoing, losingLarge, overtakingLarge, reliable } from '../shared/networks.ts';
import { appliedUnlessElection } from '../shared/steps.ts';
import { STORED_MS } from '../shared/timing.ts';

/*
 * A server goes through a rare change of its log. Soon afterward it restarts, and is the only server of the next
 * majority that has the latest commands. Whatever that change left behind, in memory or on disk, then decides an
 * election.
 */

const ROUND = {
  /** The commands that the server accepts alone. With 0 it's a follower, and only falls behind. */
  uncommitted: [0, 1, 12, 12, 30, 30],
  /** The commands that the others commit without it. */
  missed: [0, 1, 1, 4, 4, 40],
  /** Where the others take a snapshot among those commands. */
  snapshot: ['none', 'first', 'last', 'last'],
  absence: ['cut', 'cut', 'down'],
  /** What happens to the requests that carry entries or a snapshot, while heartbeats arrive as usual. */
  messages: ['prompt', 'prompt', 'overtaken', 'overtaken', 'lost', 'repeated'],
  /** How long such a request is late, or how long such requests are lost. */
  lateMs: [30, 150, 400],
  /** The duration of the server's writes, and the probability that an unconfirmed one survives a crash. */
  diskMs: [0.1, 0.1, 15, 100],
  survival: [0, 0, 0.5, 1],
  /** The server also crashes after this many sends and writes, while it's being repaired. With 0 it doesn't. */
  effects: [0, 0, 0, 0, 0, 1, 2, 3, 4],
  /** What the leader then commits with only this server's help. */
  next: ['nothing', 'a command', 'a command', 'a command', 'three commands', 'a snapshot'],
  /** Which of the two remaining servers starts an election first. */
  first: ['outdated', 'outdated', 'repaired'],
} as const;

type Round = Drawn<typeof ROUND>;

const ROUNDS = 12;

/** The last round comes after the leader has tried in vain for this long, and has this many commands to send. */
const BACKLOG = { awayMs: [3000, 40_000, 40_000], commands: [20, 200] } as const;

/** The rounds of a run, and its last outage. */
export interface TransitionPlan {
  readonly rounds: readonly Round[];
  readonly backlog: Drawn<typeof BACKLOG>;
}

/** Draws a run. The search uses fewer rounds. */
export function drawTransitions(draw: Draw, rounds = ROUNDS): TransitionPlan {
  return {
    rounds: Array.from({ length: rounds }, () => drawEach(draw, ROUND)),
    backlog: drawEach(draw, BACKLOG),
  };
}

export const RESTARTED = 'a server restarted soon after its log had been repaired';

/** A request above this size carries a command or a snapshot. */
const LARGE_BYTES = 300;
const LARGE = carrying(LARGE_BYTES);
const SNAPSHOT = snapshotting(LARGE_BYTES);

const COMMANDS: Readonly<Record<Round['next'], readonly string[]>> = {
  nothing: [],
  'a command': [LARGE],
  'three commands': [LARGE, LARGE, LARGE],
  'a snapshot': [SNAPSHOT, LARGE],
};

/** Plays the rounds on three servers. */
export async function playTransitions(cluster: Cluster, { rounds, backlog }: TransitionPlan): Promise<void> {
  for (const round of rounds) {
    await cluster.agree('together', cluster.size, { retry: true });
    const { server, index } = await fallBehind(cluster, round);
    const isRepaired = await repair(cluster, server, index, round);
    const outdated = await commitWithOnly(cluster, server, round);
    if (isRepaired) cluster.reached(RESTARTED);
    await electAfterRestart(cluster, server, outdated, round);
    await cluster.quiet();
  }
  await returnToBacklog(cluster, backlog);
  await cluster.quietInStages();
  await cluster.agree('last', cluster.size, { retry: true });
}

/** Returns a server that is away, and the last index that the others have committed without it. */
async function fallBehind(cluster: Cluster, round: Round): Promise<{ server: NodeId; index: number }> {
  const old = await cluster.waitForLeader();
  const server = round.uncommitted > 0 ? old : cluster.after(old, 1);
  cluster.disconnect(server);
  for (let i = 0; i < round.uncommitted; i++) await cluster.start(server, `alone ${i}`);
  await cluster.sleep(STORED_MS);
  if (round.absence === 'down') cluster.crash(server);
  await cluster.agree(round.snapshot === 'first' ? SNAPSHOT : LARGE, 2, { retry: true });
  const leader = await cluster.waitForLeader();
  for (let i = 0; i < round.missed; i++) await cluster.start(leader, `missed ${i}`);
  const index = await cluster.agree(round.snapshot === 'last' ? SNAPSHOT : LARGE, 2, { retry: true });
  return { server, index };
}

/** Disturbs the requests to `server` that carry entries or a snapshot. */
function disturb({ network }: Cluster, server: NodeId, { messages, lateMs }: Round): void {
  if (messages === 'overtaken') network.use(overtakingLarge(server, LARGE_BYTES, lateMs));
  if (messages === 'lost') network.use(losingLarge(server, LARGE_BYTES));
  if (messages === 'repeated') network.use(echoing(server, lateMs));
}

/** Lets the server return, and reports whether it caught up. No new command comes, so it doesn't have to. */
async function repair(cluster: Cluster, server: NodeId, index: number, round: Round): Promise<boolean> {
  const { world, network } = cluster;
  const { diskMs, survival, effects } = round;
  const hasApplied = (): boolean => cluster.appliedBy(index).includes(server);
  world.useDisk(server, disk({ writeMs: [diskMs, diskMs], survival }));
  disturb(cluster, server, round);
  cluster.restart(server);
  if (effects > 0) world.crashAfterEffects(server, effects);
  await waitShortly(cluster, () => hasApplied() || !world.isUp(server), ELECTION_MS / 2 + round.lateMs);
  network.use(reliable());
  if (world.isUp(server)) world.crashAfterEffects(server, Infinity);
  cluster.restart(server);
  return waitShortly(cluster, hasApplied, AGREE_MS / 2);
}

/**
 * Takes a third server away, and waits until the leader has committed more commands. Returns the third
 * server, which lacks them.
 */
async function commitWithOnly(cluster: Cluster, server: NodeId, round: Round): Promise<NodeId> {
  await waitShortly(cluster, () => cluster.claimants().length > 0, AGREE_MS / 2);
  const [leader = server] = cluster.claimants();
  const outdated = cluster.servers.find((node) => node !== server && node !== leader) ?? server;
  cluster.crash(outdated);
  disturb(cluster, server, round);
  let last: Start | undefined;
  for (const operation of COMMANDS[round.next]) last = await cluster.start(leader, operation);
  const isCommitted = (): boolean => last === undefined || cluster.appliedBy(last.index).length > 0;
  await waitShortly(cluster, isCommitted, round.lateMs);
  cluster.network.use(reliable());
  // An election may have dropped these commands, but the two servers must be able to commit another.
  if (!(await waitShortly(cluster, isCommitted, ELECTION_MS))) await cluster.agree(LARGE, 2, { retry: true });
  return outdated;
}

/** Restarts the repaired server and the outdated one, which must then go on without the third. */
async function electAfterRestart(
  cluster: Cluster,
  server: NodeId,
  outdated: NodeId,
  { first }: Round,
): Promise<void> {
  const [hasty, patient] = first === 'outdated' ? [outdated, server] : [server, outdated];
  cluster.crash(...cluster.servers);
  cluster.world.useDisk(server, promptDisk());
  reboot(cluster, PATIENT, patient);
  reboot(cluster, HASTY, hasty);
  // If the winner lacks a committed command, this one overwrites it.
  if (await awaitLead(cluster, hasty)) await cluster.start(hasty, 'in its place');
  await cluster.sleep(STORED_MS);
  reboot(cluster, 1, hasty, patient);
  await cluster.agree('after the restart', 2, { retry: true });
}

/** The deadline for catching up also holds after many failed attempts, with many commands waiting. */
async function returnToBacklog(
  cluster: Cluster,
  { awayMs, commands }: TransitionPlan['backlog'],
): Promise<void> {
  await cluster.agree('together', cluster.size, { retry: true });
  const leader = await cluster.waitForLeader();
  const follower = cluster.after(leader, 1);
  cluster.crash(follower);
  let last: Start | undefined;
  for (let i = 0; i < commands; i++) last = await cluster.start(leader, `waiting ${i}`);
  await cluster.sleep(awayMs);
  cluster.restart(follower);
  if (last !== undefined) await appliedUnlessElection(cluster, [follower], last, { withinMs: AGREE_MS });
}
