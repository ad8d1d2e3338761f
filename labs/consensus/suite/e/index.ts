import type { SharedPart } from '../../src/shared.ts';
import { scaledWorlds } from '../scale/tests.ts';
import { randomWorlds, roundWorlds } from '../worlds/tests.ts';
import { costs } from './costs.ts';

/** Tests with mixed faults on bad networks, and tests of costs. */
export const partE: SharedPart = {
  id: 'E',
  title: 'Faults and costs',
  tests: [
    {
      from: 'raft/E/single-server',
      title: 'A single server commits by itself',
      about:
        'A server without peers is a majority by itself, and never gets a reply. It must still become the ' +
        'leader and commit commands, also after a restart.',
      points: 0.5,
    },
    ...roundWorlds,
    ...randomWorlds,
    ...scaledWorlds,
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
      from: 'raft/E/busy-costs',
      title: 'Concurrent commands are batched',
      about:
        'The test submits five bursts of 64 commands. Each burst takes a fraction of a millisecond. The ' +
        'cluster may make at most one call per command.',
      points: 1,
    },
  ],
};
