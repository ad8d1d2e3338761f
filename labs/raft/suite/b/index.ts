import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../worlds/quiet.ts';
import { questionWorlds } from '../worlds/tests.ts';
import { commitWorlds, partitionWorlds } from '../worlds/rounds.ts';
import { backup } from './backup.ts';
import { basicAgree } from './basic-agree.ts';
import { concurrentStarts } from './concurrent-starts.ts';
import { count } from './count.ts';
import { failAgree } from './fail-agree.ts';
import { failNoAgree } from './fail-no-agree.ts';
import { followerFailure } from './follower-failure.ts';
import { lateRequest } from './late-request.ts';
import { latency } from './latency.ts';
import { leaderFailure } from './leader-failure.ts';
import { loneLeader } from './lone-leader.ts';
import { lostRequest } from './lost-request.ts';
import { outdatedCandidate } from './outdated-candidate.ts';
import { rejoin } from './rejoin.ts';
import { repairPoint } from './repair-point.ts';
import { rpcBytes } from './rpc-bytes.ts';
import { sameLength } from './same-length.ts';
import { slowReplies } from './slow-replies.ts';
import { staleTail } from './stale-tail.ts';

export const partB = definePart<Cluster>({
  id: 'B',
  title: 'Log replication',
  tests: [
    loneLeader,
    basicAgree,
    failAgree,
    concurrentStarts,
    backup,
    followerFailure,
    leaderFailure,
    failNoAgree,
    rejoin,
    outdatedCandidate,
    rpcBytes,
    count,
    latency,
    slowReplies,
    sameLength,
    lostRequest,
    partitionWorlds,
    staleTail,
    lateRequest,
    repairPoint,
    commitWorlds,
    questionWorlds.divergence,
    quietWorlds.B,
  ],
});
