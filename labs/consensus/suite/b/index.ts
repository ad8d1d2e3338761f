import type { SharedPart } from '../../src/shared.ts';
import { adopted } from '../shared/adoption.ts';
import { oldRequests } from '../shared/old-requests.ts';
import { storedPromise } from '../shared/promises.ts';
import { slowBoot } from '../shared/slow-boot.ts';
import { commitWorlds, partitionWorlds, quietWorlds } from '../worlds/tests.ts';
import { keptPromise } from './kept-promise.ts';
import { lateTakeover } from './late-takeover.ts';
import { leadsAgain } from './leads-again.ts';
import { oldPromises } from './old-promises.ts';
import { onlyMissing } from './only-missing.ts';
import { order } from './order.ts';
import { overruled } from './overruled.ts';
import { rejected } from './rejected.ts';
import { repeated } from './repeated.ts';
import { restarts } from './restarts.ts';
import { splitVote } from './split-vote.ts';
import { takeover } from './takeover.ts';

/** Tests that every server has the same command at each index, and that a leader's commands keep their order. */
export const partB: SharedPart = {
  id: 'B',
  title: 'Agreement',
  tests: [
    {
      from: 'raft/B/basic-agree',
      title: 'Three commands',
      about:
        'All three servers must apply three commands, in order, at indexes 1, 2 and 3. Only commands get an ' +
        'index, even if the log also holds other entries.',
      points: 2,
    },
    {
      from: 'raft/B/follower-failure',
      title: 'Followers are disconnected one by one',
      about:
        'The leader must still commit when one of its two followers is disconnected. When both followers are ' +
        'disconnected, the leader accepts a command but must not commit it, because it has no majority.',
      points: 1,
    },
    {
      from: 'raft/B/leader-failure',
      title: 'Leaders are disconnected one by one',
      about:
        'The leader is disconnected, and the other two servers continue. Then the second leader is ' +
        'disconnected too. From then on, nothing may be committed, even if start() accepts a command.',
      points: 1,
    },
    {
      from: 'raft/B/fail-agree',
      title: 'A follower returns',
      about:
        'One of three servers is disconnected while the other two keep committing commands. After it ' +
        'reconnects, it must catch up and apply new commands like the others.',
      points: 1,
    },
    {
      from: 'raft/B/fail-no-agree',
      title: 'No agreement without a majority',
      about:
        'Three of four followers are disconnected, so the leader must not commit the command that it ' +
        'accepts. After the followers reconnect, the cluster may keep or discard that command, and must ' +
        'commit the next one. All five servers must then agree again.',
      points: 1,
    },
    {
      from: 'raft/B/concurrent-starts',
      title: 'Concurrent commands',
      about:
        'The leader receives five commands at the same time. Unless the leader changes, all three servers ' +
        'must apply each command at the index that start() returned.',
      points: 1,
      // The Raft lab checks copies and the apply loop on a single server, which part B doesn't have here.
      settings: { changesData: true, applyMs: 30 },
    },
    {
      from: 'raft/B/rejoin',
      title: 'A leader returns',
      about:
        'A disconnected leader accepts three commands while the others choose a new leader and commit. When ' +
        'the old leader returns, its commands must not replace committed ones.',
      points: 1,
    },
    {
      from: 'raft/B/slow-replies',
      title: 'Commands arrive while replies are on their way',
      about:
        "One follower is disconnected, and the other one's replies are slow. Meanwhile the log grows beyond " +
        'ten entries. A reply confirms only the entries of its request, and a follower that gets an entry ' +
        'twice must store it once.',
      points: 0,
    },
    restarts,
    takeover,
    overruled,
    adopted,
    storedPromise,
    onlyMissing,
    repeated,
    lateTakeover,
    order,
    rejected,
    oldPromises,
    slowBoot,
    leadsAgain,
    {
      from: 'raft/E/leads-twice',
      title: 'A server leads twice, and its old acknowledgements no longer hold',
      about:
        "One of four followers acknowledges a leader's commands. A rival takes over, and may overwrite them " +
        'on either server. Then the first server takes over again without a restart, and reaches only one ' +
        'other follower. It must forget what its followers confirmed in the earlier ballot or epoch.',
      points: 0.5,
    },
    oldRequests,
    splitVote,
    {
      from: 'raft/E/even-cluster',
      title: 'Two out of four is not a majority',
      about:
        'Four servers are split into two halves. The half with the leader may accept commands but must not ' +
        'commit them. The other half must not choose a leader. Then one server changes sides, and the group ' +
        'of three must commit a command.',
      points: 1,
    },
    {
      from: 'raft/E/one-voter',
      title: 'Repeated replies from one server count once',
      about:
        'In a cluster of five, a server that tries to lead reaches only one other. The replies are slow, so it ' +
        'retries and receives the same reply several times. The duplicate replies must count as ' +
        'only one server. Then a leader reaches only one follower, which acknowledges the same entry several ' +
        "times. That isn't a majority either.",
      points: 1,
    },
    {
      from: 'raft/E/first-entry',
      title: "A command on disk isn't necessarily committed",
      about:
        'A disconnected leader accepts the very first command and restarts, still disconnected. No other ' +
        'server has the command on disk, so it must not be applied. The other servers commit a different ' +
        'command at the same index.',
      points: 1,
    },
    {
      from: 'raft/E/prompt',
      title: "Commands don't wait for a heartbeat",
      about:
        'The test submits fifty commands, each as soon as the leader has applied the previous one. On ' +
        'average, a command may take up to 33 ms. Waiting for the next heartbeat takes 100 ms or more.',
      points: 1,
    },
    {
      from: 'raft/B/lost-request',
      title: 'One request is lost',
      about:
        'The first request to one follower after a new command is lost. Heartbeats must continue while that ' +
        'call is in flight, so that the follower starts no election. The follower must get the entry without ' +
        'another command.',
      points: 0,
    },
    partitionWorlds,
    commitWorlds,
    keptPromise,
    quietWorlds.B,
  ],
};
