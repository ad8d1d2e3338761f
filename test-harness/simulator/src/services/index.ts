/** One import path for the folders of helpers that suites share. */
export * from '../boot/index.ts';
export * from '../clients/index.ts';
export * from '../cluster/index.ts';
export * from '../draws/index.ts';
export * from '../nemesis/index.ts';
export * from '../workloads/index.ts';
export { TRACE } from '../trace/words.ts';
export { kindOf } from '../world/kind-of.ts';
export { hostWork, WORK_STEPS } from '../world/host-work.ts';
