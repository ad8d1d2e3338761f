/* Notices asynchronous work that Node does outside the simulation, whichever module starts it. */
import type { NodeId } from '@lockstep/api';
import { AsyncResource, createHook } from 'node:async_hooks';
import type { Problem } from './audit.ts';
import { framesOf, TOOLING } from './errors.ts';

/** The problem's name. */
export const REAL_WORK = 'real async work';

/** These run before the simulator's next event. */
const SIMULATED = new Set(['TickObject', 'Microtask']);
/** These parse or read memory at once, or only watch the process. A DNS query has a kind of its own. */
const HARMLESS = /^(BLOBREADER|HTTPINCOMINGMESSAGE|HTTPCLIENTREQUEST|DNSCHANNEL|ELDHISTOGRAM|SIGNALWRAP)$/;
/** Node also makes these jobs for synchronous calls, such as `crypto.sign`. */
const CRYPTO_JOB =
  /^(ARGON2|CHECKPRIME|CIPHER|DERIVEBITS|HASH|KEY(EXPORT|GEN|PAIRGEN)|PBKDF2|RANDOM(BYTES|PRIME)|SCRYPT|SIGN)REQUEST$/;
/** Code never awaits a line of output, and a synchronous function has already finished. */
const HARMLESS_CALLER = /node:internal\/(console|streams\/writable|bootstrap|modules)|Sync\b|\bsync[A-Z]/;
/** Enough to get past Node's own frames. */
const FRAMES = 40;

interface Work {
  /** Node's name for the resource, or the function that started the work. */
  readonly kind: string;
  readonly resource: {
    readonly ondone?: unknown;
    readonly _destroyed?: boolean;
    unref?(): void;
    hasRef?(): boolean;
  };
  readonly origin: Error;
}

let started: Work[] = [];

const hook = createHook({
  trackPromises: false,
  init(_id, kind, _trigger, resource) {
    if (SIMULATED.has(kind) || HARMLESS.test(kind) || resource instanceof AsyncResource) return;
    noteRealWork(kind, resource);
  },
});

/** Notes work that may go on after the current event. */
export function noteRealWork(kind: string, resource: object = {}): void {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = FRAMES;
  started.push({ kind, resource, origin: new Error(kind) });
  Error.stackTraceLimit = limit;
}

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

/** Returns the first real work that the user's code has started since the last call. */
export function takeRealWork(): Work | undefined {
  if (started.length === 0) return undefined;
  const real = started.splice(0).filter((work) => !hasEnded(work) && isUsers(work.origin));
  // An open channel would keep the test runner from exiting.
  for (const { kind, resource } of real) if (kind === 'MESSAGEPORT') resource.unref?.();
  return real[0];
}

/** False for any kind that we don't know, such as an addon's. */
function hasEnded({ kind, resource, origin }: Work): boolean {
  if (kind === 'Timeout' || kind === 'Immediate') return resource._destroyed === true;
  // A port keeps the process alive once it listens. Sending is noted separately.
  if (kind === 'MESSAGEPORT') return resource.hasRef?.() !== true;
  // A job of WebCrypto has no callback.
  return (
    CRYPTO_JOB.test(kind) &&
    resource.ondone === undefined &&
    !origin.stack?.includes('node:internal/crypto/webcrypto')
  );
}

function isUsers(origin: Error): boolean {
  for (const frame of framesOf(origin).slice(2)) {
    if (/[( ]node:/.test(frame)) {
      if (HARMLESS_CALLER.test(frame)) return false;
    } else if (/:\d+/.test(frame)) return !TOOLING.test(frame);
  }
  return false;
}

/** Describes real work by a node, or by the script. */
export function realWork(node: NodeId | undefined, origin: unknown, kind?: string): Problem {
  const message =
    `${node ?? 'The script'} started real asynchronous work${kind ? ` (${kind})` : ''}, ` +
    "which can't finish in virtual time. " +
    'Send messages with host.peer(), use a synchronous function, or do the work before you call simulate(). ' +
    "If a module saves a timer function, import it with loadLibrary(() => import('name')).";
  return { name: REAL_WORK, message, node, origin };
}
