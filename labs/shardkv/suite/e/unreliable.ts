import { unreliable } from '../shared/networks.ts';
import { loadTest } from '../shared/mixed-load.ts';

/** Tests conflicting transactions whose messages are lost. */
export const unreliableLoad = loadTest({
  id: 'shardkv/E/unreliable',
  title: 'Four clients and three keys, with message loss',
  about:
    'Four clients read and write the same three keys, with single operations and with transactions, ' +
    'while messages are lost. A retried request must take effect once, and the history must be strictly ' +
    'serializable.',
  points: 0.5,
  network: unreliable,
  keys: 3,
});
