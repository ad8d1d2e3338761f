import type { NodeId } from '@lockstep/api';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import { STATE_BYTES } from './numbers.ts';
import { broken, say } from './words.ts';

const ROUNDS = 30;
/**
 * A round is a bit shorter or longer than a snapshot interval, so rounds start at varying points between snapshots.
 */
const ENTRIES_MIN = 5;
const ENTRIES_MAX = 14;
/** The number of commands per round in the 2021 course's tests. */
const ENTRIES_2021 = 11;
/**
 * In the last round, the absent server misses more entries than the others are allowed to keep. That forces a
 * snapshot even if the implementation keeps entries for slow followers.
 */
const LAST_ROUND_ENTRIES = 40;
const LAST_ROUND_PADDING = 40;
/** The disk must hold at least this fraction of the latest snapshot's size, even with good compression. */
export const MIN_STORED_FRACTION = 0.05;

/** What happens to one server in each round. */
export type Fault = 'none' | 'disconnect' | 'crash';

/** One round. */
export interface Round {
  /** How many commands to submit while the victim is away. */
  readonly entries: number;
  /** How many characters of padding each command gets. */
  readonly padding: number;
  /** If true, wait for each command to commit, whichever server leads. */
  readonly isCertain: boolean;
}

/** Draws the rounds. One seed in five uses equal-sized rounds, as the 2021 course did. */
export function drawRounds(draw: Draw): Round[] {
  const isEven = draw.chance(0.2);
  return Array.from({ length: ROUNDS }, (_, i) => {
    if (i === ROUNDS - 1)
      return { entries: LAST_ROUND_ENTRIES, padding: LAST_ROUND_PADDING, isCertain: true };
    return {
      entries: isEven ? ENTRIES_2021 : draw.integer(ENTRIES_MIN, ENTRIES_MAX),
      padding: 0,
      isCertain: false,
    };
  });
}

/**
 * The script of the snapshot tests. In each round, one server is away while the others continue. By the time it
 * returns, they may have compacted the entries that it missed. In every third round, that server is the leader.
 */
export async function snapshotRounds(
  cluster: Cluster,
  rounds: readonly Round[],
  fault: Fault,
): Promise<void> {
  await cluster.agree('first', cluster.size, { retry: true });
  let leader = await cluster.checkOneLeader();
  for (const [i, round] of rounds.entries()) {
    const next = cluster.after(leader, 1);
    const [victim, sender] = i % 3 === 1 ? [leader, next] : [next, leader];
    await takeAway(cluster, victim, fault);
    const present = fault === 'none' ? cluster.size : cluster.size - 1;
    for (let n = 0; n < round.entries; n++) {
      const operation = `${'x'.repeat(round.padding)}${i}.${n}`;
      if (round.isCertain) await cluster.agree(operation, present, { retry: true });
      else await cluster.start(sender, operation);
    }
    await cluster.agree(`round ${i}`, present, { retry: true });

    const largest = Math.max(...cluster.servers.map((node) => cluster.stateBytes(node)));
    cluster.world.bound('bytes of Raft state on disk', largest, {
      atMost: STATE_BYTES - 1,
      of: 'disk',
      why: say('without the snapshot', {}),
    });
    // Check that the snapshot is on disk. Otherwise code could keep its log short by simply deleting it.
    const kept = Math.min(...cluster.servers.map((node) => cluster.shareOfSnapshotKept(node)));
    if (kept < MIN_STORED_FRACTION) {
      cluster.world.fail(broken('snapshot kept/gone', {}));
    }
    if (fault === 'none') continue;
    await bringBack(cluster, victim, fault);
    leader = await cluster.checkOneLeader();
  }
  if (cluster.servers.every((node) => (cluster.world.driver(node)?.service.snapshotIndex ?? 0) > 0)) {
    cluster.reached('every server has taken snapshots');
  }
}

async function takeAway(cluster: Cluster, victim: NodeId, fault: Fault): Promise<void> {
  if (fault === 'none') return;
  if (fault === 'disconnect') cluster.disconnect(victim);
  else cluster.crash(victim);
  await cluster.agree('without one', cluster.size - 1, { retry: true });
}

async function bringBack(cluster: Cluster, victim: NodeId, fault: Fault): Promise<void> {
  if (fault === 'disconnect') cluster.connect(victim);
  else cluster.restart(victim);
  await cluster.agree('with all', cluster.size, { retry: true });
  if ((cluster.world.driver(victim)?.service.installed ?? 0) > 0) {
    cluster.reached('a server that had fallen behind was sent a snapshot');
  }
}
