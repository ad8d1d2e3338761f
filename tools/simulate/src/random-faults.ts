import type { NodeId } from '@lockstep/api';
import { compose, silentLoss, type NetworkModel } from '@lockstep/simulator/faults';
import { cut, mend } from '@lockstep/simulator/nemesis';
import type { Draw, NetworkControl } from '@lockstep/simulator/suite';
import type { Cluster, Faults } from './types.ts';

/** How long random faults last. */
export const DEFAULT_FOR_MS = 5_000;
const MAX_OF_A_KIND = 6;

/** A fault starts `afterMs` after the previous one of its kind has healed. */
interface Period {
  readonly afterMs: number;
  readonly forMs: number;
}

/** A run's random faults. They stay within the user's limits if the shrinker removes items or lowers numbers. */
export interface FaultPlan {
  readonly crashes: readonly (Period & { readonly victims: readonly NodeId[] })[];
  readonly partitions: readonly (Period & {
    readonly side: readonly NodeId[];
    readonly others: readonly NodeId[];
  })[];
  readonly losses: readonly (Period & { readonly percent: number })[];
}

/** Draws the faults of one run. */
export function drawFaults(
  draw: Draw,
  faults: Faults,
  servers: readonly NodeId[],
  clients: readonly NodeId[],
): FaultPlan {
  const { forMs = DEFAULT_FOR_MS, maxDown = servers.length } = faults;
  const periods = (isOn = true): Period[] => (isOn ? drawPeriods(draw, forMs) : []);
  const some = (nodes: readonly NodeId[], most: number): NodeId[] =>
    draw.sample(nodes, draw.chance(0.5) ? 1 : draw.integer(1, most));
  return {
    crashes: periods(faults.crashes).map((period) => ({
      ...period,
      victims: some(servers, Math.min(maxDown, servers.length)),
    })),
    partitions: periods(servers.length + clients.length > 1 && faults.partitions).map((period) => {
      const nodes = servers.length > 1 && draw.chance(0.5) ? servers : [...servers, ...clients];
      const side = some(nodes, nodes.length - 1);
      return { ...period, side, others: nodes.filter((id) => !side.includes(id)) };
    }),
    losses: periods(faults.loss).map((period) => ({ ...period, percent: draw.pick([5, 20, 50]) })),
  };
}

/** We don't know the system's timeouts, so the times span several orders of magnitude. */
function drawPeriods(draw: Draw, withinMs: number): Period[] {
  const time = (): number => draw.integer(0, Math.floor(withinMs / draw.pick([2, 4, 16, 100])));
  const periods = Array.from({ length: draw.integer(1, MAX_OF_A_KIND) }, () => ({
    afterMs: time(),
    forMs: time(),
  }));
  let endMs = 0;
  return periods.filter(({ afterMs, forMs }) => (endMs += afterMs + forMs) <= withinMs);
}

/** Injects the faults, and resolves when all have healed. */
export async function injectFaults(
  plan: FaultPlan,
  cluster: Pick<Cluster, 'sleep' | 'isUp' | 'crash'> & { restart(id: NodeId): void },
  network: NetworkControl,
  usual: NetworkModel,
  leftMs = (): number => Infinity,
): Promise<void> {
  const inTurn = async <Fault extends Period>(
    faults: readonly Fault[],
    inject: (fault: Fault) => () => void,
  ): Promise<void> => {
    for (const fault of faults) {
      if (fault.afterMs + fault.forMs > leftMs()) return;
      await cluster.sleep(fault.afterMs);
      const heal = inject(fault);
      await cluster.sleep(fault.forMs);
      heal();
    }
  };
  await Promise.all([
    inTurn(plan.crashes, ({ victims }) => {
      const up = victims.filter((id) => cluster.isUp(id));
      cluster.crash(...up);
      return () => up.forEach((id) => cluster.restart(id));
    }),
    inTurn(plan.partitions, ({ side, others }) => {
      cut(network, side, others);
      return () => mend(network, side, others);
    }),
    inTurn(plan.losses, ({ percent }) => {
      network.use(compose(usual, silentLoss(percent / 100)));
      return () => network.use(usual);
    }),
  ]);
}
