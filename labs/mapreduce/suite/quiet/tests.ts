import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';
import { drawRounds, WORKERS } from './plan.ts';
import type { Part, Round } from './plan.ts';
import { FAILED_WHILE_STUCK, RoundPlayer, STAYED_DOWN } from './round.ts';

/** Each round has its own, earlier deadline. */
const TIME_LIMIT_MS = 3_600_000;

function quietTest(part: Part, about: string): Test<Cluster> {
  return defineGeneralTest<Cluster, Round[]>({
    id: `mapreduce/${part}/quiet-worlds`,
    title: 'Jobs that must end without help',
    about,
    points: 2,
    servers: WORKERS,
    network: reliable,
    timeLimitMs: TIME_LIMIT_MS,
    settings: { countsEveryJob: true, showsProgress: part === 'C' },
    situations: { [part === 'C' ? FAILED_WHILE_STUCK : STAYED_DOWN]: 'always' },
    avoidable: true,
    plan: (draw) => drawRounds(draw, part),
    async run(cluster, rounds) {
      for (const round of rounds) await new RoundPlayer(cluster, round, part !== 'A').play();
    },
  });
}

/** Each part's test with quiet periods. */
export const quietWorlds = {
  A: quietTest(
    'A',
    'In each of many tiny jobs, workers crash or restart. Then no worker joins, restarts or fails any more, and ' +
      'crashed workers stay down. The job must finish, and every live worker must exit (paper §3.3).',
  ),
  B: quietTest(
    'B',
    'In each of many tiny jobs, map output is lost, a machine is cut off, or the coordinator restarts. Then no ' +
      'worker joins, restarts or fails any more. The job must finish, and every live worker must exit (paper §3.3).',
  ),
  C: quietTest(
    'C',
    'In each of many tiny jobs, a worker is stuck, the application throws, or both. After a last fault, no worker ' +
      'joins, restarts or fails any more. The job must end, and every live worker must exit, even if it is stuck ' +
      'and the job has failed (paper §3.6).',
  ),
};
