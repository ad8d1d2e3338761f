import { CLOCK_SKEW_MS } from '@lockstep/api';
import { MAX_PACKET_BYTES } from '@lockstep/guest-machine';
import { labrpc } from '@lockstep/test-harness/faults';
import { drawEach, drawLogarithmic, drawScales, noteScales } from '@lockstep/test-harness/services';
import type { Dimension, Drawn } from '@lockstep/test-harness/services';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Draw, DrawnWorld, Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { MAX_LAG_INSTRUCTIONS, MAX_WAITING_PACKETS } from '../../src/numbers.ts';
import { firstBackup } from '../../src/settings.ts';
import { checkIdleTraffic } from '../costs.ts';
import { devices } from '../devices.ts';
import { failOver, ServiceLost, untilRedundant } from './backups.ts';
import {
  checkCopyBytes,
  drawBusyJoin,
  drawChurns,
  drawJoin,
  runBusyJoin,
  runChurn,
  runJoin,
} from './copies.ts';
import type { BusyJoin, Churn, Join } from './copies.ts';
import { drawLag, runLag } from './lag.ts';
import type { Lag } from './lag.ts';
import { checkPrices, drawBacklog, drawLoads, drawSlowLoad, runBacklog, runLoad } from './loads.ts';
import type { Backlog, Load } from './loads.ts';
import { drawTakeover, drawWait, runTakeover, runWait } from './outages.ts';
import type { Takeover, Wait } from './outages.ts';
import type { Guest } from './requests.ts';
import { Service } from './service.ts';
import type { Setup } from './service.ts';

const MAX_SERVERS = 12;

const SERVERS = { least: 2, usual: 3, most: MAX_SERVERS } as const;
const MAX_LAG = { least: 1_000, usual: MAX_LAG_INSTRUCTIONS, most: 4_000_000_000 } as const;
const MAX_WAITING = { least: 1, usual: MAX_WAITING_PACKETS, most: 1_000 } as const;

const CLUSTER = {
  backup: ['second', 'second', 'last', 'last', 'none'],
  /** The offset of the first server's wall clock. The sign alternates from server to server. */
  clockOffMs: [0, CLOCK_SKEW_MS, -CLOCK_SKEW_MS],
} as const;

/** One stage of a run. Each starts with a healthy cluster. */
type Episode =
  | ({ readonly is: 'load' } & Load)
  | ({ readonly is: 'backlog' } & Backlog)
  | ({ readonly is: 'lag' } & Lag)
  | ({ readonly is: 'takeover' } & Takeover)
  | ({ readonly is: 'wait' } & Wait)
  | ({ readonly is: 'join' } & Join)
  | ({ readonly is: 'busy join' } & BusyJoin)
  | ({ readonly is: 'churn' } & Churn);

interface Plan extends Setup, Drawn<typeof CLUSTER> {
  readonly servers: number;
  /** The size of the requests whose cost is measured. */
  readonly bytes: number;
  readonly episodes: readonly Episode[];
}

/**
 * Draws the value of an option, with a bias toward `common`. We don't use `drawScales`, because it favours large
 * values and both ends of the range matter here.
 */
function drawOption(draw: Draw, { least, usual, most }: Dimension, common = usual): number {
  const [small, large] = [drawLogarithmic(draw, least, usual), drawLogarithmic(draw, usual, most)];
  const drawn = draw.pick([least, small, small, common, common, large, most]);
  return draw.aimed?.(least, most) ?? drawn;
}

function drawPlan(draw: Draw, guest: Guest, servers: Dimension, episodes: readonly Episode[]): Plan {
  return {
    guest,
    servers: drawOption(draw, servers),
    // Round to a multiple of 200, so that code that divides the limit still gets a whole number of instructions.
    maxLag: 200 * Math.ceil(drawOption(draw, MAX_LAG) / 200),
    // All other tests use the usual value.
    maxWaiting: drawOption(draw, MAX_WAITING, MAX_WAITING.most),
    ...drawScales(draw, { bytes: { least: 1, usual: 40, most: MAX_PACKET_BYTES } }, 1),
    ...drawEach(draw, CLUSTER),
    episodes,
  };
}

function worldOf({ guest, servers, maxLag, maxWaiting, clockOffMs, ...plan }: Plan): DrawnWorld {
  const offsets = Array.from({ length: servers }, (_, i): [string, number] => [
    `n${i + 1}`,
    i % 2 === 0 ? clockOffMs : 0 - clockOffMs,
  ]);
  const backup = { second: 'n2', last: `n${servers}`, none: 'none' }[plan.backup];
  return {
    servers,
    settings: { guest, maxLag, maxWaiting, backup, clocksOffMs: Object.fromEntries(offsets) },
  };
}

/** Part C has no new backups, so a run has room for only one failure. */
function drawFailoverPlan(draw: Draw): Plan {
  const guest = draw.pick(['kv', 'echo', 'echo', 'echo', 'gauge', 'gauge', 'corners', 'corners'] as const);
  const loads = drawLoads(draw, guest).map(
    (load, i) => ({ is: 'load', ...load, crashes: i > 0 && load.crashes }) as const,
  );
  const last = draw.pick<Episode>([
    { is: 'backlog', ...drawBacklog(draw, ['backup']) },
    { is: 'takeover', ...drawTakeover(draw, true) },
  ]);
  const plan = drawPlan(draw, guest, { least: 1, usual: 2, most: 4 }, [
    { is: 'load', ...drawSlowLoad(draw) },
    ...loads,
    last,
  ]);
  // Use the usual lag limit, so that the backup doesn't slow this guest down. The script needs to know when it halts.
  return guest === 'corners' ? { ...plan, maxLag: MAX_LAG.usual } : plan;
}

/** Draws each kind of episode that suits the guest, in random order. A short plan keeps only one. */
function drawRedundancyPlan(draw: Draw, guest: Guest, isShort: boolean): Plan {
  const all: Episode[] = [
    ...drawLoads(draw, guest).map((load) => ({ is: 'load', ...load }) as const),
    { is: 'takeover', ...drawTakeover(draw, guest === 'disk' || draw.chance(0.5)) },
    { is: 'join', ...drawJoin(draw) },
    { is: 'load', ...drawSlowLoad(draw) },
  ];
  // The disk guest sends too few packets for a backlog, but its small machine is quick to copy.
  const churns = guest === 'disk' ? drawChurnEpisodes(draw) : [];
  if (guest !== 'disk') {
    all.push({ is: 'backlog', ...drawBacklog(draw, ['live', 'spare', 'spare', 'spare']) });
    all.push({ is: 'wait', ...drawWait(draw) });
    all.push({ is: 'lag', ...drawLag(draw, ['live', 'live', 'live', 'backup', 'none']) });
  }
  if (guest === 'gauge') all.push({ is: 'busy join', ...drawBusyJoin(draw) });
  // Put the repeated copies first, while they are cheap. The judges copy a machine's whole history with each
  // snapshot.
  const episodes = isShort ? [draw.pick([...churns, ...all])] : [...churns, ...draw.sample(all, all.length)];
  return drawPlan(draw, guest, SERVERS, episodes);
}

function drawChurnEpisodes(draw: Draw): Episode[] {
  return drawChurns(draw).map((churn) => ({ is: 'churn', ...churn }));
}

/** Draws a run for the gauge guest. It is the only guest that can compute for a long time without input or output. */
function drawBusyPlan(draw: Draw): Plan {
  const episodes: Episode[] = [
    ...drawChurnEpisodes(draw),
    { is: 'busy join', ...drawBusyJoin(draw) },
    { is: 'lag', ...drawLag(draw, ['backup', 'backup', 'backup', 'none']) },
  ];
  const plan = drawPlan(draw, 'gauge', SERVERS, episodes);
  // Reaching a larger limit would take too long.
  return { ...plan, maxLag: Math.min(plan.maxLag, MAX_LAG.usual) };
}

function runEpisode(service: Service, episode: Episode): Promise<void> {
  const { world } = service.cluster;
  const { maxLag: maxLagInstructions, maxWaiting: maxWaitingPackets } = service.setup;
  noteScales(world, { servers: world.servers.length, maxLagInstructions, maxWaitingPackets, ...episode });
  switch (episode.is) {
    case 'load':
      return runLoad(service, episode);
    case 'backlog':
      return runBacklog(service, episode);
    case 'lag':
      return runLag(service, episode);
    case 'takeover':
      return service.backups.length > 0 ? runTakeover(service, episode) : service.serves();
    case 'wait':
      return runWait(service, episode);
    case 'join':
      return runJoin(service, episode);
    case 'busy join':
      return runBusyJoin(service, episode);
    case 'churn':
      return runChurn(service, episode);
  }
}

/**
 * Ends all faults, waits for a backup, and restarts the servers that are down. The restarts usually come last, so
 * that the new backup is a server with old state, such as a former primary or a long-idle spare.
 */
async function repair(service: Service): Promise<void> {
  const { cluster } = service;
  const { world } = cluster;
  service.speedUp();
  const restartAll = (): void => {
    for (const server of world.servers) world.restart(server);
  };
  const isLate = world.draw.chance(0.8) && service.others.some((server) => world.isUp(server));
  await world.uncut(async () => {
    cluster.heal();
    for (const server of world.servers) world.resume(server);
    if (!isLate) restartAll();
  });
  await untilRedundant(service);
  await world.uncut(async () => restartAll());
  service.slackMs = 0;
  await checkRest(service);
}

/** Checks that an idle pair is stable, and that earlier episodes have left no traffic behind. */
async function checkRest(service: Service): Promise<void> {
  if (!(await service.quiet()) || service.backups.length === 0) return;
  const { epoch } = service.cluster.storage;
  await checkIdleTraffic(service.cluster, 1);
  service.cluster.checkNobodyWentLive(epoch);
}

/** Runs the episodes of part D. */
async function playWithSpares(service: Service, { episodes, bytes }: Plan): Promise<void> {
  for (const episode of episodes) {
    await repair(service);
    service.cluster.network.observe({ kind: 'takeover-delayed', ms: 0 });
    await runEpisode(service, episode);
  }
  await repair(service);
  await checkPrices(service, bytes);
  await checkCopyBytes(service);
  await failOver(service);
}

/** Runs the episodes of part C. */
async function playWithoutSpares(service: Service, { guest, episodes, bytes }: Plan): Promise<void> {
  if (guest === 'corners') return playHalt(service);
  for (const episode of episodes) {
    if (episode.is !== 'load') await checkRest(service);
    if (episode.is !== 'load' && service.backups.length > 0) await checkPrices(service, bytes);
    service.slackMs = 0;
    await runEpisode(service, episode);
  }
}

/** The guest `corners` halts about 10,000 instructions after this count. */
const NEARLY_HALTED = 276_000;

/** Keeps sending packets while the guest halts, and after its backup has taken over. */
async function playHalt(service: Service): Promise<void> {
  const { cluster } = service;
  // Slow the machine down, so that a packet arrives even in the short time just before it halts.
  const greet = async (): Promise<void> => {
    for (let i = 0; i < 200; i++) {
      service.send({ kind: 'junk', bytes: 4, work: 0 });
      await cluster.world.sleep(0.1);
    }
  };
  service.slow([cluster.live], 20);
  const latest = cluster.world.now + 1_000;
  while (cluster.countOf(cluster.live) < NEARLY_HALTED && cluster.world.now < latest)
    await cluster.world.sleep(2);
  await greet();
  await service.drain();
  await greet();
  if (service.backups.length === 0) return;
  await cluster.world.sleep(1_000);
  service.cluster.checkNobodyWentLive(1);
  cluster.world.crash(cluster.live);
  await service.successor(1);
  await greet();
}

/** The settings that differ between these tests. */
interface Variety extends Pick<Test<Cluster>, 'id' | 'title' | 'about' | 'points' | 'servers'> {
  plan(draw: Draw): Plan;
  play(service: Service, plan: Plan): Promise<void>;
}

function scaleTest({ play, ...test }: Variety): Test<Cluster> {
  return defineTest<Cluster, Plan>({
    ...test,
    general: true,
    network: () => labrpc(),
    devices,
    settings: { guest: 'kv' },
    timeLimitMs: 3_600_000,
    budget: { bytes: 4_000_000_000, timers: 50_000 },
    world: worldOf,
    async run(cluster, plan) {
      const service = new Service(cluster, plan);
      cluster.storage.tellsWrites = true;
      // A pass of the disk guest writes and then reads. Slow writes are enough to test long waits, so cap the read
      // time.
      cluster.storage.longestReadMs = 12_000;
      cluster.kv.takesTime = true;
      cluster.kv.patienceMs = 60_000;
      try {
        if (plan.guest !== 'corners') await service.serves();
        if (firstBackup(cluster.world) !== undefined) service.cluster.checkNobodyWentLive(1);
        await play(service, plan);
        await cluster.settle();
      } catch (error) {
        if (!(error instanceof ServiceLost)) throw error;
        cluster.network.observe({ kind: 'gave-up', text: 'no server is left that has the machine' });
      }
    },
  });
}

/** The test in part C that draws sizes, counts and durations. */
export const failoverAtScale = scaleTest({
  id: 'primary-backup/C/scale-worlds',
  title: 'A failover at any scale',
  about:
    'The seed picks the guest, the options and the number of servers. Clients send many requests or ' +
    'large ones, while the channel, the machines or the switch are slow. Then one server fails, and the ' +
    'other may be cut off from its devices for minutes. Every packet that the guest produces must be ' +
    'sent (§2.2, §2.3).',
  points: 3,
  servers: 4,
  plan: drawFailoverPlan,
  play: playWithoutSpares,
});

const withSpares = { servers: MAX_SERVERS, play: playWithSpares } as const;

/** The tests in part D that draw sizes, counts and durations. */
export const redundancyAtScale = [
  scaleTest({
    ...withSpares,
    id: 'primary-backup/D/scale-worlds',
    title: 'Redundancy at any scale',
    about:
      'The seed picks the options and up to twelve servers. The key/value guest runs under heavy loads, on ' +
      'slow hardware and through outages of several minutes. After each of these periods, the service must ' +
      'answer its clients and get a new backup (§3.1). Costs must stay within the limits in the handout.',
    points: 3,
    plan: (draw) => drawRedundancyPlan(draw, 'kv', false),
  }),
  scaleTest({
    ...withSpares,
    id: 'primary-backup/D/disk-worlds',
    title: 'The disk at any scale',
    about:
      'Like primary-backup/D/scale-worlds, but with the disk guest and up to 136 failovers in a row. A ' +
      'disk request can take more than a minute, and the storage can be unreachable for several minutes. ' +
      'Every request must complete in the end (§3.4). Some seeds use a different guest, which never stops ' +
      'computing while its machine is copied. The primary must not get too far ahead of its new backup ' +
      '(§2.2).',
    points: 1,
    plan: (draw) => (draw.chance(0.4) ? drawBusyPlan(draw) : drawRedundancyPlan(draw, 'disk', false)),
  }),
];

/** A short version for `Lab.searched`. */
export const searchAtScale = scaleTest({
  ...withSpares,
  id: 'primary-backup/search/scale-worlds',
  title: 'One stage at any scale',
  about:
    'The seed picks the guest, the options and one challenge: a heavy load, a long outage or many new ' +
    'backups in a row. Afterward, the service must answer its clients and get a new backup (§3.1).',
  points: 0,
  plan: (draw) => drawRedundancyPlan(draw, draw.pick(['kv', 'kv', 'disk', 'echo', 'gauge'] as const), true),
});
