import type { KvImplementation } from '@lockstep/api';
import { makeClerk } from './clerk.ts';
import { makeLock } from './lock.ts';
import { makeServer } from './server.ts';

/*
 * A clerk sends all its pending writes in one letter, and any server that knows their results can reply. The state is
 * immutable, and one function computes the next state from it.
 */
export const contract = 'kv/1';

export default { server: makeServer, clerk: makeClerk, lock: makeLock } satisfies KvImplementation;
