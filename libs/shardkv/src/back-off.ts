import type { Host } from '@lockstep/api';

/** The delay when no server is the leader. It's much shorter than an election, and random for each client. */
const PAUSE_MIN_MS = 10;
const PAUSE_MAX_MS = 40;

/** Waits briefly before a retry. */
export function pause(host: Host): Promise<void> {
  return host.clock.sleep(host.random.integer(PAUSE_MIN_MS, PAUSE_MAX_MS));
}

/** Waits for a random time that grows with the number of failures, so that clients don't collide again. */
export function backOff(host: Host, failures: number, firstMs: number, maxMs: number): Promise<void> {
  const ceiling = Math.min(maxMs, firstMs * (1 << Math.min(failures, 16)));
  return host.clock.sleep(ceiling * (0.25 + 0.75 * host.random.uniform()));
}
