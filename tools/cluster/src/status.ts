import type { Host, NodeId, RaftStatus } from '@lockstep/api';
import { REQUEST_TIMEOUT_MS } from './redis/clerks.ts';
import { REDIS_VERSION } from './redis/connection.ts';
import type { Usage, UsageMeter } from './size/usage.ts';

/** A server's own view of its role. */
export interface ServerStatus {
  readonly term: number;
  readonly isLeader: boolean;
  readonly usage: Usage;
  /** True while the server waits for a snapshot to measure. */
  readonly isMeasuring: boolean;
}

/** What a caller can ask for along with a status. */
export interface StatusRequest {
  /** Makes a leader measure its state at the next opportunity. */
  readonly measure?: boolean;
  /** Announces that shards of up to this total size are moving. */
  readonly movingBytes?: number;
}

interface StatusRpc {
  status(request: StatusRequest | undefined): ServerStatus | undefined;
}

/** The RPC scope for status requests. */
const CLUSTER = 'cluster';

/** A server that doesn't respond within this time counts as down. */
const ANSWER_WITHIN_MS = 200;

/** Lets other processes of the cluster ask for this server's status. Without one, it counts as down. */
export function serveStatus(
  host: Host,
  status: () => RaftStatus | undefined,
  meter: UsageMeter,
  announce: (movingBytes: number) => void,
): void {
  const service: StatusRpc = {
    status: (request) => {
      const current = status();
      if (current === undefined) return undefined;
      const { term, isLeader } = current;
      if (isLeader && request?.measure === true) meter.request();
      if (request?.movingBytes !== undefined) announce(request.movingBytes);
      return { term, isLeader, usage: meter.usage, isMeasuring: meter.isWanted };
    },
  };
  host.scope(CLUSTER).serve(service);
}

/** Returns a server's status, or undefined if it doesn't respond. */
export async function askStatus(
  host: Host,
  id: NodeId,
  timeoutMs: number,
  request?: StatusRequest,
): Promise<ServerStatus | undefined> {
  const peer = host.scope(CLUSTER).peer<StatusRpc>(id);
  const status = await peer.status(request, { timeoutMs }).catch(() => undefined);
  // A peer that the servers refuse may send another shape. That must not crash the processes that ask it.
  return status?.usage === undefined ? undefined : status;
}

/** Returns the status of a group's leader, or undefined if it has none. */
export function askLeader(
  host: Host,
  servers: readonly NodeId[],
  request?: StatusRequest,
): Promise<ServerStatus | undefined> {
  return new Promise((resolve) => {
    const asked = servers.map(async (id) => {
      const status = await askStatus(host, id, REQUEST_TIMEOUT_MS / 2, request);
      if (status?.isLeader === true) resolve(status);
    });
    void Promise.all(asked).then(() => resolve(undefined));
  });
}

/** Returns an upper estimate of the size of a server's state. */
export function usedBy(status: Pick<ServerStatus, 'usage'> | undefined): number {
  return status === undefined ? 0 : status.usage.measured + status.usage.logged;
}

/** Builds the reply to INFO: the fields that Redis clients expect, plus each server's role. */
export async function describeCluster(
  host: Host,
  servers: readonly NodeId[],
  { port, clients }: { readonly port: number; readonly clients: number },
  maxBytes?: number,
): Promise<string> {
  const statuses = await Promise.all(servers.map((id) => askStatus(host, id, ANSWER_WITHIN_MS)));
  const lines = statuses.map((status, n) => {
    const role = status && `${status.isLeader ? 'leader' : 'follower'},term=${status.term}`;
    return `server_${servers[n]}:role=${role ?? 'down'}`;
  });
  // Leaders have the best figures, because only they measure on request.
  const leaders = statuses.filter((status) => status?.isLeader);
  const used = Math.max(...(leaders.length > 0 ? leaders : statuses).map(usedBy));
  const memory = [
    '# Memory',
    `used_memory:${used}`,
    `maxmemory:${maxBytes}`,
    'maxmemory_policy:noeviction',
    '',
  ];
  return [
    '# Server',
    `redis_version:${REDIS_VERSION}`,
    'redis_mode:standalone',
    `process_id:${process.pid}`,
    `tcp_port:${port}`,
    '',
    '# Clients',
    `connected_clients:${clients}`,
    '',
    ...(maxBytes === undefined ? [] : memory),
    '# Persistence',
    'loading:0',
    '',
    '# Replication',
    'role:master',
    'connected_slaves:0',
    '',
    '# Lockstep',
    ...lines,
    '',
  ].join('\r\n');
}
