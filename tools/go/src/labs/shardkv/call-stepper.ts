import type { NodeId } from '@lockstep/api';
import { CONFIGURATIONS, groupOf } from './names.ts';

/** An RPC that a client is about to send. */
export interface Outgoing {
  readonly to: NodeId;
  readonly method: string;
  readonly args: unknown;
}

/**
 * Delays a controller's RPCs, so that a test can stop it at any of its calls. To send a group the same request again
 * isn't another call.
 */
export class CallStepper {
  readonly held: (Outgoing & { readonly send: () => void })[] = [];
  readonly #made = new Set<string>();
  #allowed = Infinity;

  /** Lets this many more calls through. */
  allow(calls: number): void {
    this.#allowed = calls;
    for (const { send, ...call } of this.held.splice(0)) this.pass(call, send);
  }

  /** Sends an RPC now, or once it's allowed. */
  pass(call: Outgoing, send: () => void): void {
    if (this.#allowed === Infinity) return send();
    const name = JSON.stringify([groupOf(call.to), call.method, call.args]);
    const isRetry = groupOf(call.to) !== CONFIGURATIONS && this.#made.has(name);
    if (!isRetry && this.#allowed === 0) return void this.held.push({ ...call, send });
    if (!isRetry) this.#allowed--;
    this.#made.add(name);
    send();
  }
}
