import { FileError, RpcError } from '@lockstep/api';
import type { FileStore, Host, NodeId } from '@lockstep/api';
import { OutputLost } from './errors.ts';
import type { Cancellation } from './cancellation.ts';
import type { FetchArgs, FetchReply, ReduceAssignment, Source, WorkerRpc } from './messages.ts';
import type { Fetch } from './reduce-task.ts';

/** The delay before a failed fetch is retried. */
const RETRY_MS = 50;

/**
 * How many fetches an attempt has in flight. With thousands, the last ones would time out in a busy worker's queue, and
 * its map tasks would run again for nothing.
 */
export const MAX_FETCHES = 64;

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
  return bounded(async (source, offset, length) => {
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
  });
}

/** Lets {@link MAX_FETCHES} fetches run at once. The others wait, and their timeouts start only when they do. */
function bounded(fetch: Fetch): Fetch {
  const waiting: { readonly start: () => void; readonly fail: (error: unknown) => void }[] = [];
  let inFlight = 0;
  return async (source, offset, length) => {
    if (inFlight < MAX_FETCHES) inFlight++;
    else await new Promise<void>((start, fail) => waiting.push({ start, fail }));
    try {
      return await fetch(source, offset, length);
    } catch (error) {
      // The attempt can't succeed any more, so the others needn't wait for timeouts of their own.
      for (const { fail } of waiting.splice(0)) fail(error);
      throw error;
    } finally {
      const next = waiting.shift();
      if (next === undefined) inFlight--;
      else next.start();
    }
  };
}
