import type { Lcg } from '@lockstep/test-harness/services';
import type { Clients } from './clients.ts';

/** What a test of `kvsrv` works with. Its code runs on the clerks' machine. */
export interface Stage {
  readonly clients: Clients;
  readonly random: Lcg;
  /** Returns a unique value. */
  readonly token: () => string;
  /** Switches to labrpc's unreliable network. */
  readonly loseMessages: () => Promise<void>;
  /** Returns the bytes on the heaps that the edition's tests measure. */
  readonly heap: () => Promise<number>;
}

/** The code of a test. */
export type Script = (stage: Stage) => Promise<void>;
