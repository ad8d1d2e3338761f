import type { NodeId, Random } from '@lockstep/api';
import { runCluster, topologyOf } from '@lockstep/cluster';
import type { RunClusterOptions } from '@lockstep/cluster';
import { describeEnding } from '@lockstep/host';
import type { RedisAddress } from './clients/client.ts';
import { Stage } from './faults/stage.ts';
import type { Note } from './faults/stage.ts';

/** Clients are at two places: when the cluster is cut in two, there are some on either side. */
const DOORS = 2;

const HOST = '127.0.0.1';

/** A cluster of our own. */
export type ChaosCluster = Pick<RunClusterOptions, 'system' | 'code' | 'servers' | 'groups' | 'reads'>;

/** A cluster that cannot be kept running. */
export class ClusterFailed extends Error {
  override readonly name = 'ClusterFailed';
}

/** A cluster of this machine, for faults to be caused in. */
export class StagedCluster {
  readonly stage: Stage;
  readonly addresses: readonly RedisAddress[];
  /** Why it has ended by itself, once it has. */
  failure: string | undefined;
  readonly #stop: () => Promise<void>;

  private constructor(stage: Stage, addresses: readonly RedisAddress[], stop: () => Promise<void>) {
    this.stage = stage;
    this.addresses = addresses;
    this.#stop = stop;
  }

  /**
   * Resolves when clients can connect.
   *
   * @param note is told of every fault, and of processes that have ended without one.
   * @throws {@link ClusterFailed} when a process cannot be kept running.
   */
  static async start(
    cluster: ChaosCluster,
    data: string,
    random: Random,
    note: Note,
    signal: AbortSignal,
  ): Promise<StagedCluster> {
    const controller = new AbortController();
    const groups = new Map(topologyOf(cluster).groups.map(({ name, servers }) => [name, servers]));
    const doors = new Map<NodeId, RedisAddress>();
    let stage: Stage | undefined;
    let begin: (stage: Stage) => void = () => undefined;
    const isReady = new Promise<Stage>((resolve) => (begin = resolve));
    const look = (): void => {
      if (stage?.isWhole === true && doors.size === DOORS) begin(stage);
    };
    const run = runCluster({
      ...cluster,
      data,
      listenAt: { host: HOST, port: 0 },
      frontEnds: DOORS,
      takesFaults: (controls) => (stage = new Stage({ groups, doors, random, controls, note })),
      signal: controller.signal,
      events: {
        started: (id) => stage?.started(id),
        up: (id) => {
          stage?.isUp(id, true);
          look();
        },
        listening: (port, id) => {
          if (!doors.has(id)) doors.set(id, { host: HOST, port });
          look();
        },
        leader: (group, leader) => {
          stage?.leads(group, leader);
          look();
        },
        died: (id, ending) => {
          if (ending.signal !== 'SIGKILL') note(`${id} stopped: ${describeEnding(ending)}`);
          stage?.isUp(id, false);
        },
      },
    });
    const ended = run.then((outcome) => {
      if (outcome.end === 'failed')
        throw new ClusterFailed(`${outcome.id} keeps crashing: ${describeEnding(outcome.ending)}`);
    });
    const interrupt = (): void => controller.abort();
    signal.addEventListener('abort', interrupt);
    const ready = await Promise.race([isReady, ended]);
    signal.removeEventListener('abort', interrupt);
    if (ready === undefined) throw new ClusterFailed('it was interrupted');
    const staged = new StagedCluster(ready, [...doors.values()], async () => {
      controller.abort();
      await ended.catch(() => undefined);
    });
    ended.catch((error: Error) => (staged.failure = error.message));
    return staged;
  }

  /** Ends all processes. */
  stop(): Promise<void> {
    return this.#stop();
  }
}
