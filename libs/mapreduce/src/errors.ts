import type { NodeId } from '@lockstep/api';

/** The application threw an error. `record` is the number of the record or the key that caused it, if any. */
export class ApplicationFailed extends Error {
  override readonly name = 'ApplicationFailed';
  readonly record: number | string | undefined;

  constructor(thrown: unknown, record?: number | string) {
    super(thrown instanceof Error ? thrown.message : String(thrown));
    this.record = record;
  }
}

/** The output of some map tasks can't be fetched from the machine that produced it. */
export class OutputLost extends Error {
  override readonly name = 'OutputLost';
  readonly maps: readonly { readonly task: number; readonly attempt: string }[];
  /** The machine's id, if the problem is that it doesn't respond. */
  readonly unreachable: NodeId | undefined;

  constructor(maps: OutputLost['maps'], unreachable?: NodeId) {
    super('map output is lost');
    this.maps = maps;
    this.unreachable = unreachable;
  }
}

/** The attempt is no longer needed. */
export class AttemptAbandoned extends Error {
  override readonly name = 'Abandoned';
}

/** Runs an application function, and wraps any error in {@link ApplicationFailed}. */
export function guarded<T>(run: () => T, record?: number | string): T {
  try {
    return run();
  } catch (error) {
    throw new ApplicationFailed(error, record);
  }
}
