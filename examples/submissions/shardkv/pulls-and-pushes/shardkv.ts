import type { ShardKvImplementation } from '@lockstep/api';
import { administrator, controller } from './controller.ts';
import { clerk } from './clerk.ts';
import { server } from './group.ts';

/*
 * Groups pull shards from their old owners, one configuration at a time. Clerks drive transactions. A clerk locks the
 * keys in a global order, stores the decision with the first key, and then cleans up. Any clerk that runs into a lock
 * pushes that lock's transaction to completion.
 */

export const contract = 'shardkv/1';

export default { controller, administrator, server, clerk } satisfies ShardKvImplementation;
