import type { KvEntry } from '@lockstep/api';

/*
 * The RPCs that a group receives from clerks and controllers. This is only a starting point: nothing else calls them,
 * so change it as you like. Messages must be plain data.
 */

/** A conditional write. */
export interface PutIf {
  readonly kind: 'put-if';
  readonly key: string;
  readonly value: string;
  readonly version: number;
}

/** A clerk's request. */
export type Operation = { readonly kind: 'get'; readonly key: string } | PutIf;

/** A request to a group. Part A: add the controller's requests. */
export type Command = Operation;

/** The result of a command. */
export type Result =
  | { readonly kind: 'entry'; readonly entry: KvEntry }
  | { readonly kind: 'written'; readonly version: number }
  | { readonly kind: 'rejected' }
  | { readonly kind: 'wrong-group' };

/** The RPCs that a group's server offers. */
export interface GroupRpc {
  execute(command: Command): Promise<Result>;
}
