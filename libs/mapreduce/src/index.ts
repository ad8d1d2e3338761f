import { MAPREDUCE_CONTRACT } from '@lockstep/api';
import type { CoordinatorFactory, MapReduce, WorkerFactory } from '@lockstep/api';
import { JobCoordinator } from './coordinator.ts';
import { Worker } from './worker.ts';

/** The version of the contract that this library implements. */
export const contract = MAPREDUCE_CONTRACT;

/** Creates a job's coordinator. It starts serving workers once it has divided the inputs into splits. */
export const coordinator: CoordinatorFactory = (host, job, deps) => {
  const made = new JobCoordinator(host, job, deps);
  void made.start();
  return made;
};

/** Creates and starts a worker. */
export const worker: WorkerFactory = (host, coordinatorId, app, deps) => {
  const made = new Worker(host, coordinatorId, app, deps);
  void made.run();
  return made;
};

/** The coordinator and the worker, as loaded by the lab and the command line. */
export const mapReduce: MapReduce = { coordinator, worker };

// The loader uses the default export, just as it does for submissions.
export { mapReduce as default };
export { hashPartition } from './partition.ts';
export { makeSplits } from './splits.ts';
export type { Split } from './splits.ts';
export { runSequentially } from './sequential.ts';
export type { SequentialResult } from './sequential.ts';
