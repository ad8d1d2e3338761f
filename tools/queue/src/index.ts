/**
 * Distributes a grading's runs to workers on other machines, using BullMQ and Redis.
 *
 * @packageDocumentation
 */
export { queuedEngine } from './queued-engine.ts';
export type { QueuedEngine, QueuedOptions } from './queued-engine.ts';
export { QueueProblem } from './redis.ts';
export type { Identity } from './identity.ts';
export { work } from './worker.ts';
export type { WorkOptions } from './worker.ts';
