import { RpcError } from '@lockstep/api';
import type { NodeId } from '@lockstep/api';
import type { DeferredAnswer, DeviceWorld } from '@lockstep/test-harness/suite';

/** Fails the calls of servers that can't reach a device. */
export class Refusals {
  /** How long a call takes to fail, in ms. */
  afterMs = 100;
  readonly #message: string;
  /**
   * Each boot reuses one error object. Creating thousands of stack traces would take longer than the rest of the run.
   */
  readonly #errors = new Map<string, RpcError>();

  constructor(message: string) {
    this.#message = message;
  }

  refuse(world: DeviceWorld | undefined, node: NodeId, boot: number, answer: DeferredAnswer): void {
    const caller = `${node}.${boot}`;
    const error = this.#errors.getOrInsertComputed(caller, () => new RpcError('unavailable', this.#message));
    world?.after(this.afterMs, () => answer.refuse(error));
  }
}
