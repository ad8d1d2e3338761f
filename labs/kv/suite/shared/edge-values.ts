import type { KvClerk } from '@lockstep/api';

/*
 * Values that are easy to mistake for missing ones, and that must survive a restart: the empty string,
 * version 0, a rejected put, and a key that was only read.
 */

/** The key of a rejected put. It is at version 0, and the put expects version 1. */
export const REFUSED = 'k3';

/** Writes the edge-case values. */
export async function writeEdgeValues(clerk: KvClerk, token: () => string): Promise<void> {
  await clerk.put('k0', '');
  await clerk.append('k0', '');
  await clerk.append('', '');
  await clerk.put('', token());
  await clerk.putIf('k1', '', 0);
  await clerk.get('k2');
  await clerk.putIf(REFUSED, token(), 1);
}

/** Reads the edge-case values, and checks their versions with conditional puts. */
export async function readEdgeValues(clerk: KvClerk, token: () => string): Promise<void> {
  for (const key of ['k0', '', 'k1', 'k2', REFUSED]) await clerk.get(key);
  await clerk.putIf('k0', token(), 2);
  await clerk.putIf('k1', token(), 0);
  await clerk.putIf('k2', token(), 0);
  await clerk.putIf('', token(), 2);
}
