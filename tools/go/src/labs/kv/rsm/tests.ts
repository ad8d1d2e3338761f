/* The counterparts of MIT's tests of `rsm`, with MIT's numbers. The lab has no such part in TypeScript. */
import type { PartInfo } from '@lockstep/test-harness/runner';
import { savedBytes } from '../../../run/gob-size.ts';
import { GO } from '../../../run/words.ts';
import { MAX_RAFT_STATE } from '../limits.ts';
import type { Group } from './group.ts';
import { broken } from './words.ts';

const MANY = 100;
const PAUSE_MS = 1000;
/** The time between a burst of calls and the shutdown. */
const BURST_MS = 20;

async function partitionLeader(group: Group): Promise<void> {
  await group.count(1);
  const { world, leader: node } = group;
  const others = group.isolateLeader();
  const sinceMs = world.now;
  // An election may have deposed the server since it answered.
  const isLeader = group.run.servers.get(node)?.status.isLeader === true;
  const calls = await group.begin(node, 'Dec', MANY);
  const waiting = (): number => calls.filter((call) => !('isOK' in call)).length;
  await group.increment(1, others);
  await world.sleep(PAUSE_MS);
  if (isLeader && waiting() === 0)
    world.fail(broken('progress/gave up', { node, ms: Math.round(world.now - sinceMs) }, { kind: 'budget' }));
  world.network.connect(node);
  await world.until(() => waiting() === 0, {
    withinMs: PAUSE_MS,
    violation: () =>
      broken('progress/healed', { node, calls: waiting(), seconds: PAUSE_MS / 1000 }, { kind: 'liveness' }),
  });
  await group.converge();
}

async function replay(group: Group): Promise<void> {
  await group.count(MANY);
  await group.restart(PAUSE_MS);
  await group.count(1);
  await group.world.sleep(PAUSE_MS);
}

/** Computing takes no time here. At MIT it does, so there the last calls of a burst are still waiting at the end. */
async function shutDownDuringBurst(group: Group): Promise<void> {
  await group.begin(group.leader, 'Null', MANY / 2);
  await group.world.sleep(BURST_MS);
  await group.begin(group.leader, 'Null', MANY / 2);
  await group.restart(0);
  await group.count(1);
}

async function restoreSnapshots(group: Group): Promise<void> {
  const { world, run } = group;
  for (let i = 0; i < MANY; i++) await group.increment();
  await group.converge();
  const limit = 2 * MAX_RAFT_STATE;
  for (const node of world.servers) {
    const bytes = (): number => savedBytes(run.servers.get(node), 'state');
    // MIT's tester polls the counters at growing intervals, which leaves time for a periodic snapshot.
    await world.until(() => bytes() <= limit, {
      withinMs: 100,
      violation: () =>
        GO.broken('log size/large', { node, bytes: bytes(), limit, max: MAX_RAFT_STATE }, { kind: 'budget' }),
    });
  }
  await group.restart(0);
  await group.count(1);
}

/** A test of `rsm`. */
export interface RsmTest {
  readonly id: string;
  readonly title: string;
  readonly about: string;
  readonly maxLogBytes?: number;
  readonly script: (group: Group) => Promise<void>;
}

/** The tests, in MIT's order. */
export const RSM_TESTS: readonly RsmTest[] = [
  {
    id: 'kv/R/basic',
    title: 'Ten increments',
    about:
      'Your rsm replicates a counter. Each server must execute each Inc once, and Submit must return its result.',
    script: (group) => group.count(10),
  },
  {
    id: 'kv/R/concurrent',
    title: 'Fifty increments at once',
    about: 'Fifty goroutines submit equal requests. Each call must return its own result.',
    script: (group) => group.increment(50).then(() => group.converge()),
  },
  {
    id: 'kv/R/leader-failure',
    title: 'The leader misses an increment',
    about: 'The leader is disconnected while the others execute an Inc. It must catch up when it returns.',
    async script(group) {
      await group.count(1);
      const others = group.isolateLeader();
      await group.increment(1, others);
      await group.converge(others);
      group.world.network.heal();
      await group.converge();
    },
  },
  {
    id: 'kv/R/leader-partition',
    title: 'Submit in a minority',
    about:
      'A leader that is cut off gets a hundred calls of Submit. They must wait until the partition heals, and ' +
      'then return ErrWrongLeader within a second.',
    script: partitionLeader,
  },
  {
    id: 'kv/R/restart',
    title: 'A restart replays the log',
    about: 'All servers restart after a hundred Incs. The next Inc must return 101.',
    script: replay,
  },
  {
    id: 'kv/R/shutdown',
    title: 'A shutdown before the first election',
    about:
      'All servers shut down during their first calls of Submit, and restart. ' +
      'In 2025, Kill and those calls must return.',
    script: shutDownDuringBurst,
  },
  {
    id: 'kv/R/restart-submit',
    title: 'A shutdown while Submit waits',
    about:
      'All servers shut down while calls of Submit wait on the leader. In 2025, those calls must return after Kill. ' +
      'After the restart, a new call must not get the result of an old one.',
    script: (group) => replay(group).then(() => shutDownDuringBurst(group)),
  },
  {
    id: 'kv/R/snapshot',
    title: 'The counter restarts from a snapshot',
    about:
      "After a hundred Incs, Raft's state may be at most twice maxraftstate. Then all servers restart, and count on.",
    maxLogBytes: MAX_RAFT_STATE,
    script: restoreSnapshots,
  },
];

/** The part without its scripts. It has points only if a teacher grades it. */
export const RSM_PART: PartInfo = {
  id: 'R',
  title: 'rsm without a store',
  tests: RSM_TESTS.map(({ id, title, about }) => ({
    id,
    title,
    about,
    points: 0,
    servers: 3,
    course: [],
    situations: {},
  })),
};

/** True for the tests of `rsm`. */
export function isOfRsm(test: string): boolean {
  return RSM_TESTS.some(({ id }) => id === test);
}
