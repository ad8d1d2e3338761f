import { compose, labrpc, type NetworkModel } from '@lockstep/test-harness/faults';
import type { Lcg } from '@lockstep/test-harness/services';
import type { StoreRun } from '../run.ts';
import type { Clients } from './clients.ts';

/** What a test of `kvsrv` works with. Its code runs on the clerks' machine. */
export interface Stage {
  readonly clients: Clients;
  readonly random: Lcg;
  /** Returns a unique value. */
  readonly token: () => string;
  /** Switches to labrpc's unreliable network. */
  readonly loseMessages: () => Promise<void>;
  /** Returns the bytes on the heaps that the year's tests measure. */
  readonly heap: () => Promise<number>;
}

/** The code of a test. */
export type Script = (stage: Stage) => Promise<void>;

/** A message that a test makes the network lose: the next one of its kind, after `skip` others. */
export interface Loss {
  readonly of: 'request' | 'reply';
  skip?: number;
  /** The later ones are lost too. */
  readonly isOutage?: true;
  /** Delays the caller's retry, as the unreliable network may. */
  readonly delayMs?: number;
}

/** What the server and the clerks of one run share with the test. */
export interface SingleRun extends StoreRun {
  clients?: Clients;
  hasLocks?: true;
  loss?: Loss | undefined;
}

/** Returns a reliable network that loses a run's chosen message. As in labrpc, the call then fails at once. */
export function aimedLoss(current: () => SingleRun): NetworkModel {
  const decide =
    (kind: Loss['of']): NetworkModel['request'] =>
    (fate) => {
      const { loss } = current();
      if (loss?.of !== kind) return;
      loss.skip = (loss.skip ?? 0) - 1;
      if (loss.skip === -1 || loss.isOutage === true)
        Object.assign(fate, { lost: true, failAfterUs: fate.delayUs + 1000 * (loss.delayMs ?? 0) });
    };
  const aimed = { request: decide('request'), reply: decide('reply'), unreachable: () => undefined };
  return compose(labrpc(), { name: 'aimed loss', effects: [], ...aimed });
}
