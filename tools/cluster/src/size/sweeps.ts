import type { Host, NodeId } from '@lockstep/api';
import type { Clerks } from '../redis/clerks.ts';

/** The scope of these calls and their stored data. */
const SWEEPS = 'sweeps';
const ASK_AGAIN_MS = 1_000;

interface SweepsRpc {
  canSweep(): boolean;
}

/** What the clerks of our stores have beyond the labs' contracts. `kv` ignores the shard. */
interface SweepingClerk {
  dropEmptyKeys?(shard?: number): Promise<void>;
}

/** Frees the room of the deleted keys in a store or in one shard, if the store can. */
export type Sweep = (shard?: number) => Promise<void>;

/** Lets front ends find out that this server can apply a sweep. */
export function announceSweeps(host: Host): void {
  host.scope(SWEEPS).serve({ canSweep: () => true } satisfies SweepsRpc);
}

/**
 * Returns a front end's {@link Sweep}. It does nothing until each of `remoteServers` has confirmed that it can apply
 * one, because a sweep in the log would stop a server that is still waiting for its upgrade.
 */
export function openSweeps(host: Host, clerks: Clerks<object>, remoteServers: readonly NodeId[]): Sweep {
  const unconfirmed = new Set(remoteServers);
  for (const id of remoteServers) void confirm(host.scope(SWEEPS), id).then(() => unconfirmed.delete(id));
  return async (shard) => {
    if (unconfirmed.size > 0) return;
    await clerks.ask(async (clerk: SweepingClerk) => clerk.dropEmptyKeys?.(shard));
  };
}

/** The answer is stored, so that sweeps go on after a restart while that server is down. */
async function confirm(host: Host, id: NodeId): Promise<void> {
  const isConfirmed = async (): Promise<boolean> => {
    if ((await host.disk.read<boolean>(id)) === true) return true;
    await host.peer<SweepsRpc>(id).canSweep(undefined, { timeoutMs: ASK_AGAIN_MS });
    await host.disk.write({ [id]: true });
    return true;
  };
  while (!(await isConfirmed().catch(() => false))) await host.clock.sleep(ASK_AGAIN_MS);
}
