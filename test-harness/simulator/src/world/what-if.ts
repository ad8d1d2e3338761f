import type { NodeId } from '@lockstep/api';
import type { MessageFate } from '../faults/network-model.ts';

/** A crash that the user added to the run. */
export interface RequestedCrash {
  readonly node: NodeId;
  readonly atUs: number;
  /** When the node boots again. */
  readonly backUs: number;
}

/**
 * The changes that a user makes to a run. The run stays the same up to the first change. A failure file stores them
 * among its overrides:
 *
 * - `lose:n1>n2#17` drops a message.
 * - `delay:n1>n2#17` delays it by the value, in ms.
 * - `crash:n3:1250000` crashes n3 at that time (µs). The value is the downtime in ms.
 * - `timer:n2:45` moves timer 45 of n2. The value is the time in µs.
 */
export class WhatIf {
  readonly crashes: readonly RequestedCrash[];
  readonly #overrides: Readonly<Record<string, number>>;

  private constructor(overrides: Readonly<Record<string, number>>) {
    this.#overrides = overrides;
    this.crashes = Object.entries(overrides).flatMap(([name, downMs]) => {
      const [, node, at] = /^crash:(.+):(\d+)$/.exec(name) ?? [];
      if (node === undefined) return [];
      const atUs = Number(at);
      return [{ node, atUs, backUs: atUs + Math.max(1, Math.round(downMs * 1000)) }];
    });
  }

  /** Returns `undefined` if there are no changes, so that ordinary runs pay nothing. */
  static of(overrides: Readonly<Record<string, number>> = {}): WhatIf | undefined {
    const isWanted = Object.keys(overrides).some((name) => /^(lose|delay|crash|timer):/.test(name));
    return isWanted ? new WhatIf(overrides) : undefined;
  }

  /** If the user has crashed this node and it isn't back yet, returns when it boots again. */
  backUs(node: NodeId, nowUs: number): number | undefined {
    return this.crashes.find((one) => one.node === node && one.atUs <= nowUs && nowUs <= one.backUs)?.backUs;
  }

  /** Applies the changes to a message. `message` is its id in the trace. */
  refine(fate: MessageFate, message: string): void {
    if (this.#overrides[`lose:${message}`] !== undefined) {
      fate.lost = true;
      fate.failAfterUs = undefined;
      fate.copies.length = 0;
    }
    const delayMs = this.#overrides[`delay:${message}`];
    if (delayMs !== undefined) fate.delayUs += Math.max(0, Math.round(delayMs * 1000));
  }

  /** Returns when a timer fires. Without a change, that is `dueUs`. */
  timerDueUs(node: NodeId, number: number, dueUs: number, nowUs: number): number {
    const wanted = this.#overrides[`timer:${node}:${number}`];
    return wanted === undefined ? dueUs : Math.max(nowUs, wanted);
  }
}
