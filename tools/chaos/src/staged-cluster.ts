import type { NodeId, Random } from '@lockstep/api';
import { FRONT_END, runCluster, topologyOf } from '@lockstep/cluster';
import type { RunClusterOptions } from '@lockstep/cluster';
import { describeProcessExit } from '@lockstep/host';
import { Redis } from 'ioredis';
import type { RedisAddress } from './clients/client.ts';
import { Stage } from './faults/stage.ts';
import type { Note } from './faults/stage.ts';

/** With two front ends, both sides of a partition can have clients. */
const FRONT_ENDS = 2;

const HOST = '127.0.0.1';

/** The options for a cluster that we start. */
export type ChaosCluster = Pick<RunClusterOptions, 'system' | 'code' | 'servers' | 'groups' | 'reads'>;

/** Thrown if the cluster stops on its own. */
export class ClusterFailed extends Error {
  override readonly name = 'ClusterFailed';
}

function sendCommand(at: RedisAddress | undefined, args: readonly string[]): Promise<unknown> {
  if (at === undefined) throw new RangeError('the cluster has no front end yet');
  const redis = new Redis({ ...at, enableReadyCheck: false, retryStrategy: () => null });
  // The call rejects too.
  redis.on('error', () => undefined);
  return redis.call('LOCKSTEP', ...args).finally(() => redis.disconnect());
}

/** A local cluster with fault injection. */
export class StagedCluster {
  readonly stage: Stage;
  readonly addresses: readonly RedisAddress[];
  /** The reason, if the cluster has stopped on its own. */
  failure: string | undefined;
  readonly #stop: () => Promise<void>;

  private constructor(stage: Stage, addresses: readonly RedisAddress[], stop: () => Promise<void>) {
    this.stage = stage;
    this.addresses = addresses;
    this.#stop = stop;
  }

  /**
   * Starts the cluster, and resolves when clients can connect.
   *
   * @param note called for every fault, and for processes that exit on their own.
   * @throws {@link ClusterFailed} if a process keeps crashing.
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
    const frontEnds = new Map<NodeId, RedisAddress>();
    let stage: Stage | undefined;
    const { promise: isReady, resolve: begin } = Promise.withResolvers<Stage>();
    const poll = (): void => {
      if (stage?.isWhole === true && frontEnds.size === FRONT_ENDS) begin(stage);
    };
    const command = (...args: string[]): Promise<unknown> => sendCommand(frontEnds.get(FRONT_END), args);
    const run = runCluster({
      ...cluster,
      data,
      listenAt: { host: HOST, port: 0 },
      frontEnds: FRONT_ENDS,
      takesFaults: (controls) => (stage = new Stage({ groups, frontEnds, random, controls, note, command })),
      signal: controller.signal,
      events: {
        started: (id) => stage?.started(id),
        group: (group, isRunning) => stage?.runs(group, isRunning),
        shard: (move) => stage?.moves(move),
        up: (id) => {
          stage?.isUp(id, true);
          poll();
        },
        listening: (port, id) => {
          frontEnds.getOrInsert(id, { host: HOST, port });
          poll();
        },
        leader: (group, leader) => {
          stage?.leads(group, leader);
          poll();
        },
        died: (id, exit) => {
          if (exit.signal !== 'SIGKILL') note(`${id} stopped: ${describeProcessExit(exit)}`);
          stage?.isUp(id, false);
        },
      },
    });
    const ended = run.then((outcome) => {
      if (outcome.end === 'failed')
        throw new ClusterFailed(`${outcome.id} keeps crashing: ${describeProcessExit(outcome.ending)}`);
    });
    const interrupt = (): void => controller.abort();
    signal.addEventListener('abort', interrupt);
    const ready = await Promise.race([isReady, ended]);
    signal.removeEventListener('abort', interrupt);
    if (ready === undefined) throw new ClusterFailed('it was interrupted');
    const staged = new StagedCluster(ready, [...frontEnds.values()], async () => {
      controller.abort();
      await ended.catch(() => undefined);
    });
    ended.catch((error: Error) => (staged.failure = error.message));
    return staged;
  }

  /** Stops all processes. */
  stop(): Promise<void> {
    return this.#stop();
  }
}
