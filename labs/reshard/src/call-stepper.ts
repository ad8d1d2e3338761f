import { encode, type NodeId } from '@lockstep/api';
import { CONFIGURATIONS, groupOf } from './names.ts';

/** A call that a client is about to make, to a group or to the store for configurations. */
export interface OutgoingCall {
  readonly to: NodeId;
  readonly method: string;
  readonly args: unknown;
  /** True if it writes to the store for configurations. */
  readonly isStoreWrite?: boolean;
}

/**
 * Delays a controller's calls, so that a test can stop it at any of them. To send a group the same request again
 * isn't another call.
 */
export class CallStepper {
  readonly held: (OutgoingCall & { readonly send: () => void })[] = [];
  readonly #made = new Set<string>();
  #allowed = Infinity;

  /** Lets this many more calls through. */
  allow(calls: number): void {
    this.#allowed = calls;
    for (const { send, ...call } of this.held.splice(0)) this.pass(call, send);
  }

  /** Makes a call now, or once it's allowed. */
  pass(call: OutgoingCall, send: () => void): void {
    if (this.#allowed === Infinity) return send();
    const name = encode([groupOf(call.to), call.method, call.args]).join();
    const isRetry = groupOf(call.to) !== CONFIGURATIONS && this.#made.has(name);
    if (!isRetry && this.#allowed === 0) return void this.held.push({ ...call, send });
    if (!isRetry) this.#allowed--;
    this.#made.add(name);
    send();
  }
}
