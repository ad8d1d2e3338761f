import type { NodeId } from '@lockstep/api';
import type { Cluster } from './cluster.ts';
import { ELECTION_MS } from './numbers.ts';

/**
 * Clock rates that determine which server times out first. They are mild enough that heartbeats still arrive in time.
 */
const FAST = 1.6;
const SLOW = 0.4;

/** Enough elections for the server with the fast clock to win one. */
const MAX_ELECTIONS = 10;

/**
 * Deposes a group's leader, and then gets the same server re-elected. It's cut off rather than crashed, so it keeps
 * its memory.
 *
 * @returns true if another server led in between and the original one leads now.
 */
export async function leadsAgain(
  cluster: Cluster,
  servers: readonly NodeId[],
  leader: NodeId,
): Promise<boolean> {
  let wasReplaced = false;
  for (let election = 0; election < MAX_ELECTIONS; election++) {
    const present = await cluster.waitForLeader(servers);
    if (present === leader && wasReplaced) return true;
    const others = servers.filter((server) => server !== present);
    for (const other of others) cluster.world.bendClock(other, { rate: other === leader ? FAST : SLOW });
    // The next heartbeat resets their election timers.
    await cluster.sleep(ELECTION_MS / 5);
    cluster.cut([present], others);
    const next = await cluster.waitForLeader(others);
    wasReplaced ||= next !== leader;
    for (const server of servers) cluster.world.bendClock(server, { rate: 1 });
    cluster.mend([present], others);
    // Let the old leader learn that it was deposed.
    await cluster.sleep(ELECTION_MS / 5);
  }
  return false;
}
