import type { NetworkModel } from '@lockstep/test-harness/faults';
import type { StoreRun } from '../run.ts';
import type { Clients } from './clients.ts';

/** A message that a test makes the network lose: the next one of its kind, after `skip` others. */
export interface Loss {
  readonly of: 'request' | 'reply';
  skip?: number;
  /** Delays the caller's retry, as the unreliable network may. */
  readonly delayMs?: number;
}

/** What the server and the clerks of one run share with the test. */
export interface SingleRun extends StoreRun {
  clients?: Clients;
  hasLocks?: true;
  loss?: Loss | undefined;
}

/** Returns the network that loses a run's chosen message. As in labrpc, the call then fails at once. */
export function aimedLoss(current: () => SingleRun): NetworkModel {
  const decide =
    (kind: Loss['of']): NetworkModel['request'] =>
    (fate) => {
      const { loss } = current();
      if (loss?.of !== kind) return;
      loss.skip = (loss.skip ?? 0) - 1;
      if (loss.skip === -1)
        Object.assign(fate, { lost: true, failAfterUs: fate.delayUs + 1000 * (loss.delayMs ?? 0) });
    };
  return {
    name: 'aimed loss',
    effects: [],
    request: decide('request'),
    reply: decide('reply'),
    unreachable: () => undefined,
  };
}
