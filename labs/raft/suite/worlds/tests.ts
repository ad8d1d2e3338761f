import {
  defineGeneralTest,
  defineWorldsTest,
  limitTest,
  withResetClocks,
} from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';
import { drawPlan, worldOf } from './plan.ts';
import type { Plan, WorldsTest } from './plan.ts';
import * as questions from './questions.ts';
import { shortRoundWorlds } from './rounds.ts';
import { play } from './steps.ts';
import { drawTransitions, playTransitions, RESTARTED } from './transitions.ts';
import type { TransitionPlan } from './transitions.ts';

function aboutOf({ slowDisks, snapshots, successions }: WorldsTest): string {
  const slow = slowDisks === true ? 'Disk writes are slower than heartbeats. ' : '';
  const falls =
    successions === true
      ? 'Leaders fail one after another with entries that few followers have, and return later. '
      : '';
  return (
    `The seed picks the number of servers and the behavior of disks and links. ${slow}${falls}In each round, a ` +
    'bare majority commits some commands. One of these servers then crashes, pauses or is disconnected ' +
    'in the middle of its work. It later forms a majority with the servers that missed those commands, ' +
    'so it must have persisted its votes and entries. After the faults end, the usual cost limits apply ' +
    `(Raft §5.4${snapshots === true ? ', §7' : ''}).`
  );
}

function worldsTest(options: WorldsTest): Test<Cluster> {
  const { id, title, points } = options;
  return defineWorldsTest<Cluster, Plan>({
    id,
    title,
    about: aboutOf(options),
    points,
    servers: 5,
    network: reliable,
    settings: { isDurable: true },
    plan: (draw) => drawPlan(draw, options),
    world: worldOf,
    run: play,
  });
}

const TITLES = ['Random faults', 'Random faults, with snapshots'] as const;
const FALLS = 'Random faults, with one leader failing after another';
const SLOW = 'Random faults on slow disks';

const clockWorlds = withResetClocks(
  worldsTest({
    id: 'raft/E/clock-worlds',
    title: TITLES[1],
    rounds: 6,
    points: 0.5,
    snapshots: true,
    reordersWrites: true,
  }),
);

/** Tests whose seeds pick the cluster as well as the faults. */
export const randomWorlds = [
  worldsTest({ id: 'raft/E/worlds', title: TITLES[0], rounds: 6, points: 0.5 }),
  worldsTest({ id: 'raft/E/snapshot-worlds', title: TITLES[1], rounds: 7, points: 0.5, snapshots: true }),
  worldsTest({ id: 'raft/E/succession-worlds', title: FALLS, rounds: 4, points: 0.25, successions: true }),
  worldsTest({ id: 'raft/E/disk-worlds', title: SLOW, rounds: 10, points: 0.25, slowDisks: true }),
  { ...clockWorlds, about: `${clockWorlds.about} Safety must not depend on timing (Raft §5.6).` },
];

function transitionsTest(id: string, points: number, rounds?: number): Test<Cluster> {
  return defineGeneralTest<Cluster, TransitionPlan>({
    id,
    title: 'A restart soon after a log is repaired',
    about:
      'One of three servers falls behind, often with uncommitted commands of its own. Entries or a ' +
      'snapshot then repair its log. The seed picks whether those messages are late, lost or ' +
      'duplicated. Soon afterward the server restarts, and forms a majority with a server that lacks ' +
      'the latest commands. Its disk must hold exactly the repaired log, without any of the old ' +
      'entries (Raft §5.3, §7).',
    points,
    servers: 3,
    network: reliable,
    settings: { isDurable: true, isStrict: true },
    situations: { [RESTARTED]: 'always' },
    avoidable: true,
    plan: (draw) => drawTransitions(draw, rounds),
    run: playTransitions,
  });
}

export const repairWorlds = transitionsTest('raft/E/repair-worlds', 0.5);

/** See `Lab.searched`. */
export const searched = [
  worldsTest({ id: 'raft/search/worlds', title: TITLES[0], rounds: 2, isSearched: true }),
  worldsTest({
    id: 'raft/search/snapshot-worlds',
    title: TITLES[1],
    rounds: 2,
    snapshots: true,
    isSearched: true,
  }),
  worldsTest({
    id: 'raft/search/succession-worlds',
    title: FALLS,
    rounds: 1,
    successions: true,
    isSearched: true,
  }),
  worldsTest({ id: 'raft/search/disk-worlds', title: SLOW, rounds: 2, slowDisks: true, isSearched: true }),
  transitionsTest('raft/search/repair-worlds', 0, 2),
];

/** The tests for the steps that ask a question. */
export const questionWorlds = {
  election: limitTest(shortRoundWorlds, questions.election),
  divergence: limitTest(shortRoundWorlds, questions.divergence),
  restart: limitTest(shortRoundWorlds, questions.restart),
  takeover: limitTest(shortRoundWorlds, questions.takeover),
};
