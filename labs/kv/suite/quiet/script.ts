/*
 * The script of every `quiet-worlds` test. In each round, a client starts some work, one event disturbs it, and then
 * nothing else happens. A run pairs every event with every sort of work, so that one seed is enough.
 */
import type { Draw } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import type { KvSettings } from '../../src/settings.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { SINGLE_SERVER_EVENTS, REPLICATED_EVENTS } from './last-events.ts';
import type { LastEvent } from './last-events.ts';
import { BURSTS, LOCKS, SINGLE, Work } from './work.ts';
import type { Locking, Operations } from './work.ts';

const EVENTS = { ...SINGLE_SERVER_EVENTS, ...REPLICATED_EVENTS };

/** The usual lengths of a fault, and of the wait for a lock. A burst's retries are costly, so it gets the shortest. */
const LENGTHS_MS = { burst: [0, 30, 300], single: [0, 30, 300, 1200, 3000] };
/** A wait that outlasts any pause that a client may make, by far. A pause that keeps growing then exceeds the limit. */
const LONG_MS = [40_000, 80_000] as const;
/** Long enough for a request to reach the leader, and for its entry to reach the followers. */
const ARRIVAL_MS = 30;

/** One quiet period, and what leads up to it. */
export interface Round {
  readonly event: keyof typeof EVENTS;
  readonly work: Operations | Locking;
  readonly ms: number;
}

/** Draws the order and the lengths of the rounds. The kinds of bursts take turns. */
export function drawRounds(draw: Draw, isAlone: boolean): Round[] {
  const events = Object.keys(isAlone ? SINGLE_SERVER_EVENTS : REPLICATED_EVENTS) as Round['event'][];
  const bursts = draw.sample(BURSTS, BURSTS.length);
  const works = [...SINGLE, ...(isAlone ? LOCKS : [])];
  const rounds = events.flatMap((event, i): Round[] => [
    ...works.map((work) => ({
      event,
      work,
      ms: draw.pick(LENGTHS_MS.single),
    })),
    { event, work: bursts[i % bursts.length] ?? BURSTS[0], ms: draw.pick(LENGTHS_MS.burst) },
  ]);
  rounds.push({ event: 'requests are lost', work: draw.pick(SINGLE), ms: draw.integer(...LONG_MS) });
  if (isAlone) rounds.push({ event: 'no fault', work: 'a lock', ms: draw.integer(...LONG_MS) });
  return draw.sample(rounds, rounds.length);
}

/** Plays the rounds. */
export async function playRounds(cluster: Cluster, rounds: readonly Round[]): Promise<void> {
  const work = new Work(cluster);
  const client = cluster.client(0);
  for (const round of rounds) {
    await cluster.run(client, 'a look', work.readKeys);
    await playRound(cluster, work, round);
  }
  await cluster.run(client, 'a last look', work.readKeys);
}

async function playRound(cluster: Cluster, work: Work, { event, work: kind, ms }: Round): Promise<void> {
  const { isAlone }: KvSettings = cluster.world.settings;
  const client = cluster.client(0);
  const leader = isAlone === true ? cluster.at(0) : await cluster.waitForLeader();
  const tasks: StartedTask[] = [];
  let start: () => Promise<unknown>;
  if (isLocking(kind)) {
    const { waiting, release } = await work.contend(kind);
    tasks.push(waiting);
    await cluster.sleep(ms);
    start = release;
  } else {
    start = async () => tasks.push(await cluster.begin(client, kind, work.operations(kind)));
  }
  const happen: LastEvent = EVENTS[event];
  const needed = await happen({
    cluster,
    client,
    leader,
    followers: cluster.servers.filter((server) => server !== leader),
    ms,
    begin: () => start().then(() => cluster.sleep(ARRIVAL_MS)),
    fill: () => cluster.run(client, 'puts at once', work.operations('puts at once')),
  });
  // A lock may pause again after each unknown outcome.
  const withinMs = kind === 'a lock, with unknown outcomes' ? 2 * SETTLE_MS : SETTLE_MS;
  await cluster.recover(tasks, { without: cluster.drawAbsent(needed ?? undefined), withinMs });
}

function isLocking(kind: Round['work']): kind is Locking {
  return LOCKS.some((one) => one === kind);
}
