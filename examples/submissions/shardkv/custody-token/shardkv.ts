/**
 * A sharded key/value store in which one group at a time has custody of each shard. The custody number increases with
 * each handover. The new owner finds and pulls the shard. The old owner grants it in its log, and deletes it once it
 * has arrived. A shard carries its entries, sessions, transaction promises and coordinator records with it.
 */
import type { ShardKvImplementation } from '@lockstep/api';

import { administrator } from './administrator.ts';
import { clerk } from './clerk.ts';
import { controller } from './controller.ts';
import { server } from './group-server.ts';

/** The version of the contract that this solution targets. */
export const contract = 'shardkv/1';

export default { controller, administrator, server, clerk } satisfies ShardKvImplementation;
