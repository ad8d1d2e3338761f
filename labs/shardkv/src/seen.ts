import type { GroupId, NodeId, ShardConfiguration } from '@lockstep/api';
import type { TransactionsInput, TransactionsOutput } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import type { Called, Returned, StatusChanged } from '@lockstep/test-harness/services';

/** What this lab's judges observe: the requests and answers of clients and administrators, but no internal state. */
export type ShardSeen =
  | Called<TransactionsInput>
  | Returned<TransactionsOutput>
  | Asked
  | Told
  | StatusChanged;

/** An administrator's request to a controller. */
export type Administration =
  | { readonly op: 'join'; readonly groups: Readonly<Record<string, readonly NodeId[]>> }
  | { readonly op: 'leave'; readonly groups: readonly GroupId[] }
  | { readonly op: 'move'; readonly shard: number; readonly group: GroupId }
  | { readonly op: 'query'; readonly number?: number };

/** The number of the new configuration, or the configuration that a query returned. */
export type Administered = number | ShardConfiguration;

/** An administrator calls an operation. A test may have two controllers, each with its own history. */
export interface Asked {
  readonly kind: 'asked';
  readonly text: string | Sentence;
  readonly id: string;
  /** The controller's first server. */
  readonly controller: NodeId;
  readonly input: Administration;
}

/** An administrator's operation returns. */
export interface Told {
  readonly kind: 'told';
  readonly text: string | Sentence;
  readonly id: string;
  readonly controller: NodeId;
  readonly output: Administered;
}
