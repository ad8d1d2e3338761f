import { sizeOf } from '@lockstep/api';
import type { Apply, KvOptions, RaftOptions, StartRaft } from '@lockstep/api';
import { refused } from '@lockstep/test-harness/services';
import type { ObservedRaft } from '@lockstep/test-harness/services';
import { SNAPSHOTS_PER_LOG } from '../suite/shared/limits.ts';
import { say } from './words.ts';

/** The largest overhead per entry that a server may reasonably add to the size of a command. */
const ENTRY_BYTES = 100;

/** Watches how one boot of a server uses its Raft. */
export class RaftUsage {
  readonly below: ObservedRaft;
  readonly #options: KvOptions;
  #appliedBytes = 0;
  #restores = 0;

  constructor(below: ObservedRaft, options: KvOptions) {
    this.below = below;
    this.#options = options;
  }

  /** Starts Raft, and checks its drift bound. If Raft gets a lower bound than the server did, leases last too long. */
  readonly start: StartRaft = (apply, options: RaftOptions | undefined) => {
    const { reads, clockDriftBound: given = 0, maxLogBytes } = this.#options;
    const passed = options?.clockDriftBound;
    if (reads === 'lease' && typeof passed === 'number' && passed < given)
      throw refused(say('smaller drift', { passed, given }));
    const counted: Apply = (message) => {
      if (message.kind === 'snapshot') this.#restores++;
      else this.#appliedBytes += ENTRY_BYTES + sizeOf(message.command);
      return apply(message);
    };
    return this.below.start(maxLogBytes === undefined ? apply : counted, options ?? {});
  };

  /** The maximum number of snapshots allowed so far, given the size of the applied entries. */
  get allowedSnapshots(): number {
    const { maxLogBytes } = this.#options;
    if (maxLogBytes === undefined) return 0;
    return 1 + this.#restores + Math.ceil((SNAPSHOTS_PER_LOG * this.#appliedBytes) / maxLogBytes);
  }
}
