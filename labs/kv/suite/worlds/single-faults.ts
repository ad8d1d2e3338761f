import type { KvClerk } from '@lockstep/api';
import {
  SINGLE_FAULT_SITUATION,
  aimFaults,
  SINGLE_FAULTS,
  singleOperations,
} from '@lockstep/test-harness/services';
import type { Contender, EpisodeRun } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../shared/choices.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const { crash, powerFailure, partition, loss, lossWith, delayDuring, overtaken } = SINGLE_FAULTS;
const FAULTS = [
  loss,
  crash('receiver'),
  crash('sender'),
  partition('receiver', ELECTION_MS),
  lossWith(powerFailure('sender')),
  delayDuring(partition('sender', ELECTION_MS)),
];

/** The number of faults for each kind of operation. */
const TRIALS = 16;
const POLL_MS = 20;
const KEY = 'k0';

/** The operations of a run, which all use one key. */
class Operations {
  readonly #cluster: Cluster;
  #clerk: KvClerk | undefined;
  #reader: KvClerk | undefined;
  #version = 0;
  #tasks: StartedTask[] = [];

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** @param isFirst gives the operation a new clerk, which may have to open a session. */
  async prepare(operation: Contender<KvClerk>, isFirst: boolean): Promise<EpisodeRun> {
    const cluster = this.#cluster;
    await this.#read();
    const leader = cluster.leader();
    const tasks: StartedTask[] = (this.#tasks = []);
    return {
      roleOf: (node) => (node === leader ? 'leader' : cluster.servers.includes(node) ? 'follower' : 'client'),
      begin: async () => {
        const started = await cluster.begin(cluster.client(0), operation.name, async (machine) => {
          if (isFirst || this.#clerk === undefined) this.#clerk = machine.makeClerk();
          await operation.perform(this.#clerk, { key: KEY, other: KEY, version: this.#version });
        });
        tasks.push(started);
      },
      isDone: () => tasks.every((task) => cluster.hasEnded(task)),
      check: () => cluster.recover(tasks).then(() => this.#read()),
    };
  }

  /** Has the second client write the key. */
  async interfere(): Promise<void> {
    const cluster = this.#cluster;
    const started = await cluster.begin(cluster.client(1), 'an append', async () => {
      await this.#reader?.append(KEY, cluster.token());
    });
    this.#tasks.push(started);
    await cluster.sleep(POLL_MS);
  }

  #read(): Promise<void> {
    return this.#cluster.run(this.#cluster.client(1), 'a look', async (machine) => {
      this.#reader ??= machine.makeClerk();
      this.#version = (await this.#reader.get(KEY)).version;
    });
  }
}

/** Tests one fault at one event of one operation. */
export const singleFaultWorlds = defineGeneralTest<Cluster, number>({
  id: 'kv/C/single-fault-worlds',
  title: 'One fault at one event',
  about:
    'A clerk repeats each kind of operation. Each time, one fault hits one kind of message or disk write, and ' +
    'then nothing else happens. The operation must end and take effect once, and one more must succeed. The ' +
    'servers take frequent snapshots, so check that a snapshot has everything that a retry needs (Raft §7, §8).',
  points: 0.5,
  servers: 3,
  network: reliable,
  situations: { [SINGLE_FAULT_SITUATION]: 'always' },
  timeLimitMs: 600_000,
  plan: (draw) => draw.pick([1, 1, 300]),
  world: (maxLogBytes) => ({ settings: { clients: 2, maxLogBytes } }),
  async run(cluster) {
    cluster.pollEvery(POLL_MS);
    await cluster.waitForLeader();
    const operations = new Operations(cluster);
    for (const operation of singleOperations(() => cluster.token())) {
      const isFirst = cluster.draw.chance(0.3);
      const hits = await aimFaults(cluster.world, {
        prepare: () => operations.prepare(operation, isFirst),
        groupOf: (node) => (cluster.servers.includes(node) ? cluster.servers : []),
        faults: [...FAULTS, overtaken(() => operations.interfere())],
        trials: TRIALS,
        withinMs: SETTLE_MS,
        lingerMs: 0,
      });
      if (hits > 0) cluster.reached(SINGLE_FAULT_SITUATION);
    }
  },
});
