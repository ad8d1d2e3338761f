import type { NodeId } from '@lockstep/api';
import { compose, duplication, labrpc, limitedBandwidth } from '@lockstep/test-harness/faults';
import type { Cluster } from '../../src/cluster.ts';
import { QUICK_DISK_MS } from '../../src/storage.ts';
import { broken } from '../../src/words.ts';
import { greetBusyGuest, SLOW_MS } from '../shared/busy-disk.ts';
import { checkAnswerTime, checkIdleTraffic, checkLogBytes, measureRequests } from '../shared/costs.ts';
import {
  CONFIRMED_MS,
  FAILOVER_MS,
  MAX_GAP_MS,
  PASS_MS,
  REDUNDANT_MS,
  SLOW_PASS_MS,
} from '../shared/limits.ts';
import { LINK_BYTES_PER_MS } from '../shared/networks.ts';
import { copiedTo, failOver } from '../shared/redundancy.ts';
import { TTL_MS, untilExpired } from '../shared/timers.ts';
import { untilAnswered } from './clients.ts';
import type { Clients, GuestName } from './clients.ts';

/* Checks of the handout's limits that work in any world. */

/** The number of measured requests. */
const REQUESTS = 20;

/** The idle period in seconds. It is longer than a server may take to suspect a failure. */
const IDLE_S = 2.5;

/** Makes a small request that the guest answers immediately. */
async function ask(cluster: Cluster, clients: Clients, guest: GuestName): Promise<void> {
  if (guest === 'kv') await cluster.kv.get(1, 'x');
  else if (guest === 'gauge') await untilAnswered(cluster, clients.nextNumber(), 100);
  else await cluster.disk.pass(1, clients.nextNumber());
}

/**
 * Crashes all servers except the live one, lets a new backup join, and then fails over to it. The backup must have
 * all of the guest's state, from before and after the copy.
 */
export async function succeed(
  cluster: Cluster,
  clients: Clients,
  guest: GuestName,
  heal: () => void,
): Promise<void> {
  const { kv, world } = cluster;
  const isArmedEarly = world.draw.chance(0.5);
  const arm = async (): Promise<void> => {
    const ttlMs = isArmedEarly ? REDUNDANT_MS + TTL_MS : TTL_MS;
    if (guest === 'kv') await kv.request(1, { operation: 'put', key: 'soon gone', value: 'x', ttlMs });
  };
  await leaveAlone(cluster, clients);
  if (isArmedEarly) await arm();
  await rejoin(cluster, clients, guest);
  if (!isArmedEarly) await arm();
  await failOverAtWork(cluster, clients, guest);
  heal();
  if (guest !== 'kv') return;
  kv.remind(1);
  await untilExpired(cluster, 'soon gone');
}

/** Crashes all other servers, and checks that clients still get answers. */
async function leaveAlone({ world, live }: Cluster, clients: Clients): Promise<void> {
  for (const server of world.servers) if (server !== live) world.crash(server);
  clients.begin();
  await clients.end();
}

/** How long a joining server runs before a fault interrupts its copy, and how long the fault lasts, in ms. */
const JOINING_MS = [30, 400] as const;
const ABSENT_MS = [1, 900] as const;
const LATEST_MS = 1_500;

/**
 * Crashes or disconnects a server during or just after its copy. Old pieces may arrive after it returns.
 *
 * @returns whether the copy was complete.
 */
async function interruptCopy(cluster: Cluster, server: NodeId): Promise<boolean> {
  const { world } = cluster;
  const slow = limitedBandwidth(LINK_BYTES_PER_MS);
  world.network.use(compose(labrpc(), duplication(0.3, LATEST_MS), slow));
  world.restart(server);
  await world.sleep(world.draw.integer(...JOINING_MS));
  const isComplete = cluster.countOf(server) > 0;
  // Disconnect the server only if its copy is incomplete. Otherwise it might go live.
  const isCut = world.draw.chance(0.5) && !isComplete;
  if (isCut) world.network.disconnect(server);
  else world.crash(server);
  await world.sleep(world.draw.integer(...ABSENT_MS));
  if (isCut) world.network.connect(server);
  return isComplete;
}

/**
 * Lets another server join, perhaps over a slow link, and checks that clients hardly notice. The guest reads its
 * clock just before the copy.
 */
async function rejoin(cluster: Cluster, clients: Clients, guest: GuestName): Promise<void> {
  const { world, live } = cluster;
  const others = world.servers.filter((server) => server !== live);
  const isSlow = world.draw.chance(0.5);
  // If a backup has crashed, the Output Rule holds the first answer until the primary notices that.
  let mayAwaitBackup = isSlow && (await interruptCopy(cluster, others[0] ?? live));
  world.network.use(isSlow ? compose(labrpc(), limitedBandwidth(LINK_BYTES_PER_MS)) : labrpc());
  if (guest === 'kv') cluster.kv.remind(1);
  let isBackup = false;
  const joining = others.slice(0, 1).map((server) =>
    world.spawn(async () => {
      world.restart(server);
      await copiedTo(cluster, server);
      await world.sleep(CONFIRMED_MS);
      isBackup = true;
    }),
  );
  let longest = 0;
  while (!isBackup) {
    const asked = world.now;
    await ask(cluster, clients, guest);
    if (!mayAwaitBackup) longest = Math.max(longest, world.now - asked);
    mayAwaitBackup = false;
    await world.sleep(50);
  }
  await Promise.all(joining);
  if (guest === 'disk') return;
  world.bound('ms of client delay during the copy', Math.round(longest), { atMost: MAX_GAP_MS });
}

/** Checks a healthy cluster: no failover, few messages, and quick answers. */
export async function checkCosts(cluster: Cluster, clients: Clients, guest: GuestName): Promise<void> {
  const { world, storage } = cluster;
  const { epoch } = storage;
  world.network.use(labrpc());
  await checkIdleTraffic(cluster, IDLE_S, checkCaughtUp);
  if (guest === 'disk') await checkBusyDisk(cluster, clients);
  else await checkAnswers(cluster, () => ask(cluster, clients, guest));
  cluster.checkNobodyWentLive(epoch, 'went live');
}

/** Checks that an answer waits for only one round trip, and that the channel carries little more than the log. */
async function checkAnswers(cluster: Cluster, request: () => Promise<void>): Promise<void> {
  const { ms, ratio, traffic } = await measureRequests(cluster, REQUESTS, request);
  checkAnswerTime(cluster, ms);
  checkLogBytes(cluster, ratio, traffic);
}

/** Checks that the guest keeps running and receiving packets while its disk is busy. */
async function checkBusyDisk(cluster: Cluster, clients: Clients): Promise<void> {
  const { world, storage, disk } = cluster;
  const { times } = storage;
  const { patienceMs } = disk;
  storage.times = SLOW_MS;
  disk.patienceMs = SLOW_PASS_MS;
  const working = world.spawn(() => disk.pass(1, clients.nextNumber()));
  await greetBusyGuest(cluster);
  await working;
  storage.times = times;
  disk.patienceMs = patienceMs;
}

/** Checks that some server has caught up with the idle live server. That server is the backup. */
export function checkCaughtUp(cluster: Cluster): void {
  const { world, live } = cluster;
  const primary = cluster.countOf(live);
  const others = world.servers.filter((server) => server !== live).map((server) => cluster.countOf(server));
  if (others.includes(primary)) return;
  const backup = Math.max(...others);
  world.fail(broken('replay/lags', { primary, backup }, { kind: 'liveness' }));
}

/** A pass reaches the disk within this time, in ms. */
const AT_DISK_MS = 100;

/** Waits until the live server's guest has a disk request pending. */
async function untilAtDisk({ world, live }: Cluster, operation: 'read' | 'write'): Promise<void> {
  const latest = world.now + AT_DISK_MS;
  const isThere = (): boolean => world.driver(live)?.machine.pendingOperations.includes(operation) === true;
  while (!isThere() && world.now < latest) await world.sleep(0.2);
}

/** Crashes the live server during a request, and checks that the client still gets its answer in time. */
async function failOverAtWork(cluster: Cluster, clients: Clients, guest: GuestName): Promise<void> {
  const { world, kv, disk, storage } = cluster;
  const waitLimits = [kv.patienceMs, disk.patienceMs] as const;
  [kv.patienceMs, disk.patienceMs] = [FAILOVER_MS, PASS_MS];
  storage.times = QUICK_DISK_MS;
  storage.failsEvery = undefined;
  world.network.use(labrpc());
  const working = world.spawn(() => ask(cluster, clients, guest));
  if (guest === 'disk') await untilAtDisk(cluster, world.draw.pick(['read', 'write']));
  else await world.sleep(world.draw.integer(0, 3_000) / 1_000);
  await failOver(cluster);
  await working;
  [kv.patienceMs, disk.patienceMs] = waitLimits;
}
