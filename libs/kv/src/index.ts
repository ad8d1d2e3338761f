import { KV_CONTRACT } from '@lockstep/api';
import type { KvImplementation } from '@lockstep/api';
import { createClerk } from './clerk.ts';
import { createLock } from './lock.ts';
import { createServer } from './server.ts';

export { createClerk, createLock, createServer };

// Each shard of libs/reshard is one of these state machines.
export { KvMachine } from './machine.ts';
export type { Outcome, Read } from './messages.ts';

/** The version of the contract that this library implements. */
export const contract = KV_CONTRACT;

// The loader uses the default export, just as it does for submissions.
export default { server: createServer, clerk: createClerk, lock: createLock } satisfies KvImplementation;
