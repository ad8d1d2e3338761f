import type { Host, SharedStorage } from '@lockstep/api';
import { RETRY_MS } from './numbers.ts';

/**
 * Tries to claim `epoch` on the shared storage (§2.3). It retries forever, because no server can continue while the
 * storage is unreachable, and a failed call may have won the epoch.
 */
export async function claim(host: Host, storage: SharedStorage, epoch: number): Promise<boolean> {
  for (;;) {
    try {
      const { won } = await storage.testAndSet(epoch);
      return won;
    } catch {
      await host.clock.sleep(RETRY_MS);
    }
  }
}
