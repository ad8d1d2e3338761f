import type { KvClerk } from '@lockstep/api';
import type { Task } from '../../src/client.ts';

/** The key that the tests of reads use. */
export const KEY = 'k0';

/** The interval between reads sent to the old leader, whether or not earlier ones were answered. */
export const READ_EVERY_MS = 20;

/**
 * A reader whose clerk has already found the leader. It keeps sending reads to that server without waiting for
 * answers.
 */
export class PinnedReader {
  #clerk: KvClerk | undefined;

  readonly once: Task = async (client) => {
    await (this.#clerk ??= client.makeClerk()).get(KEY);
  };

  readonly again: Task = async (client) => {
    const reads = [];
    while (!client.isStopping) {
      reads.push(this.once(client));
      await client.sleep(READ_EVERY_MS);
    }
    await Promise.all(reads);
  };
}
