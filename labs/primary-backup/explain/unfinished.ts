import { formatMs } from '@lockstep/test-harness/suite';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { Cause } from './causes.ts';
import type { Cluster } from '../src/cluster.ts';
import type { MachineBoundary } from '../src/machine.ts';
import { FAILOVER_MS } from '../src/numbers.ts';
import { say } from '../src/words.ts';

/** Returns what the live server has left to do, if anything. That server must be up. */
export function unfinishedWork(cluster: Cluster): Sentence | undefined {
  const { live, storage, world } = cluster;
  const driver = world.driver(live);
  const work = driver === undefined ? undefined : workOf(cluster, driver.machine);
  const { epoch } = storage;
  if (work === undefined || driver?.primaryIn === epoch) return work;
  return say('won, not live', { live, epoch, claim: storage.describeClaim(live, epoch) });
}

function workOf(cluster: Cluster, machine: MachineBoundary): Sentence | undefined {
  const { live, network } = cluster;
  if (network.address !== live) return say('no address', { live, fate: network.describeAnnouncement(live) });
  if (machine.outputs > network.sent) {
    const count = machine.outputs - network.sent;
    return say('packets unsent', { live, count, fate: network.describeUnsent(live) });
  }
  if (machine.hasHalted) return undefined;
  if (machine.pendingRequests > 0) return say('disk pending', { live, fates: cluster.diskFates(live) });
  if (!machine.isIdle) return say('guest stopped', { live });
  const count = network.queuedFor(live);
  return count > 0 ? say('packets untaken', { live, count }) : undefined;
}

/** Explains why a client that started to wait at `sinceMs` has no answer. */
export function whyNoAnswer(cluster: Cluster, sinceMs: number): Cause {
  const { live, storage, world } = cluster;
  const others = world.servers.filter((server) => server !== live);
  const backups = others.filter((server) => world.driver(server)?.role === 'backup');
  const epoch = storage.epoch + 1;
  const claims = (servers: readonly string[]): Sentence =>
    say('no successor yet', { epoch, fates: servers.map((server) => storage.describeClaim(server, epoch)) });
  const candidates = (): Sentence => claims(others.filter((server) => world.isUp(server)));
  if (!storage.isHeld) return { why: say('primary down', { live, claims: candidates() }) };
  const activeMs = world.driver(live)?.activeMs ?? 0;
  if (backups.length > 0 && world.now - activeMs > FAILOVER_MS / 2)
    return { why: say('primary silent', { live, at: formatMs(activeMs), claims: candidates() }) };
  const work = unfinishedWork(cluster);
  if (work === undefined) return { why: say('no request', { live }), lead: { kind: 'stall', sinceMs } };
  const { network } = cluster;
  if (network.address !== live || cluster.outputsOf(live) <= network.sent || network.hasTriedUnsent(live))
    return { why: work };
  // The primary is holding packets back, probably for its backup, so say what has become of that server.
  const lost = others.filter((server) => !world.isUp(server) || !world.network.isConnected(server));
  const isAlone =
    !world.network.isConnected(live) || (lost.length > 0 && backups.every((b) => lost.includes(b)));
  if (isAlone) return { why: say('alone', { work, live, claims: claims([live, ...backups]) }) };
  const behind = backups.find((server) => cluster.countOf(server) < cluster.countOf(live));
  if (behind === undefined) return { why: work };
  const { why, ...facts } = cluster.causes.whyBehind(behind);
  return { why: say('work and cause', { work, why }), ...facts };
}

/** Describes the servers that could have become the backup since `sinceMs`. */
export function describeSpares({ live, world }: Cluster, sinceMs: number): Sentence[] {
  const up = world.servers.flatMap((server) => {
    const driver = server === live ? undefined : world.driver(server);
    return driver === undefined ? [] : [{ server, driver }];
  });
  const copied = up.find(({ driver }) => driver.machine.restored.atMs >= sinceMs);
  if (copied !== undefined) return describeRestores(copied.server, copied.driver.machine.restored);
  const [longest] = up.toSorted((a, b) => a.driver.bootedMs - b.driver.bootedMs);
  if (longest === undefined) return [];
  const { server, driver } = longest;
  const servers = up.map((one) => one.server);
  const role = driver.role === 'primary' || driver.role === 'backup' ? driver.role : 'spare';
  return [
    say('nothing restored', { servers }),
    say('waiting since', { server, role: say(role, {}), at: formatMs(driver.bootedMs) }),
  ];
}

/** Describes a server that has restored a snapshot, but hasn't become the backup. */
export function describeRestores(
  server: string,
  { times, repeats, atMs }: Pick<MachineBoundary['restored'], 'times' | 'repeats' | 'atMs'>,
): Sentence[] {
  const restores = say('copied in vain', { server, times, at: formatMs(atMs) });
  return repeats === 0 ? [restores] : [restores, say('restored again', { repeats })];
}
