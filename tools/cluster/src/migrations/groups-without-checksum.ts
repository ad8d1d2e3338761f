import { crc32 } from 'node:zlib';
import type { Membership } from '../groups/membership.ts';

/** Up to 1.6.0, `groups.json` had no checksum. Such a file is taken as it is. */
export function withChecksum(
  stored: Membership & { readonly checksum?: number },
): Membership & { readonly checksum: number } {
  return { ...stored, checksum: stored.checksum ?? crc32(JSON.stringify(stored)) };
}
