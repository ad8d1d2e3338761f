import { RESHARD_CONTRACT } from '@lockstep/api';
import type { ReshardImplementation } from '@lockstep/api';
import { createClerk } from './clerk.ts';
import { createController } from './controller.ts';
import { createServer } from './server.ts';

export { createClerk, createController, createServer };

/** The version of the contract that this library implements. */
export const contract = RESHARD_CONTRACT;

// The loader uses the default export, just as it does for submissions.
export default {
  server: createServer,
  clerk: createClerk,
  controller: createController,
} satisfies ReshardImplementation;
