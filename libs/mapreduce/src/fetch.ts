import { FileError, RpcError } from '@lockstep/api';
import type { FileStore, Host, NodeId } from '@lockstep/api';
import { OutputLost } from './errors.ts';
import type { Lease } from './lease.ts';
import type { FetchArgs, FetchReply, ReduceAssignment, Source, WorkerRpc } from './messages.ts';
import type { Fetch } from './reduce-task.ts';

/** The delay before a failed fetch is retried. */
const RETRY_MS = 50;

/** Reads one block from the local disk for a reduce worker. Returns no bytes if the file doesn't exist. */
export async function serveFetch(local: FileStore, { file, offset, length }: FetchArgs): Promise<FetchReply> {
  try {
    return { bytes: await local.read(file, offset, length) };
  } catch (error) {
    if (error instanceof FileError && error.code === 'not-found') return { bytes: undefined };
    throw error;
  }
}

/**
 * Returns a function that fetches map output from another worker or from the local disk. It keeps retrying an
 * unresponsive worker until the worker timeout has passed. If the worker never replies or the file is missing, the
 * attempt reports all the output it needs from that worker as lost.
 */
export function makeFetch(
  host: Host,
  local: FileStore,
  assignment: ReduceAssignment,
  patienceMs: number,
  lease: Lease,
): Fetch {
  const lost = ({ node }: Source, unreachable?: NodeId): OutputLost => {
    const there = assignment.sources.filter((source) => source.node === node);
    return new OutputLost(
      there.map(({ map, attempt }) => ({ task: map, attempt })),
      unreachable,
    );
  };
  const ask = (source: Source, args: FetchArgs, timeoutMs: number): Promise<FetchReply> =>
    source.node === host.id
      ? serveFetch(local, args)
      : host.peer<WorkerRpc>(source.node).fetch(args, { timeoutMs });
  return async (source, offset, length) => {
    const deadline = host.clock.now() + patienceMs;
    for (;;) {
      lease.check();
      try {
        const { bytes } = await ask(source, { file: source.file, offset, length }, patienceMs);
        if (bytes === undefined || bytes.length < length) throw lost(source);
        return bytes;
      } catch (error) {
        if (!(error instanceof RpcError)) throw error;
        if (host.clock.now() >= deadline) throw lost(source, source.node);
      }
      await host.clock.sleep(RETRY_MS);
    }
  };
}
