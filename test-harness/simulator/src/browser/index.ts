/**
 * The simulated world in a browser's worker.
 *
 * @packageDocumentation
 */
export { runSimulation } from './engine.ts';
export { SimPromise } from './promise.ts';
