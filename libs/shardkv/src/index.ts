import { SHARDKV_CONTRACT } from '@lockstep/api';
import type { ShardKvImplementation } from '@lockstep/api';
import { createClerk } from './clerk/clerk.ts';
import { createAdministrator } from './controller/administrator.ts';
import { createController } from './controller/server.ts';
import { createServer } from './group/server.ts';

export { createAdministrator, createClerk, createController, createServer };

/** The version of the contract that this library implements. */
export const contract = SHARDKV_CONTRACT;

// The loader uses the default export, just as it does for submissions.
export default {
  controller: createController,
  administrator: createAdministrator,
  server: createServer,
  clerk: createClerk,
} satisfies ShardKvImplementation;
