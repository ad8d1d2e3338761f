import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { reliable } from './networks.ts';

const ACTS = [
  'crash',
  'lose',
  'restart',
  'disconnect',
  'connect',
  'pause',
  'resume',
  'cut',
  'effects',
] as const;

interface Act {
  readonly what: (typeof ACTS)[number];
  readonly place: number;
  readonly ms: number;
}

export interface Swarm {
  readonly inputs: Input[];
  readonly acts: readonly Act[];
}

export function drawSwarm(draw: Draw): Swarm {
  const some = ACTS.filter(() => draw.chance(0.6));
  const acts = some.length === 0 ? ACTS : some;
  return {
    inputs: drawInputs(draw, { files: 5, lines: 24 }),
    acts: Array.from({ length: 25 }, () => ({
      what: draw.pick(acts),
      place: draw.integer(0, 3),
      ms: draw.integer(10, 400),
    })),
  };
}

function perform({ world, network, ...cluster }: Faulty, { what, place }: Act): void {
  const node = cluster.worker(place);
  if (what === 'crash') cluster.crash(node);
  if (what === 'lose') cluster.crash(node, 'lost');
  if (what === 'restart') cluster.restart(node);
  if (what === 'disconnect') network.disconnect(node);
  if (what === 'connect') network.connect(node);
  if (what === 'pause') world.pause(node);
  if (what === 'resume') world.resume(node);
  if (what === 'cut') network.block(node, cluster.worker(place + 1));
  if (what === 'effects' && world.isUp(node)) world.crashAfterEffects(node, 1 + place * 3);
}

/** The parts of a cluster that {@link perform} needs. */
type Faulty = Pick<Cluster, 'world' | 'network' | 'worker' | 'crash' | 'restart'>;

function faulty(cluster: Cluster): Faulty {
  return {
    world: cluster.world,
    network: cluster.network,
    worker: (place) => cluster.worker(place),
    crash: (node, disk) => cluster.crash(node, disk),
    restart: (node) => cluster.restart(node),
  };
}

export async function injectFaults(cluster: Cluster, acts: readonly Act[]): Promise<void> {
  const hand = faulty(cluster);
  for (const act of acts) {
    perform(hand, act);
    await cluster.sleep(act.ms);
  }
  cluster.network.heal();
  cluster.network.use(reliable());
  for (const node of cluster.workers) {
    cluster.world.resume(node);
    if (cluster.world.isUp(node)) cluster.world.crashAfterEffects(node, Infinity);
    cluster.restart(node);
  }
}
