import {
  DEFAULT_CALL_TIMEOUT_MS,
  encode,
  NotPlainData,
  RpcError,
  type CallOptions,
  type CancelSignal,
  type Clock,
  type NodeId,
} from '@lockstep/api';
import { describeThrown } from '../describe-thrown.ts';
import type { BootLifetime } from '../boot-lifetime.ts';
import type { HostLimits } from '../limits.ts';
import { handled, never } from '../promises.ts';
import type { Outcome } from './exchange.ts';
import { decodeValue } from './messages.ts';
import type { Network } from './network.ts';
import type { PeerLink } from './peer-link.ts';

/** The components of a node that are needed to make a call. */
export interface CallParts {
  readonly lifetime: BootLifetime;
  readonly clock: Clock;
  readonly limits: HostLimits;
  readonly network: Network;
}

/** The method that a call goes to. */
export interface CallTarget {
  readonly peer: NodeId;
  readonly scope: string;
  readonly method: string;
}

/** The maximum size of a request's envelope, without the scope and method names. */
const ENVELOPE_BYTES = 64;
/** The maximum number of UTF-8 bytes per UTF-16 code unit. */
const BYTES_PER_UNIT = 3;

/** Starts a call. The promise counts as handled, and never settles if the node stops. */
export function startCall(
  parts: CallParts,
  target: CallTarget,
  args: unknown,
  options: CallOptions = {},
): Promise<unknown> {
  if (!parts.lifetime.isAlive) return never();
  try {
    const link = parts.network.link(target.peer);
    if (link === undefined) throw refusal(target, `there is no node "${target.peer}"`);
    const timeoutMs = checkTimeout(target, options.timeoutMs);
    const { signal } = options;
    if (signal?.aborted === true)
      throw new RpcError('cancelled', `${target.method}: the signal was aborted before the call`);
    const encoded = encodeArguments(target, args, parts.limits);
    return handled(new Call(parts, target).run(link, encoded, timeoutMs, signal));
  } catch (error) {
    const failure = error instanceof RpcError ? error : refusal(target, describeThrown(error));
    reportIfPermanent(parts, target, failure);
    return handled(Promise.reject(failure));
  }
}

function reportIfPermanent({ network }: CallParts, { peer, method }: CallTarget, error: RpcError): void {
  if (error.code === 'invalid-argument' || error.code === 'unknown-method')
    network.report(`${method} to ${peer}`, error);
}

function refusal({ method }: CallTarget, why: string): RpcError {
  return new RpcError('invalid-argument', `${method}: ${why}`);
}

function checkTimeout(target: CallTarget, timeoutMs = DEFAULT_CALL_TIMEOUT_MS): number {
  if (typeof timeoutMs === 'number' && timeoutMs > 0 && timeoutMs < Infinity) return timeoutMs;
  throw refusal(target, `timeoutMs must be a positive number of milliseconds, not ${String(timeoutMs)}`);
}

function encodeArguments(target: CallTarget, args: unknown, limits: HostLimits): Uint8Array {
  let encoded: Uint8Array;
  try {
    encoded = encode(args, 'args');
  } catch (error) {
    throw refusal(target, error instanceof NotPlainData ? error.message : describeThrown(error));
  }
  const names = target.scope.length + target.method.length;
  if (encoded.length + BYTES_PER_UNIT * names + ENVELOPE_BYTES > limits.maxFrameBytes) {
    throw refusal(
      target,
      `the arguments have ${encoded.length} bytes, but the message limit is ${limits.maxFrameBytes}: send ` +
        'less at a time',
    );
  }
  return encoded;
}

class Call {
  readonly #parts: CallParts;
  readonly #target: CallTarget;

  constructor(parts: CallParts, target: CallTarget) {
    this.#parts = parts;
    this.#target = target;
  }

  /** The reply, the deadline or the signal ends the call, whichever comes first. */
  run(
    link: PeerLink,
    args: Uint8Array,
    timeoutMs: number,
    signal: CancelSignal | undefined,
  ): Promise<unknown> {
    const { peer, scope, method } = this.#target;
    return new Promise((resolve, reject) => {
      const cleanUp = (): void => {
        withdraw();
        deadline.cancel();
        signal?.removeEventListener('abort', cancel);
      };
      const fail = (error: RpcError): void => {
        cleanUp();
        reportIfPermanent(this.#parts, this.#target, error);
        if (this.#parts.lifetime.isAlive) reject(error);
      };
      const cancel = (): void =>
        fail(new RpcError('cancelled', `${method} to ${peer}: the caller cancelled the call`));
      const withdraw = link.submit({
        request: { scope, method, args },
        settle: (outcome) => {
          const end = this.#read(outcome);
          if (end.error !== undefined) return fail(end.error);
          cleanUp();
          if (this.#parts.lifetime.isAlive) resolve(end.value);
        },
      });
      const deadline = this.#parts.clock.after(timeoutMs, () =>
        fail(new RpcError('unavailable', `${method} to ${peer}: no reply within ${timeoutMs} ms`)),
      );
      signal?.addEventListener('abort', cancel);
    });
  }

  #read(outcome: Outcome): { readonly value?: unknown; readonly error?: RpcError } {
    const { peer, method } = this.#target;
    const failed = (code: RpcError['code'], reason: string): { readonly error: RpcError } => ({
      error: new RpcError(code, `${method} to ${peer}: ${reason}`),
    });
    if (!outcome.ok) return failed(outcome.code, outcome.reason);
    try {
      return { value: decodeValue(outcome.result) };
    } catch (error) {
      return failed('unavailable', `the reply can't be read: ${describeThrown(error)}`);
    }
  }
}

/** Creates a typed client. Each of its methods calls the same method in the peer's scope. */
export function makeClient(parts: CallParts, peer: NodeId, scope: string): object {
  const methods = new Map<string, object>();
  return new Proxy(Object.freeze({}), {
    get: (_target, method) => {
      // An awaited client must not look like a promise.
      if (typeof method !== 'string' || method === 'then') return undefined;
      return methods.getOrInsertComputed(method, () =>
        Object.freeze((args: unknown, options?: CallOptions) =>
          startCall(parts, { peer, scope, method }, args, options),
        ),
      );
    },
  });
}
