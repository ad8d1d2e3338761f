import { labrpc } from '@lockstep/test-harness/faults';
import { drawEach, drawEventFaults } from '@lockstep/test-harness/services';
import {
  defineGeneralTest,
  defineWorldsTest,
  limitTest,
  withResetClocks,
} from '@lockstep/test-harness/suite';
import type { Draw, Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { devices } from '../shared/devices.ts';
import { EVENTS_WORLD, linksOf, playEvents, STRIKES } from './events.ts';
import type { EventsPlan } from './events.ts';
import { drawPlan, drawShortPlan, worldOf } from './plan.ts';
import type { Plan } from './plan.ts';
import * as questions from './questions.ts';
import { playRounds } from './rounds.ts';

function worldsTest(
  id: string,
  plan: (draw: Draw) => Plan,
  isMeasured: boolean,
  points?: number,
): Test<Cluster> {
  return defineWorldsTest<Cluster, Plan>(
    {
      id,
      title: 'One machine under random faults',
      about:
        'The seed picks the servers, guest, clients, clocks, disks and links. In each round, a server loses ' +
        'some of its connections in the middle of its work, and may then fail. Sometimes the server that ' +
        'takes over fails too. To the clients and the disk, the service must look like a single machine ' +
        '(§2.2). The service must keep running as long as any server has a copy.',
      points,
      servers: 4,
      network: () => labrpc(),
      devices,
      settings: { guest: 'kv' },
      plan,
      world: worldOf,
      run: (cluster, drawn) => playRounds(cluster, drawn, isMeasured),
    },
    1,
  );
}

/** The seeds pick the cluster as well as the faults. */
export const worlds = worldsTest('primary-backup/D/worlds', (draw) => drawPlan(draw, 2), true, 3);

/** Like {@link worlds}, but shorter. */
export const clockWorlds = withResetClocks(
  worldsTest('primary-backup/D/clock-worlds', drawShortPlan, false, 1),
);

/** Injects faults at single events, and keeps runs short. See `Lab.searched`. */
const events = defineGeneralTest<Cluster, EventsPlan>({
  id: 'primary-backup/search/events',
  title: 'Faults at single events',
  about:
    'While clients send requests, individual messages are delayed, lost or duplicated. Servers crash, ' +
    'pause or are disconnected right after an event. To clients, the service must still look like a ' +
    'single machine (§2.2). It must also get a new backup soon.',
  servers: 3,
  network: () => labrpc(),
  devices,
  settings: { guest: 'kv' },
  plan: (draw) => ({
    world: drawEach(draw, EVENTS_WORLD),
    strikes: drawEventFaults(draw, draw.pick(STRIKES)),
  }),
  world({ world }) {
    const { servers, guest, maxLag, clockOffMs } = world;
    const clocksOffMs = { n1: clockOffMs, n2: -clockOffMs, n3: clockOffMs };
    return { servers, network: () => linksOf(world), settings: { guest, maxLag, clocksOffMs } };
  },
  run: playEvents,
});

/** See `Lab.searched`. */
export const searchedWorlds = [
  worldsTest('primary-backup/search/worlds', (draw) => drawPlan(draw, 1), false),
  events,
];

/** The tests for the steps that ask a question. */
export const questionWorlds = {
  replay: limitTest(worlds, questions.replay),
  output: limitTest(worlds, questions.output),
  lag: limitTest(worlds, questions.lag),
  takeover: limitTest(worlds, questions.takeover),
  survivor: limitTest(worlds, questions.survivor),
};
