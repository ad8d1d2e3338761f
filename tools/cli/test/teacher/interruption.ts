/** How a command is stopped: Ctrl-C lets it finish up, and a kill ends all its writes. */
export interface Stop {
  readonly by: 'Ctrl-C' | 'kill';
  /** How many writes it gets to make first. */
  readonly after: number;
}

let planned: { readonly stop: Stop; readonly others: readonly unknown[]; writes: number } | undefined;

/** Wraps a function of `node:fs`, so that a command can be stopped before each call. */
export function stoppable<T extends (path: never, ...rest: never[]) => unknown>(write: T): T {
  return ((path, ...rest) => {
    // The lock of a killed process is taken over, but this process lives on.
    if (
      planned !== undefined &&
      !/\.lock|lockstep-course-/.test(String(path)) &&
      planned.writes++ >= planned.stop.after
    ) {
      const { stop, others } = planned;
      const handlers = process.listeners('SIGINT').filter((one) => !others.includes(one));
      if (stop.by === 'kill' || handlers.length === 0) throw new Error('killed');
      planned = undefined;
      for (const handler of handlers) handler('SIGINT');
    }
    return write(path, ...rest);
  }) as T;
}

/** Runs a command. Returns its exit status, or `undefined` if it was killed. */
export async function stopped(
  stop: Stop | undefined,
  command: () => Promise<number> | number,
): Promise<number | undefined> {
  planned = stop && { stop, others: process.listeners('SIGINT'), writes: 0 };
  try {
    return await command();
  } catch (error) {
    if (String(error).includes('killed')) return undefined;
    throw error;
  } finally {
    planned = undefined;
  }
}
