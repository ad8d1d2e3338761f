import { labrpc } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';

/** Nothing is lost. A call to an unreachable server takes up to seven seconds to fail. */
export const reliable = (): NetworkModel => labrpc({ longDelays: true });
