import type { SharedPart } from '../src/shared.ts';
import { costs } from './costs.ts';

/** Tests with mixed faults on bad networks, and tests of costs. */
export const mixture: SharedPart = {
  id: 'E',
  title: 'Faults and costs',
  tests: [
    {
      from: 'raft/C/unreliable-agree',
      title: 'Agreement over an unreliable network',
      about:
        'The network drops 10% of requests and replies, and delays and reorders the rest. The cluster must ' +
        'still commit nearly 250 commands, up to five at a time.',
      points: 2,
      replacedBy: 'E/scale-worlds',
    },
    {
      from: 'raft/C/unreliable-churn',
      title: 'Churn',
      about:
        'Three clients keep submitting commands over an unreliable network, while servers are disconnected, ' +
        'crashed and restarted at random. If a client saw that a command was applied, every server must have ' +
        'that command at the end.',
      points: 2,
      replacedBy: 'E/cluster-worlds',
    },
    {
      from: 'raft/E/duplicates',
      title: 'Duplicated and late messages',
      about:
        'Requests and replies are delivered again up to 1.5 seconds later. By then the leader may have ' +
        'changed and the log may have grown. Stale messages must do no harm.',
      points: 2,
      replacedBy: 'E/worlds',
    },
    {
      from: 'raft/E/swarm',
      title: 'All faults at once, then a healthy majority',
      about:
        'The seed picks forty faults: crashes in the middle of an event, partitions, one-way links, pauses ' +
        'and slow disks. Then a majority of the servers recovers. That majority must choose a leader, commit ' +
        'new commands and lose nothing.',
      points: 2,
      replacedBy: 'E/disk-worlds',
    },
    {
      from: 'raft/E/swarm-snapshots',
      title: 'All faults at once, with snapshots',
      about:
        'Like E/swarm, but messages are also duplicated and reordered, and each server takes a snapshot ' +
        'every ten commands.',
      points: 1,
      replacedBy: 'E/snapshot-worlds',
    },
    {
      from: 'raft/E/worlds',
      title: 'Random faults',
      about:
        'The seed picks the number of servers and the behavior of disks and links. In each round, a bare ' +
        'majority commits some commands. One of these servers then crashes, pauses or is disconnected in the ' +
        'middle of its work. It later forms a majority with the servers that missed those commands, so it ' +
        'must remember everything that was committed.',
      points: 2,
    },
    {
      from: 'raft/E/snapshot-worlds',
      title: 'Random faults, with snapshots',
      about: 'Like E/worlds, but each server takes a snapshot every ten commands.',
      points: 1,
    },
    {
      from: 'raft/E/disk-worlds',
      title: 'Random faults on slow disks',
      about:
        'Like E/worlds, but a disk write takes longer than a round trip, and a crash loses all unconfirmed ' +
        'writes.',
      points: 2,
    },
    {
      from: 'raft/E/scale-worlds',
      title: 'Long logs and large commands',
      about:
        "A minority of the servers misses some commands, and a leader accepts other commands that it can't " +
        'commit. The seed picks the number and size of these commands. There can be up to 10,300 commands, ' +
        'and one command can take up to 1.4 MB. The cluster may be idle or under load when the minority ' +
        'returns. One of the returning servers may also start an election. Every server must apply every ' +
        'command unchanged.',
      points: 2,
    },
    {
      from: 'raft/E/large-snapshot-worlds',
      title: 'Large snapshots',
      about:
        'The seed picks the size of each snapshot, up to 1.4 MB, and how many commands it replaces. A ' +
        'minority of the servers needs the snapshot, and must catch up even while the leader keeps taking ' +
        'new ones. At the end, only the last snapshot may be left on disk.',
      points: 1,
    },
    {
      from: 'raft/E/outage-worlds',
      title: 'Long outages and many restarts',
      about:
        'At various times, a follower or a majority of the servers is unreachable. At other times, the ' +
        'cluster is idle, or a disk or the service stalls. The seed picks the length of each period, which ' +
        'can be several minutes. Leaders and followers fail up to 140 times. After each fault, the cluster ' +
        'must commit a command within ten seconds and stay within the usual cost limits.',
      points: 1,
    },
    {
      from: 'raft/E/cluster-worlds',
      title: 'Slow and partly connected clusters',
      about:
        'The seed picks up to twelve servers, and how slow their links, disks and services are. Sometimes ' +
        'only a bare majority of the servers can all reach each other, and the old leader can reach only a ' +
        'few of them. The cluster must keep committing commands. If you implement reads, they must be ' +
        'linearizable.',
      points: 2,
    },
    {
      from: 'raft/E/small-cluster-worlds',
      title: 'Clusters of one, two or three servers',
      about:
        'Like E/cluster-worlds, but with at most three servers and even slower links. A single server is a ' +
        'majority by itself, and must commit without any replies. In a cluster of two, a majority needs both ' +
        'servers.',
      points: 1,
    },
    {
      from: 'raft/E/idle-costs',
      title: 'Former leaders stay quiet',
      about:
        'All disks are slow. The leader is disconnected and replaced fifteen times, so some servers lead ' +
        'more than once. Then the cluster is idle for a second. In that second, the cluster may make up to ' +
        '120 calls and hardly any disk writes. The test also counts the calls in an idle second before the ' +
        'failures, and that count must not grow by more than ten.',
      points: 1,
      replacedBy: 'E/outage-worlds',
    },
    {
      from: 'raft/B/count',
      title: 'The number of calls to choose a leader, to commit and while idle',
      about:
        'Three servers may make at most 30 calls to choose the first leader, 42 to commit twelve commands, ' +
        'and 60 in an idle second. Send pending commands together.',
      points: 1,
    },
    {
      from: 'raft/B/rpc-bytes',
      title: 'Each command is sent to each follower once',
      about:
        'The cluster commits ten commands of 5000 characters each. No messages are lost, so a leader that ' +
        'sends a command to a follower more than once exceeds the byte limit.',
      points: 1,
    },
    costs,
    {
      from: 'raft/E/write-costs',
      title: 'Disk writes per command',
      about:
        'Three servers commit twenty commands, one at a time. Each server may use up to four disk writes per ' +
        'command.',
      points: 1,
      replacedBy: 'E/small-cluster-worlds',
    },
    {
      from: 'raft/E/catching-up',
      title: 'A restarted server catches up quickly',
      about:
        'A follower restarts after missing two hundred commands, and must apply them within three seconds. ' +
        'The whole cluster may use 60 calls and 60 disk writes for this, and may send each command at most ' +
        'twice.',
      points: 1,
      replacedBy: 'E/large-snapshot-worlds',
    },
    {
      from: 'raft/E/busy-costs',
      title: 'Concurrent commands are batched',
      about:
        'The test submits five bursts of 64 commands. Each burst takes a fraction of a millisecond. The ' +
        'cluster may make at most one call per command.',
      points: 1,
    },
  ],
};
