import type { GroupId, NodeId, ShardConfiguration } from '@lockstep/api';
import type { TransactionsInput, TransactionsOutput } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import type { OperationCalled, OperationReturned, StatusChanged } from '@lockstep/test-harness/services';

/** What this lab's judges observe: the requests and answers of clients and administrators, but no internal state. */
export type ShardObservation =
  | OperationCalled<TransactionsInput>
  | OperationReturned<TransactionsOutput>
  | ControllerCalled
  | ControllerReturned
  | StatusChanged;

/** An administrator's request to a controller. */
export type AdminRequest =
  | { readonly op: 'join'; readonly groups: Readonly<Record<string, readonly NodeId[]>> }
  | { readonly op: 'leave'; readonly groups: readonly GroupId[] }
  | { readonly op: 'move'; readonly shard: number; readonly group: GroupId }
  | { readonly op: 'query'; readonly number?: number };

/** The number of the new configuration, or the configuration that a query returned. */
export type AdminResult = number | ShardConfiguration;

/** An administrator calls an operation. A test may have two controllers, each with its own history. */
export interface ControllerCalled {
  readonly kind: 'asked';
  readonly text: string | Sentence;
  readonly id: string;
  /** The controller's first server. */
  readonly controller: NodeId;
  readonly input: AdminRequest;
}

/** An administrator's operation returns. */
export interface ControllerReturned {
  readonly kind: 'told';
  readonly text: string | Sentence;
  readonly id: string;
  readonly controller: NodeId;
  readonly output: AdminResult;
}
