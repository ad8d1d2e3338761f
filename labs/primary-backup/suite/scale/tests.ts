import { labrpc } from '@lockstep/test-harness/faults';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Draw, Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { MAX_LAG_INSTRUCTIONS, MAX_WAITING_PACKETS } from '../../src/numbers.ts';
import { firstBackup } from '../../src/settings.ts';
import { devices } from '../shared/devices.ts';
import {
  drawBusyPlan,
  drawFailoverPlan,
  drawRedundancyPlan,
  drawTransitionPlan,
  MAX_SERVERS,
  worldOf,
} from './plan.ts';
import type { Plan } from './plan.ts';
import { Stage } from './stage.ts';
import { ServiceLost } from './steps/backups.ts';
import { promptFailover } from './steps/deadlines.ts';
import { playWithoutSpares, playWithSpares } from './steps/index.ts';
import { restartOthers } from './steps/transitions.ts';
import { drawCrashingCopies, drawTroubledCopies, runTroubledCopy } from './steps/troubled-copies.ts';
import type { TroubledCopy } from './steps/troubled-copies.ts';

/** The settings that differ between these tests. */
interface Variety extends Pick<Test<Cluster>, 'id' | 'title' | 'about' | 'points' | 'servers'> {
  plan(draw: Draw): Plan;
  play(stage: Stage, plan: Plan): Promise<void>;
}

function scaleTest({ play, ...test }: Variety): Test<Cluster> {
  return defineGeneralTest<Cluster, Plan>({
    ...test,
    network: () => labrpc(),
    devices,
    settings: { guest: 'kv' },
    timeLimitMs: 3_600_000,
    budget: { bytes: 4_000_000_000, timers: 50_000 },
    world: worldOf,
    async run(cluster, plan) {
      const stage = new Stage(cluster, plan);
      // A pass of the disk guest writes and then reads. Slow writes are enough to test long waits, so cap the read
      // time.
      cluster.storage.longestReadMs = 12_000;
      cluster.kv.takesTime = true;
      cluster.kv.patienceMs = 60_000;
      try {
        if (plan.guest !== 'corners') await stage.serves();
        if (firstBackup(cluster.world) !== undefined) stage.cluster.checkNobodyWentLive(1);
        await play(stage, plan);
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

/** The test in part D that draws sizes, counts and durations. */
export const redundancyAtScale = scaleTest({
  ...withSpares,
  id: 'primary-backup/D/scale-worlds',
  title: 'Redundancy at any scale',
  about:
    'The seed picks the options and up to twelve servers. The key/value guest runs under heavy loads, on ' +
    'slow hardware and through outages of several minutes. After each of these periods, the service must ' +
    'answer its clients and get a new backup (§3.1). Costs must stay within the limits in the handout.',
  points: 3,
  plan: (draw) => drawRedundancyPlan(draw, 'kv', false),
});

/** The same, for the guests that use the disk or compute. */
export const diskAtScale = scaleTest({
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
});

/** Aims faults at single messages and calls, and checks the deadlines when much work is waiting. */
export const transitions = scaleTest({
  id: 'primary-backup/D/transition-worlds',
  title: 'Faults while roles change',
  about:
    'Servers take over, continue alone and make new backups, again and again. Each time, one message is ' +
    'lost, late or duplicated, a link fails, or one call to a device fails. A server may restart right ' +
    'afterward. Only one server may be live, and every packet must be sent (§2.2, §2.3). The deadlines ' +
    'also apply after many failed attempts, and while many packets are waiting.',
  points: 2,
  servers: 3,
  plan: drawTransitionPlan,
  play: playWithSpares,
});

/** Aims lasting faults at the making of a backup. */
export const copyWorlds = defineGeneralTest<Cluster, { readonly episodes: readonly TroubledCopy[] }>({
  id: 'primary-backup/D/copy-worlds',
  title: 'Faults while a backup is made',
  about:
    'The primary makes one new backup after another. Sometimes log entries are lost while later messages ' +
    'arrive, and then the primary fails. A copy may take over only if it has everything that clients have ' +
    'seen. Sometimes one spare crashes whenever it gets a copy, so the primary must try the other (§3.1).',
  points: 0.5,
  servers: 3,
  network: () => labrpc(),
  devices,
  settings: { guest: 'echo' },
  timeLimitMs: 300_000,
  plan: (draw) => ({ episodes: drawTroubledCopies(draw) }),
  async run(cluster, { episodes }) {
    const stage = new Stage(cluster, {
      guest: 'echo',
      maxLag: MAX_LAG_INSTRUCTIONS,
      maxWaiting: MAX_WAITING_PACKETS,
    });
    await stage.serves();
    for (const copy of episodes) await runTroubledCopy(stage, copy);
    // After a reboot, every other server is a spare, even if it was left with an abandoned copy.
    stage.forgetBackup();
    await restartOthers(stage);
    await cluster.quietInStages();
    // No request has arrived since the copy, and it must still be able to take over.
    await promptFailover(stage);
    await cluster.settle();
  },
});

/** Repeats the fault that a run of {@link copyWorlds} has only once. */
export const spareWorlds: Test<Cluster> = {
  ...copyWorlds,
  id: 'primary-backup/D/spare-worlds',
  title: 'A spare fails every copy',
  about:
    'One spare crashes whenever it gets a copy, so the primary must try the other. This happens many times, ' +
    'because a primary that picks a spare by chance is often lucky (§3.1).',
  plan: (draw) => ({ episodes: drawCrashingCopies(draw) }),
};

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
