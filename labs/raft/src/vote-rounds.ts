import type { NodeId } from '@lockstep/api';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import { ELECTION_MS } from './numbers.ts';

/** The number of useful rounds, in which the voter votes for another server. */
const ROUNDS = 3;
/** Sometimes the voter itself wins, and the round proves nothing. */
const ROUNDS_MAX = 8;

/** Draws the position of each round's voter. */
export function drawVoters(draw: Draw): number[] {
  return Array.from({ length: ROUNDS_MAX }, () => draw.integer(0, 2));
}

/** Hooks and options for {@link voteRounds}. */
export interface VoteRoundOptions {
  /** Called for the voter before it boots, and after the round. */
  readonly prepare?: (voter: NodeId) => void;
  readonly restore?: (voter: NodeId) => void;
  /** Called after the voter crashes and before it restarts. */
  readonly whileDown?: (voter: NodeId) => void;
  /** The number of rounds in which the voter must vote for another server. Default 3. */
  readonly rounds?: number;
  /** The situation that the test is about. */
  readonly situation: string;
}

/**
 * Two of three servers can't reach each other, and the third votes for one of them. As soon as the winner becomes
 * leader, the voter crashes and restarts. The other candidate, unaware of the election, then asks for its vote in the
 * same term.
 */
export async function voteRounds(
  cluster: Cluster,
  voters: readonly number[],
  { prepare, restore, whileDown, rounds = ROUNDS, situation }: VoteRoundOptions,
): Promise<void> {
  let reached = 0;
  for (const [round, place] of voters.entries()) {
    // Make the logs equal, so that no vote is refused because of them.
    await cluster.agree(`${round}`, cluster.size, { retry: true });
    const voter = cluster.at(place);
    const [one, other] = [cluster.at(place + 1), cluster.at(place + 2)];
    cluster.network.block(one, other);
    cluster.network.block(other, one);
    cluster.crash(...cluster.servers);
    prepare?.(voter);
    cluster.restart(...cluster.servers);

    const leader = await cluster.waitForLeader();
    if (leader !== voter) {
      cluster.crash(voter);
      whileDown?.(voter);
      cluster.restart(voter);
      cluster.reached(situation);
      reached++;
      await cluster.sleep(ELECTION_MS);
    }
    restore?.(voter);
    cluster.network.heal();
    if (reached === rounds) break;
  }
  await cluster.agree('last', cluster.size, { retry: true });
}
