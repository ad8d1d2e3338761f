import * as ourCluster from '@lockstep/cluster';
import type { Leader, RunClusterOptions, Size } from '@lockstep/cluster';
import { RedisClients } from './redis.ts';
import type { RunningStore } from './store.ts';

/** A running Lockstep cluster. */
export interface RunningLockstep extends RunningStore, AsyncDisposable {
  readonly port: number;
  /** The process of each server and of the front end. */
  readonly pids: ReadonlyMap<string, number>;
  /** Kills a leader, like `kill -9`. It restarts a second later. */
  killLeader(): Failover;
}

/** What follows the kill of a leader. */
interface Failover {
  /** Resolves once its group has a leader of a later term. */
  replaced(): Promise<void>;
  /** Resolves once the killed server is up again. */
  restarted(): Promise<void>;
}

/** `@lockstep/cluster`, possibly of another checkout. */
export type ClusterModule = Pick<typeof ourCluster, 'referenceCode' | 'runCluster'>;

interface StartOptions extends Pick<RunClusterOptions, 'reads' | 'maxBytes'> {
  /** Default: that of this checkout. */
  readonly cluster?: ClusterModule;
  /** The lab whose reference is the replicated log. Default: `raft`. */
  readonly log?: string;
}

/** Starts the references as `lockstep run` does. */
export async function startLockstep(
  data: string,
  size: Size,
  { cluster = ourCluster, log = 'raft', ...options }: StartOptions = {},
): Promise<RunningLockstep> {
  const controller = new AbortController();
  const pids = new Map<string, number>();
  const leaders = new Map<string, Leader>();
  const up = new Set<string>();
  let port: number | undefined;
  const waiting: (() => void)[] = [];
  const changed = (): void => waiting.splice(0).forEach((wake) => wake());
  const outcome = cluster.runCluster({
    ...size,
    ...options,
    code: await codeFor(cluster, size.system, log),
    data,
    listenAt: { host: '127.0.0.1', port: 0 },
    signal: controller.signal,
    events: {
      started: (id, pid) => void pids.set(id, pid),
      listening: (at) => {
        port = at;
        changed();
      },
      leader: (group, leader) => {
        if (leader === undefined) leaders.delete(group);
        else leaders.set(group, leader);
        changed();
      },
      up: (id) => {
        up.add(id);
        changed();
      },
    },
  });
  const ended = outcome.then(({ end }) => Promise.reject(new Error(`the cluster has ${end}`)));
  ended.catch(() => undefined);
  const until = async (isSo: () => boolean): Promise<void> => {
    while (!isSo()) await Promise.race([new Promise<void>((resolve) => waiting.push(resolve)), ended]);
  };
  await until(() => port !== undefined && (leaders.size > 0 || size.system === 'dynamo'));
  const clients = new RedisClients(port ?? 0);
  const stop = async (): Promise<void> => {
    clients.close();
    controller.abort();
    await outcome;
  };
  return {
    port: port ?? 0,
    pids,
    connect: (count) => clients.connect(count),
    killLeader: () => {
      // Take the last group, because the controller's servers come first.
      const group = [...leaders.keys()].at(-1) ?? '';
      const { id, term } = leaders.get(group) ?? { id: '', term: 0 };
      const pid = pids.get(id);
      if (pid !== undefined) process.kill(pid, 'SIGKILL');
      up.delete(id);
      return {
        replaced: () => until(() => (leaders.get(group)?.term ?? 0) > term),
        restarted: () => until(() => pid === undefined || up.has(id)),
      };
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

async function codeFor(
  cluster: ClusterModule,
  system: string,
  log: string,
): Promise<RunClusterOptions['code']> {
  if (system === 'dynamo') return cluster.referenceCode(system);
  if (log === 'raft') return cluster.referenceCode(system, 'raft');
  const { [log]: below, ...above } = await cluster.referenceCode(system, log);
  if (below === undefined) throw new Error(`There is no log "${log}".`);
  return { ...above, raft: { bundle: below.bundle, source: `reference of ${log}` } };
}
