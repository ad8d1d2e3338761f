/** Ready-made loads that clients put on a store. */
export { CART_TEST, fillCarts } from './carts.ts';
export type { CartPlan } from './carts.ts';
export { mixedLoad, mixedOperation } from './mixed-load.ts';
export type { MixedLoad } from './mixed-load.ts';
export { overlapPairs, PAIRS_OVERLAPPED, singleOperations } from './pairs.ts';
export type { Contender, Contest, PairsOptions } from './pairs.ts';
