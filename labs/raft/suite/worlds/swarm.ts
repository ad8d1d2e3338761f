import { disk } from '@lockstep/test-harness/faults';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { reliable, unreliable } from '../shared/networks.ts';

/** The actions that the swarm test applies to a random server. */
const ACTS = [
  'crash',
  'restart',
  'disconnect',
  'connect',
  'mute',
  'pause',
  'resume',
  'slow disk',
  'cut',
] as const;

interface Act {
  readonly what: (typeof ACTS)[number];
  readonly place: number;
  readonly ms: number;
}

interface Swarm {
  readonly acts: readonly Act[];
  /** The servers that stay unavailable after the majority has recovered. */
  readonly absent: readonly number[];
  readonly absence: 'dead' | 'mute' | 'flapping';
}

function drawSwarm(draw: Draw): Swarm {
  const weights = ACTS.filter(() => draw.chance(0.6));
  const acts = weights.length === 0 ? ACTS : weights;
  return {
    acts: Array.from({ length: 40 }, () => {
      return { what: draw.pick(acts), place: draw.integer(0, 4), ms: draw.integer(5, 250) };
    }),
    absent: draw.sample([0, 1, 2, 3, 4], draw.integer(1, 2)),
    absence: draw.pick(['dead', 'mute', 'flapping'] as const),
  };
}

function perform(cluster: Cluster, { what, place }: Act): void {
  const { world, network } = cluster;
  const node = cluster.at(place);
  if (what === 'crash' && world.isUp(node)) world.crashAfterEffects(node, 1 + (place % 3));
  if (what === 'restart') cluster.restart(node);
  if (what === 'disconnect') cluster.disconnect(node);
  if (what === 'connect') cluster.connect(node);
  if (what === 'mute') network.block(node, cluster.after(node, 1));
  if (what === 'pause') world.pause(node);
  if (what === 'resume') world.resume(node);
  if (what === 'slow disk')
    world.useDisk(node, disk({ writeMs: [1, 15], survival: 0.3, order: 'reordered' }));
  if (what === 'cut')
    network.partition(
      [node, cluster.after(node, 1)],
      [2, 3, 4].map((steps) => cluster.after(node, steps)),
    );
}

/** Mixes all kinds of faults, and then repairs only a majority. */
export const swarm = defineGeneralTest<Cluster, Swarm>({
  id: 'raft/E/swarm',
  title: 'All faults at once, then a healthy majority',
  about:
    'The seed picks forty faults: crashes in the middle of an event, partitions, one-way links, pauses ' +
    "and slow disks. Then a majority of the servers recovers. The other servers stay down, can't send " +
    'messages, or keep disconnecting. The majority must elect a leader, commit new commands and lose ' +
    'nothing (Raft §5.4; §5.6: availability needs a majority).',
  points: 0.5,
  servers: 5,
  network: unreliable,
  situations: { 'a majority agreed while the others were away': 'always' },
  plan: drawSwarm,
  run: runSwarm,
});

async function runSwarm(cluster: Cluster, { acts, absent, absence }: Swarm): Promise<void> {
  await cluster.agree('first', cluster.size, { retry: true });
  // These are awaited later, because a paused server doesn't answer until it resumes.
  const started: Promise<unknown>[] = [];
  for (const act of acts) {
    perform(cluster, act);
    for (const node of cluster.claimants()) started.push(cluster.start(node, act.what));
    await cluster.sleep(act.ms);
  }
  await healMajority(cluster, absent, absence);
  // A quiet period would end the one-way faults of the absent servers.
  if (absence !== 'mute') await cluster.quiet({ without: absent.map((place) => cluster.at(place)) });
  const present = cluster.size - absent.length;
  await cluster.agree('majority', present, { retry: true });
  cluster.reached('a majority agreed while the others were away');
  heal(cluster);
  await Promise.all(started);
  await cluster.quiet();
  await cluster.agree('last', cluster.size, { retry: true });
}

function heal(cluster: Cluster): void {
  const { world, network } = cluster;
  network.heal();
  network.use(reliable());
  for (const node of cluster.servers) {
    world.resume(node);
    if (world.isUp(node)) world.crashAfterEffects(node, Infinity);
    world.useDisk(node, disk());
  }
  cluster.restart(...cluster.servers);
}

/** Heals everything except the absent servers, and waits until the rest have a leader. */
async function healMajority(
  cluster: Cluster,
  absent: readonly number[],
  absence: Swarm['absence'],
): Promise<void> {
  const { network } = cluster;
  heal(cluster);
  for (const place of absent) {
    const node = cluster.at(place);
    if (absence === 'dead') cluster.crash(node);
    else if (absence === 'flapping') cluster.disconnect(node);
    else for (const other of cluster.servers) if (other !== node) network.block(node, other);
  }
  await cluster.sleep(ELECTION_MS);
  if (absence === 'flapping') {
    for (const place of absent) {
      cluster.connect(cluster.at(place));
      await cluster.sleep(100);
      cluster.disconnect(cluster.at(place));
    }
  }
  await cluster.checkOneLeader();
}
