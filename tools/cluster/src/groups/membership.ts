import { msg } from '@lockstep/sentences';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { writeWhole } from '@lockstep/files';
import { ClusterRefused } from '../messages.ts';
import { withChecksum } from '../migrations/groups-without-checksum.ts';

/** The groups that a sharded store should have. A change is stored before it starts, so a restart finishes it. */
export interface Membership {
  /** The number of groups at the first start. */
  readonly founded: number;
  readonly members: readonly number[];
  /** The highest number that a group has had. Numbers are never reused. */
  readonly highest: number;
  /** The group that is joining, or leaving if it isn't a member. */
  readonly changing?: number;
}

/** A cluster's folder has this file once its groups have changed. */
const FILE = 'groups.json';

/** The groups of a new store. */
export function initialMembership(count: number): Membership {
  return { founded: count, members: Array.from({ length: count }, (_, n) => n + 1), highest: count };
}

/** The groups whose servers must run. */
export function runningGroups({ members, changing }: Membership): readonly number[] {
  return changing === undefined || members.includes(changing) ? members : [...members, changing];
}

/** Reads the groups from a cluster's folder, if they have ever changed there. */
export async function readMembership(data: string): Promise<Membership | undefined> {
  const file = join(data, FILE);
  if (!existsSync(file)) return undefined;
  try {
    const { checksum, ...membership } = withChecksum(JSON.parse(await readFile(file, 'utf8')));
    if (checksum === crc32(JSON.stringify(membership))) return membership;
    throw new Error('its checksum does not match');
  } catch (error) {
    throw new ClusterRefused(msg`${file} can't be read: ${(error as Error).message}.`);
  }
}

/** Stores the groups atomically and durably. */
export function writeMembership(data: string, membership: Membership): void {
  const checksum = crc32(JSON.stringify(membership));
  writeWhole(join(data, FILE), `${JSON.stringify({ ...membership, checksum })}\n`);
}
