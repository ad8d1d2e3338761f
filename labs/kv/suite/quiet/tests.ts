import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { KvSettings } from '../../src/settings.ts';
import { reliable } from '../shared/networks.ts';
import { drawRounds, playRounds } from './script.ts';
import type { Round } from './script.ts';
import { SMALL_LOG_BYTES } from './work.ts';

interface Plan {
  readonly servers: number;
  readonly rounds: readonly Round[];
}

const ABOUT = {
  alone:
    'In each round, a client starts an operation or waits for a lock, and then messages are lost or the server ' +
    'restarts. A quiet period follows, without faults or new requests. The operation must return, and the client ' +
    'must get a lock that has been released. If this test fails, look for work that only the next request would start.',
  replicated:
    'In each round, a client starts an operation, and then messages are lost, servers crash or the leader changes. ' +
    'A quiet period follows, without new faults or requests, and sometimes without a minority. The operation must ' +
    'return, and with `maxLogBytes` each server must compact its log. If this test fails, look for work that only ' +
    'the next request would start.',
};

function quietTest(id: string, title: string, points: number, settings: KvSettings): Test<Cluster> {
  const isAlone = settings.isAlone === true;
  const sizes = isAlone ? [1] : [3, 3, 3, 5];
  return defineGeneralTest<Cluster, Plan>({
    id,
    title,
    about: isAlone ? ABOUT.alone : ABOUT.replicated,
    points,
    servers: Math.max(...sizes),
    network: reliable,
    settings: { ...settings },
    timeLimitMs: 900_000,
    plan: (draw) => ({ servers: draw.pick(sizes), rounds: drawRounds(draw, isAlone) }),
    world: ({ servers }) => ({ servers }),
    run: (cluster, { rounds }) => playRounds(cluster, rounds),
  });
}

const COMPACTED = { maxLogBytes: SMALL_LOG_BYTES };

/** The tests of what a store finishes without a further request. */
export const quietWorlds = {
  A: quietTest('kv/A/quiet-worlds', 'Retries and locks finish without help', 1, {
    isAlone: true,
    clients: 2,
  }),
  B: quietTest('kv/B/quiet-worlds', 'Operations finish without help', 1, {}),
  C: quietTest('kv/C/quiet-worlds', 'Logs shrink without help', 0.5, COMPACTED),
  index: quietTest('kv/D/quiet-worlds', 'Reads with readIndex finish without help', 0.5, {
    ...COMPACTED,
    reads: 'index',
  }),
  lease: quietTest('kv/D/lease-quiet-worlds', 'Reads under a lease finish without help', 0.5, {
    ...COMPACTED,
    reads: 'lease',
    // The most that `bringToLead` bends a clock.
    clockDriftBound: 0.6,
  }),
};
