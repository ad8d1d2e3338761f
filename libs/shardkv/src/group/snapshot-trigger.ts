import type { Raft, StartRaft } from '@lockstep/api';

/**
 * Forces a snapshot after a handover. The state machine deletes the shard immediately, but its data stays in the log
 * and the last snapshot. An idle group would otherwise never take another snapshot.
 */
export class SnapshotTrigger {
  #isRequested = false;
  #raft: Raft | undefined;

  /** Requests a snapshot, because the last one may contain deleted data. */
  request(): void {
    this.#isRequested = true;
  }

  /** Wraps Raft so that it gets a snapshot after each entry that requested one. */
  wrap(raft: StartRaft, snapshot: () => unknown): StartRaft {
    return async (apply, options) => {
      this.#raft = await raft((message) => {
        const applied = apply(message);
        // Entries can be applied before Raft's promise resolves. We'll take the snapshot after the next entry.
        if (this.#isRequested && this.#raft !== undefined) {
          this.#isRequested = false;
          this.#raft.snapshot(message.index, snapshot());
        }
        return applied;
      }, options);
      return this.#raft;
    };
  }
}
