import type { StoreInput, StoreOutput } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import type { AbandonEvent } from '@lockstep/test-harness/explain';
import type { OperationCalled, OperationReturned, StatusChanged } from '@lockstep/test-harness/services';

/** What this lab's judges observe: clients' requests and answers, but no internal state. */
export type KvObservation =
  | OperationCalled<StoreInput>
  | OperationReturned<StoreOutput>
  | Unknown
  | LockChanged
  | StatusChanged
  | ContractViolated
  | AbandonEvent
  | UnknownOutcomeInjected;

/** The test has made a lock's write throw `OutcomeUnknown`. Only explanations see this. */
export interface UnknownOutcomeInjected {
  readonly kind: 'doubted';
  readonly key: string;
}

/** An operation threw `OutcomeUnknown`. The judges treat it as still running: it may take effect later. */
export interface Unknown {
  readonly kind: 'unknown';
  readonly text: string | Sentence;
}

/** A client has acquired a lock, or is about to release it. */
export interface LockChanged {
  readonly kind: 'acquired' | 'releasing';
  readonly text: string | Sentence;
  readonly lock: string;
  readonly holder: string;
}

/** The implementation returned something that the contract forbids. `what` describes it. */
export interface ContractViolated {
  readonly kind: 'misused';
  readonly what: string | Sentence;
}
