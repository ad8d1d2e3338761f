/*
 * An event-driven MapReduce. Section numbers refer to the paper by Dean and Ghemawat.
 *
 * One RPC controls the workers, and it carries state instead of requests:
 *
 * 1. A worker sends its status several times per timeout: it's idle, it's running an attempt, or an attempt has ended.
 * 2. The coordinator records which attempt each worker should be running. It accepts an outcome only for that attempt.
 * 3. If the status differs from that record, the reply has an order that corrects it.
 *
 * So the next status repairs a lost message, and a duplicate can't end an attempt twice. A worker that restarts reports
 * that it's idle, and gets its attempt again. None of this needs sequence numbers or boot ids.
 *
 * A map task writes sorted runs to its worker's disk. A reduce task streams its partition's runs from those workers,
 * merges them, and commits its output with a rename.
 *
 * Read rpc.ts first, then coordinator.ts and worker.ts.
 */
import { MAPREDUCE_CONTRACT, type MapReduce } from '@lockstep/api';
import { JobCoordinator } from './coordinator.ts';
import { planJob } from './plan.ts';
import type { CoordinatorRpc, WorkerRpc } from './rpc.ts';
import { Worker } from './worker.ts';

export const contract = MAPREDUCE_CONTRACT;

export default {
  async coordinator(host, job, { shared }) {
    const coordinator = new JobCoordinator(job, await planJob(job, shared));
    host.serve({ sync: (status, { from }) => coordinator.sync(from, status) } satisfies CoordinatorRpc);
    return coordinator;
  },

  worker(host, coordinator, app, deps) {
    const { local } = deps;
    host.serve({
      fetch: ({ path, start, end }) => local.read(path, start, Math.min(end - start, local.blockBytes)),
    } satisfies WorkerRpc);
    return new Worker(host, coordinator, app, deps);
  },
} satisfies MapReduce;
