import { reliable } from '../shared/networks.ts';
import { loadTest } from '../shared/mixed-load.ts';

/** Tests conflicting transactions without faults. */
export const concurrentTransactions = loadTest({
  id: 'shardkv/E/concurrent',
  title: 'Four clients and four keys',
  about:
    'Four clients read and write the same four keys, with single operations and with transactions. The ' +
    'history must be strictly serializable: each transaction appears to happen at one instant between ' +
    'its call and its return.',
  points: 1,
  replacedBy: 'shardkv/E/pair-worlds',
  network: reliable,
  keys: 4,
});
