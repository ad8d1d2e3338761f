import type { StoreInput } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import type { OperationCalled, OperationReturned, StatusChanged } from '@lockstep/test-harness/services';
import type { Config } from './config.ts';
import type { Outcome, Request } from './driver.ts';

/** What this lab's judges observe: the calls and results of clerks and controllers, but no internal state. */
export type ReshardObservation =
  | OperationCalled<StoreInput>
  | OperationReturned<Outcome>
  | ControllerCalled
  | ControllerReturned
  | StatusChanged;

/** The test calls a controller. */
export interface ControllerCalled {
  readonly kind: 'asked';
  readonly text: Sentence;
  readonly request: Request;
}

/** A controller's method returns. Only a query has a configuration. */
export interface ControllerReturned {
  readonly kind: 'told';
  readonly text: Sentence;
  readonly config?: Config;
}
