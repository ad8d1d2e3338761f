import type { Host, NodeId } from '@lockstep/api';

/** The scope of these calls and their stored data. */
const UPGRADES = 'upgrades';
const ASK_AGAIN_MS = 1_000;

interface UpgradesRpc {
  knowsSweepsAndBatches(): boolean;
}

/** Lets front ends find out that this server can apply sweeps and batches. */
export function announceUpgrade(host: Host): void {
  host.scope(UPGRADES).serve({ knowsSweepsAndBatches: () => true } satisfies UpgradesRpc);
}

/**
 * Returns a function that is true once each of `remoteServers` has confirmed that it can apply sweeps and batches.
 * Either of them in the log would stop a server that is still waiting for its upgrade.
 */
export function watchUpgrades(host: Host, remoteServers: readonly NodeId[]): () => boolean {
  const unconfirmed = new Set(remoteServers);
  for (const id of remoteServers) void confirm(host.scope(UPGRADES), id).then(() => unconfirmed.delete(id));
  return () => unconfirmed.size === 0;
}

/** The answer is stored, so that it still counts after a restart while that server is down. */
async function confirm(host: Host, id: NodeId): Promise<void> {
  const isConfirmed = async (): Promise<boolean> => {
    if ((await host.disk.read<boolean>(id)) === true) return true;
    await host.peer<UpgradesRpc>(id).knowsSweepsAndBatches(undefined, { timeoutMs: ASK_AGAIN_MS });
    await host.disk.write({ [id]: true });
    return true;
  };
  while (!(await isConfirmed().catch(() => false))) await host.clock.sleep(ASK_AGAIN_MS);
}
