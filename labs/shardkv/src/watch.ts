import type { Cluster, Task } from './cluster.ts';

/** Runs operations in sequence, and records the slowest. */
export class Watch {
  isOver = false;
  longestMs = 0;

  /** @param restMs the pause between two operations. */
  task(cluster: Cluster, keys: readonly string[], restMs = 7): Task {
    return async (machine) => {
      const clerk = machine.makeClerk();
      for (let i = 0; !this.isOver; i++) {
        const [key = '', from] = [keys[i % keys.length], machine.now];
        await (i % 2 === 0 ? clerk.append(key, cluster.token()) : clerk.get(key));
        // Skip the first round, in which the clerk has to find each shard.
        if (i >= keys.length) this.longestMs = Math.max(this.longestMs, machine.now - from);
        await machine.sleep(restMs);
      }
    };
  }
}
