import { defineTest } from '@lockstep/test-harness/suite';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { Figure8Watch } from '../../src/figure-8-watch.ts';
import { reliable, reordering, unreliable } from '../shared/networks.ts';

const ITERATIONS = 1000;
const LONG_PAUSE_MAX_MS = 499;
const SHORT_PAUSE_MAX_MS = 12;
/** The test revives a server whenever fewer than this many are up or connected. */
const MAJORITY = 3;

interface Iteration {
  readonly pauseMs: number;
  /** The server to revive if too few are left. */
  readonly revive: number;
}

/** One pause in ten is long enough for an election or a commit. The rest are about as long as one round trip. */
function drawIteration(draw: Draw): Iteration {
  return {
    pauseMs: draw.integer(0, draw.chance(0.1) ? LONG_PAUSE_MAX_MS : SHORT_PAUSE_MAX_MS),
    revive: draw.integer(0, 4),
  };
}

/** See {@link Figure8Watch}. */
const LED_AGAIN = 'a leader led again whose entry another leader had replaced';

/**
 * How a leader fails. The original course's test waits briefly and then crashes the leader. Our network is so fast
 * that every follower has the new entry by then. So we disconnect some leaders first, and only they store the entry.
 * Other leaders crash after a few messages and writes, when only some followers have it.
 */
type Fate = 'crash' | 'alone' | { readonly afterEffects: number };

interface Crash extends Iteration {
  readonly fate: Fate;
}

const MAX_EFFECTS = 6;
/** Long enough for a leader to write an entry to its disk. */
const ALONE_MS = 5;

function drawFate(draw: Draw): Fate {
  const kind = draw.integer(1, 5);
  if (kind === 1) return 'crash';
  return kind <= 4 ? 'alone' : { afterEffects: draw.integer(1, MAX_EFFECTS) };
}

/** Sets up the leader's fault before it is offered the command. */
function prepare(cluster: Cluster, fate: Fate): void {
  const [leader] = cluster.claimants();
  if (leader === undefined || fate === 'crash') return;
  if (fate === 'alone') cluster.disconnect(leader);
  else cluster.world.crashAfterEffects(leader, fate.afterEffects);
}

export const figure8 = defineTest<Cluster, Crash[]>({
  id: 'raft/C/figure-8',
  title: 'Figure 8',
  about:
    'In each of a thousand rounds, the leader receives a command and crashes soon after, often before it ' +
    'can commit. Servers restart in later terms with these entries still in their logs. A leader must ' +
    'not commit an entry from an earlier term just because a majority stores it (Raft §5.4.2, Figure 8). ' +
    'At the end, all five servers must agree.',
  points: 2,
  servers: 5,
  course: ['TestFigure82C', 'TestFigure83C'],
  network: reliable,
  situations: { [LED_AGAIN]: { atLeast: 1, of: 5 } },
  avoidable: true,
  plan: (draw) =>
    Array.from({ length: ITERATIONS }, () => ({ ...drawIteration(draw), fate: drawFate(draw) })),
  async run(cluster, iterations) {
    await cluster.agree('first', 1, { retry: true });
    const watch = new Figure8Watch();
    for (const [round, { pauseMs, revive, fate }] of iterations.entries()) {
      prepare(cluster, fate);
      const accepted = await cluster.startEverywhere(`round ${round}`);
      if (accepted !== undefined && watch.started(accepted)) cluster.reached(LED_AGAIN);
      await cluster.sleep(fate === 'alone' && accepted !== undefined ? ALONE_MS : pauseMs);
      if (accepted !== undefined) cluster.crash(accepted.node);
      const up = cluster.servers.filter((node) => cluster.world.isUp(node));
      if (up.length < MAJORITY) cluster.restart(cluster.at(revive));
    }
    cluster.restart(...cluster.servers);
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

const REORDERING_FROM = 200;

interface Fall extends Iteration {
  /** Whether to disconnect the leader. */
  readonly fall: boolean;
}

export const figure8Unreliable = defineTest<Cluster, Fall[]>({
  id: 'raft/C/figure-8-unreliable',
  title: 'Figure 8, unreliable',
  about:
    'Like raft/C/figure-8, but leaders are disconnected instead of crashed, and messages are lost. From ' +
    "round 200 on, two out of three replies are up to two seconds late. Don't mistake an old reply for " +
    'the reply to your latest request (Raft §5.3, §5.4). At the end, all five servers must reach ' +
    'agreement while the network is still unreliable.',
  points: 2,
  servers: 5,
  course: ['TestFigure8Unreliable2C', 'TestFigure8Unreliable3C'],
  network: unreliable,
  situations: { 'a leader was cut off while a command was under way': 'always' },
  plan: (draw) =>
    Array.from({ length: ITERATIONS }, () => ({ ...drawIteration(draw), fall: draw.chance(0.5) })),
  async run(cluster, iterations) {
    await cluster.agree('first', 1, { retry: true });
    for (const [round, { pauseMs, revive, fall }] of iterations.entries()) {
      if (round === REORDERING_FROM) cluster.network.use(reordering());
      const accepted = await cluster.startEverywhere(`round ${round}`);
      await cluster.sleep(pauseMs);
      if (accepted !== undefined && fall && cluster.isConnected(accepted.node)) {
        cluster.disconnect(accepted.node);
        cluster.reached('a leader was cut off while a command was under way');
      }
      if (cluster.connected.length < MAJORITY) cluster.connect(cluster.at(revive));
    }
    cluster.connect(...cluster.servers);
    await cluster.agree('last', cluster.size, { retry: true });
  },
});
