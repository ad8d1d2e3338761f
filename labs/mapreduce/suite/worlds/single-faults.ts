import { SINGLE_FAULT_SITUATION, aimFaults, SINGLE_FAULTS } from '@lockstep/test-harness/services';
import type { EpisodeRun } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { WORKER_TIMEOUT_MS } from '../../src/numbers.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const { crash, loss, delay, duplicate } = SINGLE_FAULTS;

/** A record is skipped after this many failures, and never earlier. */
const TRIES = 2;
const BAD_RECORD = '1 some poison here';
const BAD_KEY = 'venom';
/** Enough for the messages and writes of one job to end before the next. */
const QUIET_MS = 2 * WORKER_TIMEOUT_MS;
const POLL_MS = 50;

/** Ends the previous job, and prepares one with a bad record and a bad key on two workers. */
async function prepareJob(cluster: Cluster): Promise<EpisodeRun> {
  cluster.stop();
  await cluster.sleep(QUIET_MS);
  const workers = cluster.workers.slice(0, 2);
  return {
    roleOf: (node) => (node === COORDINATOR ? 'coordinator' : 'worker'),
    begin() {
      cluster.post({
        app: 'poisoned',
        inputs: [`0 some ${BAD_KEY}\n${BAD_RECORD}\n`, '2 some more\n'].map((text, i) => ({
          path: `in/${i}`,
          text,
        })),
        isBad: (record) => record === BAD_RECORD || record === BAD_KEY,
        job: { reduceTasks: 2, skipBadRecords: true, backupTasks: false },
      });
      for (const node of [COORDINATOR, ...workers]) cluster.restart(node);
    },
    isDone: () => cluster.isOver,
    async check() {
      await cluster.settle(SLACK_MS + 2 * PER_FAILURE_MS, { workers });
      const { mapped, reduced } = cluster.watch;
      const tries = [...mapped].find(([record]) => record.includes(BAD_RECORD))?.[1] ?? 0;
      cluster.world.bound('failures of a record before it was skipped', tries, { atLeast: TRIES });
      cluster.world.bound('failures of a key before it was skipped', reduced.get(BAD_KEY) ?? 0, {
        atLeast: TRIES,
      });
    },
  };
}

/** Runs a job on two healthy workers and two that are stuck, so that several backups are needed. */
async function checkBackups(cluster: Cluster): Promise<void> {
  cluster.stop();
  await cluster.sleep(QUIET_MS);
  const { mapTasks } = cluster.post({
    app: 'word-count',
    inputs: [0, 1, 2, 3, 4, 5].map((i) => ({ path: `in/${i}`, text: `${i} some words\n` })),
    recordMs: 300,
    pace: { [cluster.worker(0)]: 10_000, [cluster.worker(1)]: 10_000 },
    job: { reduceTasks: 1 },
  });
  cluster.renew();
  await cluster.finish(SLACK_MS + 4 * PER_FAILURE_MS, POLL_MS);
  const { attempts = 0, backups = 0 } = cluster.progress?.map ?? {};
  cluster.world.bound('extra task attempts', attempts - mapTasks - backups, {
    atLeast: 0,
    atMost: 0,
  });
}

/** Tests one fault at one message of a job with bad records. */
export const singleFaultWorlds = defineGeneralTest<Cluster, undefined>({
  id: 'mapreduce/C/single-fault-worlds',
  title: 'One fault at one message',
  about:
    'A small job with a bad record and a bad key runs again and again. Each time, one fault hits one kind of ' +
    'your messages, and then nothing else happens. The job must finish, and a report that arrives twice must ' +
    'count as one failure. Finally two workers get stuck, and `backups` must count each backup (paper §3.6, §4.6).',
  points: 1,
  servers: 4,
  network: reliable,
  situations: { [SINGLE_FAULT_SITUATION]: 'always' },
  timeLimitMs: 900_000,
  async run(cluster) {
    const hits = await aimFaults(cluster.world, {
      prepare: () => prepareJob(cluster),
      groupOf: (node) => (node === COORDINATOR ? [] : [node]),
      always: [duplicate],
      faults: [loss, delay(WORKER_TIMEOUT_MS), crash('sender'), crash('receiver')],
      trials: 28,
      withinMs: SLACK_MS,
      lingerMs: 0,
    });
    if (hits > 0) cluster.reached(SINGLE_FAULT_SITUATION);
    await checkBackups(cluster);
  },
});
