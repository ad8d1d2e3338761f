import type { BootContext } from './types.ts';

/** Calls `BootContext.asWork`, or only `act` if the context doesn't come from the simulator. */
export function asWork<T>(context: Pick<BootContext, 'asWork'>, name: string, act: () => T): T {
  return context.asWork === undefined ? act() : context.asWork(name, act);
}
