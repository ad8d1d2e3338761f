import type { BootContext } from '@lockstep/test-harness/suite';
import type { JobSpec } from './job-board.ts';
import type { MapReduceObservation } from './seen.ts';

/** What the picture and the explainers need, and no judge does. */
export type TraceObservation =
  | ({ readonly kind: 'posting' } & Pick<JobSpec, 'job' | 'app' | 'blockBytes'>)
  | { readonly kind: 'disk-lost' | 'append-torn'; readonly node: string }
  | { readonly kind: 'appending' | 'renaming'; readonly path: string };

/** Returns a text that is equal for equal values, and has no newline. It accepts whatever an implementation passes. */
export function textOfValue(value: unknown): string {
  if (typeof value === 'number') return String(value);
  try {
    return JSON.stringify(value, withSortedFields) ?? 'undefined';
  } catch {
    // A cycle or a bigint must fail in the application, as it does without a record.
    return typeof value;
  }
}

/** An encoding may reorder an object's fields. */
function withSortedFields(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

type Port = Readonly<Record<string, (args: never) => Promise<unknown>>>;

/** In a run that keeps a record, reports the job and the files that a machine writes. The run stays the same. */
export function withTraceObservations(
  context: BootContext<MapReduceObservation>,
): BootContext<MapReduceObservation> {
  const peek = context.peek as ((observation: MapReduceObservation | TraceObservation) => void) | undefined;
  if (peek === undefined) return context;
  const { board, local, shared } = context.deps as Readonly<Record<string, Port>>;
  const read = (args: never): Promise<unknown> | undefined => {
    const reading = board?.['read']?.(args) as Promise<JobSpec> | undefined;
    void reading?.then(({ job, app, blockBytes }) =>
      peek({ kind: 'posting', job, app, ...(blockBytes && { blockBytes }) }),
    );
    return reading;
  };
  let lastPath: string | undefined;
  const watched = (store: Port | undefined): object => ({
    ...store,
    append: (args: { readonly path: string }) => {
      if (args.path !== lastPath) peek({ kind: 'appending', path: args.path });
      lastPath = args.path;
      return store?.['append']?.(args as never);
    },
    rename: (args: { readonly to: string }) => {
      peek({ kind: 'renaming', path: args.to });
      return store?.['rename']?.(args as never);
    },
  });
  return {
    ...context,
    deps: { ...context.deps, board: { read }, local: watched(local), shared: watched(shared) },
  };
}
