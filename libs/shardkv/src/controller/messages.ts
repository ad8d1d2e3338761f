import type { ShardConfiguration } from '@lockstep/api';
import type { NotLeader } from '@lockstep/rsm';
import type { Change } from './configurations.ts';

/** An entry in the controller's log: a change, with the session information needed to apply it only once. */
export interface ChangeInSession {
  readonly administrator: string;
  /** The change's number within the administrator's session. A retry uses the same number. */
  readonly sequence: number;
  /** The administrator has received the results of all its changes before this number. */
  readonly settledBelow: number;
  readonly change: Change;
}

/** The number of the configuration that a change created, or `settled` if the request is a late duplicate. */
export type ChangeResult =
  | { readonly kind: 'changed'; readonly number: number }
  | { readonly kind: 'settled' };

/** The RPCs that the controller's servers handle. */
export interface ControllerRpc {
  change(command: ChangeInSession): Promise<ChangeResult | NotLeader>;
  /** A linearizable read. */
  query(args: { readonly number?: number }): Promise<ConfigurationReply | NotLeader>;
  /** Returns the next few configurations after number `after`, if this server has them. */
  following(args: { readonly after: number }): Promise<readonly ShardConfiguration[]>;
  /** Returns this server's latest configuration, if it's newer than number `after`. */
  latest(args: { readonly after: number }): Promise<ShardConfiguration | undefined>;
}

/** The reply to a query. */
export interface ConfigurationReply {
  readonly kind: 'configuration';
  readonly configuration: ShardConfiguration;
}
