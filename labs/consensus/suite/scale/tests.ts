import type { SharedTest } from '../../src/shared.ts';

/** The Raft lab's tests whose seeds pick sizes, counts and durations. */
export const scaledWorlds: readonly SharedTest[] = [
  {
    from: 'raft/E/scale-worlds',
    title: 'Long logs and large commands',
    about:
      "A minority of the servers misses some commands, and a leader accepts other commands that it can't " +
      'commit. The seed picks the number and size of these commands. There can be up to 10,300 commands, ' +
      'and one command can take up to 1.4 MB. The cluster may be idle or under load when the minority ' +
      'returns. One of the returning servers may also start an election. Every server must apply every ' +
      'command unchanged.',
    points: 1,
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
    points: 1,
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
];
