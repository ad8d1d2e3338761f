import { referenceCode, runCluster } from '@lockstep/cluster';
import type { RunClusterOptions, Size } from '@lockstep/cluster';
import { RedisClients } from './redis.ts';
import type { RunningStore } from './store.ts';

/** A running Lockstep cluster. */
export interface RunningLockstep extends RunningStore {
  readonly port: number;
  /** The process of each server and of the front end. */
  readonly pids: ReadonlyMap<string, number>;
  /** Kills a leader, like `kill -9`. It restarts a second later. */
  killLeader(): void;
}

/** Starts the references as `lockstep run` does. */
export async function startLockstep(
  data: string,
  size: Size,
  options: Pick<RunClusterOptions, 'reads' | 'maxBytes'> = {},
): Promise<RunningLockstep> {
  const controller = new AbortController();
  const pids = new Map<string, number>();
  const leaders = new Map<string, string>();
  let port: number | undefined;
  let changed = (): void => undefined;
  const outcome = runCluster({
    ...size,
    ...options,
    code: await referenceCode(size.system, 'raft'),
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
        else leaders.set(group, leader.id);
        changed();
      },
    },
  });
  const ended = outcome.then(({ end }) => Promise.reject(new Error(`the cluster has ${end}`)));
  ended.catch(() => undefined);
  const until = async (isSo: () => boolean): Promise<void> => {
    while (!isSo()) await Promise.race([new Promise<void>((resolve) => (changed = resolve)), ended]);
  };
  await until(() => port !== undefined && leaders.size > 0);
  const clients = new RedisClients(port ?? 0);
  return {
    port: port ?? 0,
    pids,
    connect: (count) => clients.connect(count),
    killLeader: () => {
      // Take the last group, because the controller's servers come first.
      const pid = pids.get([...leaders.values()].at(-1) ?? '');
      if (pid !== undefined) process.kill(pid, 'SIGKILL');
    },
    stop: async () => {
      clients.close();
      controller.abort();
      await outcome;
    },
  };
}
