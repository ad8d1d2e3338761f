/* The parts of the lab in TypeScript. MIT's lab 5 in Go runs many of these tests too; see tools/go. */
import { labrpc } from '@lockstep/test-harness/faults';
import { definePart, type Part, type Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import * as controllers from './controllers.ts';
import { moveWorlds } from './late-controllers.ts';
import { lateRequests } from './late-requests.ts';
import * as moves from './moves.ts';
import type { ShardTest } from './shared/test.ts';
import * as small from './small.ts';
import { worldsOfCrashes, worldsOfMoves, worldsOfRivals } from './worlds.ts';

/** Each call has its own deadline. This only ends a test in which all calls are very slow. */
const LIMIT_MS = 600_000;

const GENERAL = [worldsOfMoves, worldsOfCrashes, worldsOfRivals];

function part(id: string, title: string, tests: readonly [ShardTest, points: number][]): Part<Cluster> {
  return definePart({ id, title, tests: tests.map(([test, points]) => testIn(id, test, points)) });
}

function testIn(partId: string, test: ShardTest, points: number): Test<Cluster> {
  const { id, title, about, isUnreliable = false, run, ...settings } = test;
  return {
    id: `reshard/${partId}/${id}`,
    title,
    about,
    points,
    ...(GENERAL.includes(test) && { general: true }),
    servers: 1,
    settings,
    network: () => labrpc({ unreliable: isUnreliable }),
    timeLimitMs: LIMIT_MS,
    // The scripts check results themselves, so shrinking must not leave out any of their steps.
    run: (cluster) =>
      cluster.world.uncut(async () => {
        // The client machines boot first.
        await cluster.sleep(1);
        await run(cluster);
      }),
  };
}

/** See `Lab.firstSteps`. */
export const firstSteps = part('0', 'First steps (not graded)', [
  [small.firstConfiguration, 0],
  [small.firstGet, 0],
]);

/** The graded parts. A part's tests are in the order in which a learner can pass them. */
export const parts = [
  part('A', 'Moving shards', [
    [moves.initQuery, 1],
    [small.versions, 2],
    [moves.oneGroup, 2],
    [small.deposedLeader, 2],
    [small.oneShard, 3],
    [small.oldOwner, 2],
    [small.writesDuringMove, 3],
    [moves.join, 3],
    [moves.rejoin, 2],
    [moves.restart, 2],
    [moves.unaffected, 2],
    [moves.clerks, 2],
    [moves.lostAndOvertaken, 2],
    [moves.manyGroups, 3],
    [moves.clerksUnreliable, 2],
    [lateRequests, 2],
    [small.logSize, 2],
    [moves.snapshotRestart, 2],
    [moves.deletion, 3],
    [worldsOfMoves, 6],
  ]),
  part('B', 'A failed controller', [
    [controllers.groupDownForLong, 2],
    [small.nothingToRecover, 1],
    [controllers.recovery, 6],
    [controllers.crashAtEachCall, 6],
    [small.recoveryCrashes, 4],
    [worldsOfCrashes, 6],
  ]),
  part('C', 'Concurrent controllers', [
    [small.numberTaken, 2],
    [controllers.interruptedRivals, 4],
    [controllers.raceLostReplies, 3],
    [controllers.reconnected, 2],
    [small.departedGroup, 1],
    [controllers.lateAtEachCall, 4],
    [controllers.takeovers, 2],
    [moveWorlds, 3],
    [worldsOfRivals, 6],
  ]),
];
