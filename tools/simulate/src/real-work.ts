/* Notices asynchronous work that Node does outside the simulation, whichever module starts it. */
import type { NodeId } from '@lockstep/api';
import { AsyncResource, createHook } from 'node:async_hooks';
import type { Problem } from './audit.ts';
import { framesOf, TOOLING } from './errors.ts';

/** The problem's name. */
export const REAL_WORK = 'real async work';

/** These run before the simulator's next event. */
const SIMULATED = new Set(['PROMISE', 'TickObject', 'Microtask']);
/** Code never awaits a line of output, and a synchronous function has already finished. */
const HARMLESS = /node:internal\/(console|streams\/writable|bootstrap|modules)|Sync\b|\bsync[A-Z]/;
/** Enough to get past Node's own frames. */
const FRAMES = 40;

let started: { readonly resource: object; readonly origin: Error }[] = [];

const hook = createHook({
  init(_id, type, _trigger, resource) {
    if (SIMULATED.has(type) || resource instanceof AsyncResource) return;
    const limit = Error.stackTraceLimit;
    Error.stackTraceLimit = FRAMES;
    started.push({ resource, origin: new Error(type) });
    Error.stackTraceLimit = limit;
  },
});

/** Runs simulated code, and collects the work that it starts. */
export function watchingRealWork(body: () => void): void {
  hook.enable();
  try {
    body();
  } finally {
    hook.disable();
    started = [];
  }
}

/** Returns the stack of any real work that the user's code has started since the last call. */
export function takeRealWork(): Error | undefined {
  if (started.length === 0) return undefined;
  return started.splice(0).find(({ resource, origin }) => hasCallback(resource) && isUsers(origin))?.origin;
}

/** Node also makes a resource for some synchronous calls, such as `crypto.sign`. */
function hasCallback(resource: object): boolean {
  return Object.values(resource).some((value) => typeof value === 'function');
}

function isUsers(origin: Error): boolean {
  for (const frame of framesOf(origin).slice(1)) {
    if (/[( ]node:/.test(frame)) {
      if (HARMLESS.test(frame) || frame.includes('task_queues')) return false;
    } else if (/:\d+/.test(frame)) return !TOOLING.test(frame);
  }
  return false;
}

/** Describes real work by a node, or by the script. */
export function realWork(node: NodeId | undefined, origin: unknown): Problem {
  const message =
    `${node ?? 'The script'} started real asynchronous work, which can't finish in virtual time. ` +
    'Use a synchronous function, or do the work before you call simulate(). ' +
    "If a module saves a timer function, import it with loadLibrary(() => import('name')).";
  return { name: REAL_WORK, message, node, origin };
}
