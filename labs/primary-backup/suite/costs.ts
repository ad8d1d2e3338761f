import type { NodeId } from '@lockstep/api';
import { compose, duplication, labrpc, limitedBandwidth, uniformDelay } from '@lockstep/test-harness/faults';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { describeGuestTraffic } from '../src/guest-traffic.ts';
import { FAILOVER_MS, REDUNDANT_MS } from '../src/numbers.ts';
import { broken } from '../src/words.ts';
import { untilAnswered } from './asking.ts';
import type { Clients, GuestName } from './asking.ts';
import { greetBusyGuest, SLOW_MS } from './part-b-disk.ts';
import { CONFIRMED_MS, copiedTo, failOver } from './redundancy.ts';

/* Checks of the handout's limits that work in any world. */

/**
 * The bandwidth of a link during a machine copy, and the longest time that a client may have to wait during the copy.
 */
const COPY_BYTES_PER_MS = 250;
const MAX_GAP_MS = 250;

/** The number of measured requests, and the one-way latency between the servers in ms. */
const REQUESTS = 20;
const WIRE_MS = 1;

/** The bytes per second allowed for heartbeats between the live server and each other server. */
const HEARTBEAT_BYTES = 20_000;

/** The idle period in seconds. It is longer than a server may take to suspect a failure. */
const IDLE_S = 2.5;

/** The deadline for a pass of the disk guest in ms: with a failover, and on a slow disk. */
const PASS_MS = 4_000;
const SLOW_PASS_MS = 10_000;

/** The duration of a request on a fast disk, in ms. */
const QUICK_MS = [0.2, 2] as const;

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

/** Crashes or disconnects a server in the middle of its copy. Old pieces may arrive after it returns. */
async function interruptCopy(cluster: Cluster, server: NodeId): Promise<void> {
  const { world } = cluster;
  const slow = limitedBandwidth(COPY_BYTES_PER_MS);
  world.network.use(compose(labrpc(), duplication(0.3, LATEST_MS), slow));
  world.restart(server);
  await world.sleep(world.draw.integer(...JOINING_MS));
  // Disconnect the server only if its copy is incomplete. Otherwise it might go live.
  const isCut = world.draw.chance(0.5) && cluster.countOf(server) <= 0;
  if (isCut) world.network.disconnect(server);
  else world.crash(server);
  await world.sleep(world.draw.integer(...ABSENT_MS));
  if (isCut) world.network.connect(server);
}

/**
 * Lets another server join, perhaps over a slow link, and checks that clients hardly notice. The guest reads its
 * clock just before the copy.
 */
async function rejoin(cluster: Cluster, clients: Clients, guest: GuestName): Promise<void> {
  const { world, live } = cluster;
  const others = world.servers.filter((server) => server !== live);
  const isSlow = world.draw.chance(0.5);
  if (isSlow) await interruptCopy(cluster, others[0] ?? live);
  world.network.use(isSlow ? compose(labrpc(), limitedBandwidth(COPY_BYTES_PER_MS)) : labrpc());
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
    longest = Math.max(longest, world.now - asked);
    await world.sleep(50);
  }
  await Promise.all(joining);
  if (guest === 'disk') return;
  world.bound('ms that a client waited during the copy', Math.round(longest), { atMost: MAX_GAP_MS });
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

/** Lets a healthy cluster idle for `seconds`, and checks its traffic. `onIdle` runs before that check. */
export async function checkIdleTraffic(
  cluster: Cluster,
  seconds: number,
  onIdle?: (cluster: Cluster) => void,
): Promise<void> {
  const { world } = cluster;
  const before = { messages: world.counters().messages, bytes: cluster.channelBytes };
  await world.sleep(1_000 * seconds);
  onIdle?.(cluster);
  const messages = (world.counters().messages - before.messages) / seconds;
  world.bound('messages of an idle second', messages, { atMost: 100 * world.servers.length, of: 'messages' });
  const bytes = (cluster.channelBytes - before.bytes) / seconds;
  world.bound('bytes of an idle second', bytes, {
    atMost: HEARTBEAT_BYTES * (world.servers.length - 1),
    of: 'bytes',
  });
}

/** Checks that an answer waits for only one round trip, and that the channel carries little more than the log. */
async function checkAnswers(cluster: Cluster, request: () => Promise<void>): Promise<void> {
  const { ms, ratio, traffic } = await measureRequests(cluster, REQUESTS, request);
  checkAnswerTime(cluster, ms);
  checkLogBytes(cluster, ratio, traffic);
}

/** Checks the average time of a request that the guest answers at once. */
export function checkAnswerTime({ world }: Cluster, ms: number): void {
  world.bound('ms to answer a client', ms, { atMost: 8 });
}

/** Checks the bytes on the channel, as a multiple of the log's minimum size. */
export function checkLogBytes({ world }: Cluster, ratio: number, why: Sentence): void {
  world.bound('bytes on the channel for one of the log', Math.round(100 * ratio) / 100, {
    atMost: 8,
    of: 'bytes',
    why,
  });
}

/** Makes `count` requests with the servers 1 ms apart. Returns their average time and the channel's overhead. */
export async function measureRequests(
  cluster: Cluster,
  count: number,
  request: () => Promise<void>,
): Promise<{ readonly ms: number; readonly ratio: number; readonly traffic: Sentence }> {
  const { world } = cluster;
  world.network.use(compose(labrpc(), uniformDelay(WIRE_MS, WIRE_MS)));
  const logged = (): number => {
    const { events, eventBytes } = cluster.recordedBy(cluster.live);
    return eventBytes + 16 * events;
  };
  const before = { atMs: world.now, bytes: cluster.channelBytes, logged: logged() };
  const recorded = cluster.recordedBy(cluster.live);
  for (let i = 0; i < count; i++) await request();
  const tookMs = world.now - before.atMs;
  const heartbeats = (tookMs / 1_000) * HEARTBEAT_BYTES * (world.servers.length - 1);
  const ratio = (cluster.channelBytes - before.bytes - heartbeats) / (logged() - before.logged);
  return {
    ms: tookMs / count,
    ratio,
    traffic: describeGuestTraffic(recorded, cluster.recordedBy(cluster.live)),
  };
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
function checkCaughtUp(cluster: Cluster): void {
  const { world, live } = cluster;
  const primary = cluster.countOf(live);
  const others = world.servers.filter((server) => server !== live).map((server) => cluster.countOf(server));
  if (others.includes(primary)) return;
  const backup = Math.max(...others);
  const nearest = world.servers.find((server) => cluster.countOf(server) === backup) ?? live;
  const { why, ...facts } = cluster.causes.whyBehind(nearest);
  world.fail(broken('replay/behind', { primary, backup, why }, { kind: 'liveness', ...facts }));
}

/** The lifetime of a key in ms. It is longer than a failover, during which the guest's time may advance. */
export const TTL_MS = FAILOVER_MS + 1_000;

/** The key must have expired by this time, whatever the clock skew. */
export const GONE_MS = 9_000;

/** Waits for a key to expire. The key was written with a lifetime of {@link TTL_MS}, before a failover. */
export async function untilExpired({ world, kv }: Cluster, key: string): Promise<void> {
  const deadline = world.now + GONE_MS;
  while (await kv.holds(1, key)) {
    if (world.now > deadline)
      world.fail(broken('timers/key', { ttl: TTL_MS, waited: GONE_MS }, { kind: 'liveness' }));
    await world.sleep(100);
  }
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
  const patience = [kv.patienceMs, disk.patienceMs] as const;
  [kv.patienceMs, disk.patienceMs] = [FAILOVER_MS, PASS_MS];
  storage.times = QUICK_MS;
  storage.failsEvery = undefined;
  world.network.use(labrpc());
  const working = world.spawn(() => ask(cluster, clients, guest));
  if (guest === 'disk') await untilAtDisk(cluster, world.draw.pick(['read', 'write']));
  else await world.sleep(world.draw.integer(0, 3_000) / 1_000);
  await failOver(cluster);
  await working;
  [kv.patienceMs, disk.patienceMs] = patience;
}
