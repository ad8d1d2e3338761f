/**
 * The simulated world in a browser's worker, and the language's async parts on a job queue of our own.
 *
 * @packageDocumentation
 */
export { Await, Delegate, SimAsyncGenerator } from './async-generator.ts';
export { AsyncIteration } from './async-iteration.ts';
export { addResource, disposeAll, SimAsyncDisposableStack, type Scope } from './disposal.ts';
export { runSimulation, runUnexplained } from './engine.ts';
export { fromAsync } from './from-async.ts';
export { SimPromise } from './promise.ts';
export { Inline, runAsync, type Steps } from './steps.ts';
