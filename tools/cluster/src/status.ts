import type { Host, NodeId } from '@lockstep/api';
import { REDIS_VERSION } from './redis/connection.ts';

/** A server's own view of its role. */
export interface ServerStatus {
  readonly term: number;
  readonly isLeader: boolean;
}

interface StatusRpc {
  status(): ServerStatus;
}

/** The RPC scope for status requests. */
const CLUSTER = 'cluster';

/** A server that doesn't respond within this time counts as down. */
const ANSWER_WITHIN_MS = 200;

/** Lets other processes of the cluster ask for this server's status. */
export function serveStatus(host: Host, status: () => ServerStatus): void {
  const service: StatusRpc = {
    status: () => {
      const { term, isLeader } = status();
      return { term, isLeader };
    },
  };
  host.scope(CLUSTER).serve(service);
}

/** Builds the reply to INFO: the fields that Redis clients expect, plus each server's role. */
export async function describeCluster(
  host: Host,
  servers: readonly NodeId[],
  { port, clients }: { readonly port: number; readonly clients: number },
): Promise<string> {
  const lines = await Promise.all(
    servers.map(async (id) => {
      try {
        const peer = host.scope(CLUSTER).peer<StatusRpc>(id);
        const { term, isLeader } = await peer.status(undefined, { timeoutMs: ANSWER_WITHIN_MS });
        return `server_${id}:role=${isLeader ? 'leader' : 'follower'},term=${term}`;
      } catch {
        return `server_${id}:role=down`;
      }
    }),
  );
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
