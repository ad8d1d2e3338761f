import { FileError, RpcError } from '@lockstep/api';
import type { FileStore, Host, NodeId } from '@lockstep/api';
import { OutputLost } from './errors.ts';
import type { Cancellation } from './cancellation.ts';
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
  workerTimeoutMs: number,
  cancellation: Cancellation,
): Fetch {
  const lost = ({ node }: Source, unreachable?: NodeId): OutputLost => {
    const onThatNode = assignment.sources.filter((source) => source.node === node);
    const maps = onThatNode.map(({ map, attempt }) => ({ task: map, attempt }));
    return new OutputLost(maps, unreachable);
  };
  const ask = (source: Source, args: FetchArgs, timeoutMs: number): Promise<FetchReply> =>
    source.node === host.id
      ? serveFetch(local, args)
      : host.peer<WorkerRpc>(source.node).fetch(args, { timeoutMs });
  return async (source, offset, length) => {
    const deadline = host.clock.now() + workerTimeoutMs;
    for (;;) {
      cancellation.check();
      try {
        const { bytes } = await ask(source, { file: source.file, offset, length }, workerTimeoutMs);
        // The worker replied, but no longer has the data, so retrying can't help.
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
