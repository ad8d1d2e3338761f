import type { SharedPart } from '../src/shared.ts';

/** See `Lab.firstSteps`. */
export const firstSteps: SharedPart = {
  id: '0',
  title: 'First steps (not graded)',
  tests: [
    {
      from: 'raft/0/one-server',
      title: 'A single server becomes the leader',
      about:
        'A single server is a majority by itself. After a while without a leader, it must become the leader, ' +
        'call onLeader, and report this in status().',
      points: 0,
    },
    {
      from: 'raft/0/three-servers',
      title: 'Three servers agree on a leader',
      about:
        'After a while without a leader, a server asks the other two for support. It becomes the leader once ' +
        "one of them agrees. It doesn't have to stay the leader yet.",
      points: 0,
    },
  ],
};
