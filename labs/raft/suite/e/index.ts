import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { scaledWorlds } from '../scale/tests.ts';
import { quietWorlds } from '../worlds/quiet.ts';
import { roundWorlds } from '../worlds/rounds.ts';
import { singleFaultWorlds } from '../worlds/single-faults.ts';
import { swarm } from '../worlds/swarm.ts';
import { randomWorlds, repairWorlds } from '../worlds/tests.ts';
import { unevenSnapshotWorlds } from '../worlds/uneven-snapshots.ts';
import { busyCosts } from './busy-costs.ts';
import { copiedRequests } from './copied-requests.ts';
import { cutBroadcast } from './cut-broadcast.ts';
import { deafCandidate } from './deaf-candidate.ts';
import { earlierLeadership } from './earlier-leadership.ts';
import { evenCluster } from './even-cluster.ts';
import { figure8Exact } from './figure-8-exact.ts';
import { firstEntry } from './first-entry.ts';
import { lastEntry } from './last-entry.ts';
import { lateAnswers } from './late-answers.ts';
import { lateSnapshots } from './late-snapshots.ts';
import { laterTerm } from './later-term.ts';
import { leadsTwice } from './leads-twice.ts';
import { logInPieces } from './log-in-pieces.ts';
import { lostWrites } from './lost-writes.ts';
import { oldSnapshot } from './old-snapshot.ts';
import { oneVoter } from './one-voter.ts';
import { overtakenSnapshot } from './overtaken-snapshot.ts';
import { ownEntry } from './own-entry.ts';
import { ownVote } from './own-vote.ts';
import { pausedLeader } from './paused-leader.ts';
import { plainCommands } from './plain-commands.ts';
import { prompt } from './prompt.ts';
import { replacedEnd } from './replaced-end.ts';
import { sentAgain } from './sent-again.ts';
import { singleServer } from './single-server.ts';
import { slowBoot } from './slow-boot.ts';
import { snapshotInPieces } from './snapshot-in-pieces.ts';
import { staleLeader } from './stale-leader.ts';
import { truncation } from './truncation.ts';
import { voteAndTerm } from './vote-and-term.ts';
import { voteReply } from './vote-reply.ts';
import { writeCosts } from './write-costs.ts';

export const partE = definePart<Cluster>({
  id: 'E',
  title: "Cases that real-time tests can't reach",
  tests: [
    ownEntry,
    voteReply,
    truncation,
    lostWrites,
    voteAndTerm,
    logInPieces,
    snapshotInPieces,
    ownVote,
    copiedRequests,
    oneVoter,
    earlierLeadership,
    leadsTwice,
    slowBoot,
    plainCommands,
    figure8Exact,
    cutBroadcast,
    pausedLeader,
    evenCluster,
    singleServer,
    firstEntry,
    deafCandidate,
    staleLeader,
    laterTerm,
    lastEntry,
    lateAnswers,
    lateSnapshots,
    oldSnapshot,
    overtakenSnapshot,
    replacedEnd,
    sentAgain,
    ...roundWorlds,
    swarm,
    writeCosts,
    prompt,
    busyCosts,
    repairWorlds,
    unevenSnapshotWorlds,
    quietWorlds.E,
    ...singleFaultWorlds,
    ...randomWorlds,
    ...scaledWorlds,
  ],
});
