/**
 * The simulated world in a browser's worker.
 *
 * @packageDocumentation
 */
export { runSimulation, runUnexplained } from './engine.ts';
export { SimPromise } from './promise.ts';
