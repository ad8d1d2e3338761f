export { playController } from './controller.ts';
export { playCosts, playTransactionCosts } from './costs.ts';
export { playStore } from './store.ts';
