/*
 * The RPCs between clerks and servers. This is only a starting point: nothing else talks to your clerks and servers,
 * so change it as you like. Messages must be plain data.
 */

/** An operation that a client requests. */
export interface Operation {
  readonly kind: 'get' | 'put' | 'append' | 'put-if';
  readonly key: string;
  /** For every kind except `get`. */
  readonly value?: string;
  /** For `put-if`: the version that the key must have. */
  readonly version?: number;
}

/** Part A, step 2: add something that distinguishes a retry from a new operation. */
export interface ExecuteArgs {
  readonly operation: Operation;
}

/** Part B: add a "not the leader" reply, perhaps with a hint about who is. */
export interface ExecuteReply {
  readonly value: string;
  readonly version: number;
}

/** The RPCs that a server offers to clerks. `host.peer<StoreRpc>(server)` returns a typed client. */
export interface StoreRpc {
  execute(args: ExecuteArgs): Promise<ExecuteReply>;
}
