import type { GroupId, KvEntry, NodeId, ShardConfiguration } from '@lockstep/api';

/*
 * The RPCs between the controller, the groups and the clerks. This is only a starting point: nothing else talks to
 * them, so change it as you like. Messages must be plain data.
 */

/** A request to the controller. Add something that distinguishes a retry from a new command. */
export type ControllerCommand =
  | { readonly kind: 'query'; readonly number?: number }
  | { readonly kind: 'join'; readonly groups: Readonly<Record<string, readonly NodeId[]>> }
  | { readonly kind: 'leave'; readonly groups: readonly GroupId[] }
  | { readonly kind: 'move'; readonly shard: number; readonly group: GroupId };

/** The RPCs that a controller server offers. */
export interface ControllerRpc {
  /** Returns the configuration that was created or queried. */
  execute(command: ControllerCommand): Promise<ShardConfiguration>;
}

/** An operation on one key, as in the key/value lab. */
export interface Operation {
  readonly kind: 'get' | 'put' | 'append' | 'put-if';
  readonly key: string;
  readonly value?: string;
  readonly version?: number;
}

/** The RPCs that a group's server offers. Part B: add RPCs that move a shard between groups. */
export interface GroupRpc {
  execute(operation: Operation): Promise<KvEntry>;
}
