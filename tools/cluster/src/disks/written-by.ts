import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { peekAtDisk } from '@lockstep/host';

/** Returns true if the source of some code is one of our libraries, and not a user's folder. */
export function isReference(source: string): boolean {
  return /^reference( of \w+)?$/.test(source);
}

/** Returns the other lab whose reference a source names. Data folders and backups store sources in this form. */
export function labOfReference(source: string): string | undefined {
  return /^reference of (.+)/.exec(source)?.[1];
}

/**
 * Reads from the disks in a cluster's folder which of our logs has written there. It changes nothing.
 *
 * @param given the source of the log that is about to start. It's preferred if none or several have written.
 */
export async function logThatWrote(
  data: string,
  given: string,
): Promise<{ readonly source: string; readonly isCertain: boolean }> {
  const logs = await logsIn(data);
  const [first = isReference(given) ? given : 'reference'] = logs;
  return { source: logs.includes(given) ? given : first, isCertain: logs.length === 1 };
}

async function logsIn(data: string): Promise<string[]> {
  const sources = new Set<string>();
  for (const id of await readdir(data)) {
    const peeked = peekAtDisk(join(data, id, 'disk'), id, 'raft', ['vote', 'head']);
    // A server reports its own damaged disk when it starts.
    const [vote, head] = await peeked.catch(() => []);
    if (vote !== undefined) sources.add('reference');
    if (head !== undefined) sources.add(`reference of ${'ballot' in Object(head) ? 'paxos' : 'zab'}`);
  }
  return [...sources];
}
