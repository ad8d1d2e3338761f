import type { NodeId } from '@lockstep/api';
import type { Cluster, Start } from '../../../src/cluster.ts';
import { EVERY_TYPE, STARTS_ANOTHER } from '../../../src/payloads.ts';
import type { BootSettings, ServiceSettings } from '../../../src/service.ts';
import { notApplied, serverFailed } from '../../../src/timeouts.ts';
import { say } from '../../../src/words.ts';
import { AGREE_MS } from '../../shared/limits.ts';
import { PLAIN } from '../../shared/steps.ts';
import { onServer, read, sendTraffic, TRAFFIC_PAUSE_MS } from './traffic.ts';

const SLOWEST_POLL_MS = 100;

/**
 * Waits for a condition while the run's traffic goes on, and polls less often the longer that takes. Returns false
 * after `withinMs`.
 */
export async function poll(
  cluster: Cluster,
  withinMs: number,
  isMet: () => boolean | Promise<boolean>,
  everyMs = SLOWEST_POLL_MS,
): Promise<boolean> {
  const end = cluster.world.now + withinMs;
  for (let pauseMs = 1; !(await isMet()); pauseMs = Math.min(2 * pauseMs, everyMs)) {
    if (cluster.world.now >= end) return false;
    if (pauseMs >= TRAFFIC_PAUSE_MS) sendTraffic(cluster);
    await cluster.sleep(pauseMs);
  }
  return true;
}

/** Polls until all of `needed` have applied `index`, and fails the run if the time runs out. */
export async function expectApplied(
  cluster: Cluster,
  needed: readonly NodeId[],
  index: number,
  withinMs: number,
  meanwhile?: () => Promise<void>,
): Promise<void> {
  const from = cluster.world.now;
  const isApplied = async (): Promise<boolean> => {
    await meanwhile?.();
    const applied = cluster.appliedBy(index);
    return needed.every((node) => applied.includes(node));
  };
  if (await poll(cluster, withinMs, isApplied)) return;
  const what = say('to catch up', { nodes: needed, index });
  cluster.world.fail(notApplied(cluster, { what, index, needed }, from));
}

/** What {@link commit} waits for. */
interface Commitment {
  /** The servers that may lead. The default is all servers. */
  readonly among?: readonly NodeId[];
  /** How many of them must apply the command. The default is all of them. */
  readonly by?: number;
  readonly withinMs?: number;
  /** The longest pause between two polls. */
  readonly everyMs?: number;
}

/**
 * Commits a command and returns it. Each leader gets the command only once, because the contract says that accepted
 * commands get applied. It sends a read first, because a new leader is especially likely to return a stale read
 * index.
 */
export async function commit(
  cluster: Cluster,
  operation: string,
  { among = cluster.servers, by = among.length, withinMs = AGREE_MS, everyMs }: Commitment = {},
): Promise<Start> {
  const { world } = cluster;
  const from = world.now;
  const starts: Start[] = [];
  const isApplied = ({ index, command }: Start): boolean =>
    among.filter((node) => world.driver(node)?.appliedAt(index) === command).length >= by;
  const offer = async (): Promise<boolean> => {
    if (starts.some(isApplied)) return true;
    for (const node of cluster.claimants()) {
      if (!among.includes(node) || starts.some(({ term }) => term >= cluster.termOf(node))) continue;
      await read(cluster, node);
      const started = await cluster.start(node, operation);
      if (started !== undefined) starts.push(started);
      // A short sleep is usually enough for the command to be applied, which avoids a long polling interval.
      await cluster.sleep(2);
    }
    return starts.some(isApplied);
  };
  await poll(cluster, withinMs, offer, everyMs);
  const applied = starts.find(isApplied);
  if (applied === undefined) {
    const what = say('to commit', { count: by, nodes: among, command: `"${operation}"` });
    const needed = by === among.length ? among : undefined;
    return world.fail(notApplied(cluster, { what, index: starts.at(-1)?.index, needed }, from));
  }
  const { omitsOnLeader = false } = world.settings as ServiceSettings;
  if (!omitsOnLeader && leads(cluster, applied)) cluster.checkOnLeaderCalled(applied.node);
  return applied;
}

/** True if the server that accepted this command is still the leader of that term, and no server is in a later term. */
export function leads(cluster: Cluster, { node, term }: Start): boolean {
  const isLeader = cluster.world.driver(node)?.status.isLeader === true;
  return isLeader && cluster.servers.every((server) => cluster.termOf(server) <= term);
}

/**
 * Commits the first commands of a run. They include empty values, every type of data, and a command that makes the
 * service submit another.
 */
export async function begin(cluster: Cluster): Promise<void> {
  const { node } = await commit(cluster, 'first');
  for (const value of PLAIN) await cluster.startPlain(node, value);
  await cluster.start(node, EVERY_TYPE);
  await commit(cluster, STARTS_ANOTHER);
}

/** Returns the size of a majority. */
export function majorityOf({ size }: Cluster): number {
  return Math.floor(size / 2) + 1;
}

/** Returns the other servers, starting `place` servers after `node`. */
export function othersThan(cluster: Cluster, node: NodeId, place = 0): NodeId[] {
  const count = cluster.size - 1;
  return Array.from({ length: count }, (_, i) => cluster.after(node, 1 + ((place + i) % count)));
}

/** Splits the servers into a bare majority that starts with `leader`, and the rest. */
export function split(
  cluster: Cluster,
  leader: NodeId,
  place: number,
): { readonly majority: NodeId[]; readonly minority: NodeId[] } {
  const servers = [leader, ...othersThan(cluster, leader, place)];
  return { majority: servers.slice(0, majorityOf(cluster)), minority: servers.slice(majorityOf(cluster)) };
}

/**
 * Crashes the leader while the services are behind. The others must elect a leader without waiting for their services,
 * which then catch up. A leader that is needed for a majority restarts at once.
 */
export async function electWhileBehind(cluster: Cluster, leader: NodeId, withinMs = AGREE_MS): Promise<void> {
  const { world, size } = cluster;
  if (size < 3) powerCycle(cluster, [leader]);
  else cluster.crash(leader);
  const from = world.now;
  if (!(await poll(cluster, withinMs, () => cluster.claimants().length > 0)))
    cluster.notLive('leader election', say('a leader despite slow services', {}), from);
  await hurry(cluster);
}

/** Lets all stalled or slow services run at full speed again. */
export async function hurry(cluster: Cluster): Promise<void> {
  for (const node of cluster.connected)
    await onServer(cluster, node, 'hurry', ({ service }) => service.hurry());
}

/** Returns the settings for the servers that boot from now on. */
export function atBoot({ world }: Cluster): BootSettings {
  const settings = (world.settings as ServiceSettings).atBoot;
  if (settings === undefined) throw new Error('this test has no boot settings');
  return settings;
}

/**
 * Restarts servers whose services then stall on their first message, until {@link hurry} is called. The servers must
 * finish booting anyway.
 */
export async function restartStalled(cluster: Cluster, nodes: readonly NodeId[]): Promise<void> {
  const from = cluster.world.now;
  atBoot(cluster).stalled = nodes;
  cluster.restart(...nodes);
  for (const node of nodes) {
    if (!(await poll(cluster, AGREE_MS, () => cluster.world.driver(node) !== undefined)))
      cluster.world.fail(serverFailed(cluster, 'leader election/still booting', { node }, from));
  }
  atBoot(cluster).stalled = [];
}

/**
 * Restarts all servers, and stalls all services but one from the start. The servers must still elect a leader and
 * commit a command.
 *
 * @param meanwhile runs before the servers can reach each other.
 */
export async function powerCycleStalled(
  cluster: Cluster,
  withinMs: number,
  meanwhile?: () => Promise<void>,
): Promise<void> {
  const { servers } = cluster;
  const prompt = cluster.draw.pick(servers);
  cluster.crash(...servers);
  await restartStalled(cluster, othersThan(cluster, prompt));
  cluster.restart(prompt);
  if (meanwhile !== undefined) {
    cluster.disconnect(...servers);
    await meanwhile();
    cluster.connect(...servers);
  }
  await commit(cluster, 'despite stalled services', { by: 1, withinMs });
  await hurry(cluster);
}

/** Crashes servers and restarts them at once. */
export function powerCycle(cluster: Cluster, nodes: readonly NodeId[] = cluster.servers): void {
  cluster.crash(...nodes);
  cluster.restart(...nodes);
}
