import { duplicating } from '../shared/networks.ts';
import { loadTest } from '../shared/mixed-load.ts';

/** Tests conflicting transactions whose messages arrive twice. */
export const duplicates = loadTest({
  id: 'shardkv/E/duplicates',
  title: 'Four clients and five keys, with duplicated and late messages',
  about:
    'Four clients read and write the same five keys, with single operations and with transactions. ' +
    'Duplicate messages arrive up to two seconds later, when the transaction has already finished or ' +
    'restarted. The history must be strictly serializable.',
  points: 0.5,
  network: duplicating,
  keys: 5,
});
