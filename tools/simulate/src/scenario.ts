import type { NodeId } from '@lockstep/api';
import { defineTest, OWN_PART, type Test } from '@lockstep/simulator/suite';
import type { Audit } from './audit.ts';
import type { SimulatedCluster } from './cluster.ts';
import { drawEpisodes, type Episode } from './harsh/plan.ts';
import { playEpisodes } from './harsh/play.ts';
import { countReturns } from './history.ts';
import { faultsOf, faultFreeWorld } from './options.ts';
import { drawFaults, injectFaults, type FaultPlan } from './random-faults.ts';
import type { SimulationSpec } from './run.ts';
import type { SimulationOptions } from './types.ts';

/** In this part, the simulator reports a script's mistakes, such as a missing `await`. */
export const TEST = `simulation/${OWN_PART}/script`;

/** How long the invariants watch the recovery from the last random fault. */
const RECOVERY_MS = 1_000;
/** By default, harsh faults last at most this long, and leave most of the time limit for the recovery. */
const HARSH = { mostMs: 30_000, shareOfLimit: 0.25 };

/** Names a simulation's nodes. */
export function nodesOf({
  servers = 3,
  client,
  clients = client ? 2 : 0,
}: SimulationOptions): Record<'servers' | 'clients', NodeId[]> {
  const named = (prefix: string, length: number): NodeId[] =>
    Array.from({ length }, (_, index) => `${prefix}${index + 1}`);
  return { servers: named('n', servers), clients: named('c', clients) };
}

/** Makes a test that runs the user's script beside the random faults. */
export function testOf(spec: SimulationSpec, audit: Audit): Test<SimulatedCluster> {
  const { timeLimitMs } = spec;
  const { network, disk } = faultFreeWorld(spec);
  const nodes = nodesOf(spec);
  const faults = faultsOf(spec);
  const harshMs =
    faults?.forMs ?? Math.min(HARSH.mostMs, Math.ceil((timeLimitMs ?? Infinity) * HARSH.shareOfLimit));
  return defineTest<SimulatedCluster, FaultPlan | Episode[] | undefined>({
    id: TEST,
    title: '',
    about: '',
    points: 0,
    servers: nodes.servers.length,
    network: () => network,
    disk: () => disk,
    // A real Host's clock starts with its process, so code must not rely on a common time.
    resetsClocks: true,
    ...(timeLimitMs !== undefined && { timeLimitMs }),
    plan: (draw) =>
      faults?.harsh
        ? drawEpisodes(draw, faults, nodes, harshMs)
        : faults && drawFaults(draw, faults, nodes.servers, nodes.clients),
    async run(cluster, plan) {
      await cluster.started();
      cluster.faults = Array.isArray(plan)
        ? playEpisodes(plan, cluster, faults ?? {}, { network, disk })
        : plan && injectFaults(plan, cluster, cluster.world.network, network);
      const recovered = cluster.faults?.then(() => {
        cluster.operationsDuringFaults = countReturns(cluster.history);
        return cluster.sleep(RECOVERY_MS);
      });
      const fromMs = cluster.now;
      await spec.script(cluster);
      cluster.scriptEndMs = cluster.now;
      cluster.quietCalls.finish();
      if ([...cluster.repeats].some(({ endMs }) => endMs > cluster.now))
        audit.warn({
          name: 'no await for repeat',
          message: 'The script ended before repeat() did. Is an `await` missing?',
        });
      await recovered;
      if (cluster.now === fromMs && cluster.callee === undefined)
        throw new Error('The script neither called a node nor let time pass. Is an `await` missing?');
      await cluster.finishRestarts();
      // A lucky run without a crash says little about the recovery.
      if (cluster.hasCrashed || faults?.crashes === false) cluster.recovery.finish();
      audit.finish();
      const confirmed = audit.suspicions.get(spec.confirmed ?? '');
      if (confirmed !== undefined) audit.report(confirmed);
    },
  });
}
