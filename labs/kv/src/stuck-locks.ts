import type { NodeId } from '@lockstep/api';
import type { PendingWork } from '@lockstep/test-harness/suite';
import type { Locker } from './locker.ts';
import { say } from './words.ts';

/** A lock handle, and the boot of the machine that has it. */
export interface Handle {
  readonly locker: Locker;
  readonly client: NodeId;
  readonly hasCrashed: boolean;
}

/** Finds a `release` that hasn't returned, or a client that still waits for a free lock. */
export function stuckLock(handles: readonly Handle[]): PendingWork | undefined {
  const busy = handles.filter(({ locker }) => locker.state !== 'idle');
  // A client that crashed in `acquire` or `release` may hold its lock forever.
  const holders = busy.filter(({ locker, hasCrashed }) => hasCrashed || locker.state === 'holding');
  const taken = new Set(holders.map(({ locker }) => locker.name));
  const running = busy.filter(({ hasCrashed }) => !hasCrashed);
  const releasing = running.find(({ locker }) => locker.state === 'releasing');
  const stuck = releasing ?? running.find(({ locker }) => !taken.has(locker.name));
  if (stuck === undefined) return undefined;
  const values = { client: stuck.client, lock: stuck.locker.name };
  return { what: say(releasing ? 'undone/release' : 'undone/acquire', values), actors: [stuck.client] };
}
