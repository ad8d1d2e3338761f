import type { NodeId } from '@lockstep/api';
import { compose, duplication, reordering, silentLoss, type NetworkModel } from '@lockstep/simulator/faults';
import type { ScriptWorld } from '@lockstep/simulator/suite';
import type { SimulatedCluster } from '../cluster.ts';
import type { FaultFreeWorld } from '../options.ts';
import { DEFAULT_FOR_MS, injectFaults } from '../random-faults.ts';
import type { Faults } from '../types.ts';
import { playAimed } from './aimed.ts';
import { playDuel } from './duel.ts';
import { playOvertaking } from './overtaking.ts';
import type { Episode } from './plan.ts';
import { playRounds } from './rounds.ts';

/** Faults stall most systems, so time is cheap. We limit the nodes' events instead, to keep a seed fast. */
const MAX_EVENTS = 4_000;

/**
 * Injects harsh faults, and resolves when all have healed. Unless the user has set `forMs`, they go on beyond the
 * default time for as long as the script is in `cluster.repeat`.
 */
export async function playEpisodes(
  episodes: readonly Episode[],
  cluster: SimulatedCluster,
  faults: Faults,
  usual: FaultFreeWorld,
): Promise<void> {
  const world = withinLimit(cluster, faults.maxDown ?? Infinity);
  const dueMs = world.now + (faults.forMs ?? DEFAULT_FOR_MS);
  const mayGoOn = (): boolean =>
    faults.forMs === undefined && cluster.hasWorkload && world.counters().events < MAX_EVENTS;
  cluster.faultsDueMs = dueMs;
  // The script starts first, so that we can see its workload.
  await world.sleep(0);
  for (const episode of episodes) {
    const { forMs, rounds, duel, overtakings, random, network } = episode;
    const endMs = world.now + forMs;
    const leftMs = (): number => (mayGoOn() ? endMs : Math.min(endMs, dueMs)) - world.now;
    if (world.now >= dueMs && !mayGoOn()) break;
    const model = worsened(usual.network, network);
    const stage = {
      world,
      leftMs,
      clients: cluster.clients,
      disk: usual.disk,
      answers: () => cluster.recovery.answers,
      onCall: (listener: SimulatedCluster['onCall']) => (cluster.onCall = listener),
    };
    if (model !== usual.network) world.network.use(model);
    if (random !== undefined) await injectFaults(random, world, world.network, model, leftMs);
    else if (rounds !== undefined) await playRounds(stage, rounds);
    else if (duel !== undefined) await playDuel(stage, duel);
    else if (overtakings !== undefined) {
      for (const one of overtakings) if (leftMs() > 0) await playOvertaking(stage, one);
    } else await playAimed(stage, episode);
    if (model !== usual.network) world.network.use(usual.network);
  }
  cluster.recovery.healedAtMs = world.now;
}

function worsened(
  usual: NetworkModel,
  { lostPercent, latePercent, duplicatedPercent, lateMs }: Episode['network'],
): NetworkModel {
  const faults = [
    ...(lostPercent > 0 ? [silentLoss(lostPercent / 100)] : []),
    ...(latePercent > 0 ? [reordering(latePercent / 100, lateMs)] : []),
    ...(duplicatedPercent > 0 ? [duplication(duplicatedPercent / 100, lateMs)] : []),
  ];
  return faults.length === 0 ? usual : compose(usual, ...faults);
}

/** A server that is still starting counts as down, because it may be recovering its state from the others. */
function withinLimit(
  cluster: SimulatedCluster,
  maxDown: number,
): ScriptWorld & Pick<SimulatedCluster, 'crash'> {
  const { world } = cluster;
  const crash = (...ids: readonly NodeId[]): void => {
    for (const id of ids) {
      const down = world.servers.filter((other) => other !== id && world.driver(other) === undefined);
      if (down.length < maxDown) cluster.crash(id);
    }
  };
  return Object.assign(Object.create(world), { crash });
}
