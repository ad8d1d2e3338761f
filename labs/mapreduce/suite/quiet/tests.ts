import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';
import { drawRounds, WORKERS } from './plan.ts';
import type { Round, TestName } from './plan.ts';
import { FAILED_WHILE_STUCK, RoundPlayer, STAYED_DOWN } from './round.ts';

/** Each round has its own, earlier deadline. */
const TIME_LIMIT_MS = 3_600_000;

function quietTest(name: TestName, points: number, about: string): Test<Cluster> {
  const hasFailingJobs = name === 'C/quiet-worlds';
  return defineGeneralTest<Cluster, Round[]>({
    id: `mapreduce/${name}`,
    title: 'Jobs that must end without help',
    about,
    points,
    servers: WORKERS,
    network: reliable,
    timeLimitMs: TIME_LIMIT_MS,
    settings: { countsEveryJob: true, showsProgress: hasFailingJobs },
    situations: { [hasFailingJobs ? FAILED_WHILE_STUCK : STAYED_DOWN]: 'always' },
    avoidable: true,
    plan: (draw) => drawRounds(draw, name),
    async run(cluster, rounds) {
      for (const round of rounds) await new RoundPlayer(cluster, round, !name.startsWith('A/')).play();
    },
  });
}

/** Each part's test with quiet periods, and two for earlier steps. */
export const quietWorlds = {
  takeover: quietTest(
    'A/takeover-worlds',
    0,
    'In each of several tiny jobs, workers crash and stay down. The others must take over their tasks, finish ' +
      'the job and exit (paper §3.3).',
  ),
  straggler: quietTest(
    'C/straggler-worlds',
    0,
    'In each of several tiny jobs, a call gets stuck on one worker, and one more fault follows. A backup must ' +
      'finish that task. The stuck worker must then take new tasks, and exit at the end (paper §3.6).',
  ),
  A: quietTest(
    'A/quiet-worlds',
    2,
    'In each of many tiny jobs, workers crash or restart. Then no worker joins, restarts or fails any more, and ' +
      'crashed workers stay down. The job must finish, and every live worker must exit (paper §3.3).',
  ),
  B: quietTest(
    'B/quiet-worlds',
    2,
    'In each of many tiny jobs, map output is lost, a machine is cut off, or the coordinator restarts. Then no ' +
      'worker joins, restarts or fails any more. The job must finish, and every live worker must exit (paper §3.3).',
  ),
  C: quietTest(
    'C/quiet-worlds',
    2,
    'In each of many tiny jobs, a worker is stuck, the application throws, or both. After a last fault, no worker ' +
      'joins, restarts or fails any more. The job must end, and every live worker must exit, even if it is stuck ' +
      'and the job has failed (paper §3.6).',
  ),
};
