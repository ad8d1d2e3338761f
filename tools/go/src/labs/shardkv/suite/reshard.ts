/* From 2025, the scripts are those of the lab `reshard`. Here they get their points, and MIT's names in their texts. */
import * as controllers from '@lockstep/lab-reshard/suite/controllers';
import { moveWorlds } from '@lockstep/lab-reshard/suite/late-controllers';
import * as shared from '@lockstep/lab-reshard/suite/moves';
import type { ShardTest } from '@lockstep/lab-reshard/suite/test';
import type { GoCluster } from '../cluster.ts';
import type { GoTest } from './test.ts';

/** MIT's counterpart of this test fails if a Put of an old version returns ErrNoKey. */
function checkingRejections(test: ShardTest): ShardTest<GoCluster> {
  async function run(cluster: GoCluster): Promise<void> {
    await test.run(cluster);
    cluster.run.checksRejections = true;
  }
  return { ...test, run };
}

/** The tests of moving shards. */
export const moves: GoTest[] = [
  {
    ...shared.initQuery,
    title: 'InitConfig and Query',
    about:
      'One controller stores the first configuration in the kvsrv, which runs on cfg0. Another ' +
      "controller's Query must return it.",
    points: 3,
  },
  { ...shared.oneGroup, points: 5 },
  { ...shared.join, points: 7 },
  { ...shared.deletion, points: 4 },
  { ...shared.rejoin, points: 6 },
  {
    ...shared.manyGroups,
    about:
      'Groups join and leave while messages are lost. Every ChangeConfigTo must succeed, even if a Put to ' +
      'the kvsrv returns ErrMaybe.',
    points: 7,
  },
  { ...shared.restart, points: 5 },
  { ...shared.snapshotRestart, points: 3 },
  {
    ...shared.unaffected,
    about:
      "A group joins, leaves, and joins again with empty disks. Meanwhile, a Get on a shard that doesn't " +
      'move must take at most 50 ms on average.',
    points: 4,
  },
  { ...checkingRejections(shared.clerks), points: 7 },
  { ...checkingRejections(shared.clerksUnreliable), points: 6 },
  {
    ...shared.lostReply,
    title: 'A Put just before its shard moves',
    about:
      'A Put takes effect, but its reply is lost and its shard moves. The new owner rejects the retry, so ' +
      'the clerk must return ErrMaybe instead of ErrVersion.',
    points: 3,
  },
];

/** The tests of a controller that can't finish. */
export const recovery: GoTest[] = [
  {
    ...controllers.groupDown,
    about:
      'A change needs a group that is down. ChangeConfigTo must keep trying, and finish within 2 s once ' +
      'the group is back.',
    points: 4,
  },
  {
    ...controllers.recovery,
    about:
      "A controller is disconnected during a join, and another during a leave. The next controller's " +
      'InitController must finish each change.',
    points: 7,
  },
  { ...controllers.crashAtEachCall, points: 5 },
];

/** The tests of several controllers at once. */
export const competition: GoTest[] = [
  { ...controllers.rivals, points: 6 },
  {
    ...controllers.raceLostReplies,
    about:
      'Two controllers propose the same number, and replies from the kvsrv are lost. After ErrMaybe, a ' +
      "controller can't assume that it has won.",
    points: 4,
  },
  { ...controllers.reconnected, points: 3 },
  {
    ...controllers.lateAtEachCall,
    about:
      'Each call of a controller is delayed in turn, until another controller is two or three ' +
      'configurations ahead. The groups and the kvsrv must reject what it sends then.',
    points: 4,
  },
  { ...controllers.takeovers, points: 3 },
  {
    ...moveWorlds,
    about:
      'Controllers stop before each step of a move, and resume after it. Meanwhile, the groups restart from ' +
      "snapshots, and lose their leaders. A snapshot must include each shard's state and Num. Some shards are empty.",
    points: 4,
  },
];
