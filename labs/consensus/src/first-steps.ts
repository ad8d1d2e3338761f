import type { SharedPart } from './shared.ts';

/** See `Lab.firstSteps`. */
export const firstSteps: SharedPart = {
  id: '0',
  title: 'First steps (not graded)',
  tests: [
    {
      from: 'raft/0/one-server',
      title: 'A single server becomes the leader',
      about:
        'A single server is a majority by itself. After a timeout, the server must become the leader, call ' +
        'onLeader, and report its new role in status().',
      points: 0,
    },
    {
      from: 'raft/0/three-servers',
      title: 'Three servers agree on a leader',
      about:
        'After a while without a leader, a server asks the other two for support. The server becomes the ' +
        "leader as soon as one of the others agrees. This test doesn't require the server to stay the leader.",
      points: 0,
    },
  ],
};
