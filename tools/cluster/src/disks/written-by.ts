import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { peekAtDisk } from '@lockstep/host';

/** Returns the sources of our logs that have written in a cluster's folder. It changes nothing. */
export async function logsIn(data: string): Promise<string[]> {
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
