import type { Version } from '../versions.ts';

const HOST_PREFIX = 'lockstep/1/';

/**
 * The first sites saved their work under one prefix, which all courses on a host shared. We can't tell which course
 * such a version belongs to. So every course lists it after its own versions, and none changes or deletes it.
 *
 * @param versionsUnder reads the versions whose keys start with a prefix.
 */
export function versionsOfTheHost(versionsUnder: (prefix: string) => Version[]): Version[] {
  return versionsUnder(HOST_PREFIX).sort((a, b) => b.at - a.at);
}
