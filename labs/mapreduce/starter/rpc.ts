import type { NodeId } from '@lockstep/api';

/*
 * The RPCs between the coordinator and the workers. This is only a starting point: nothing else talks to them, so
 * change it as you like. Messages must be plain data.
 */

/** The RPCs that the coordinator offers. */
export interface CoordinatorRpc {
  requestTask(args: RequestTaskArgs): RequestTaskReply;
}

export interface RequestTaskArgs {
  readonly worker: NodeId;
}

export type RequestTaskReply =
  | {
      readonly kind: 'map';
      readonly task: number;
      readonly path: string;
      readonly start: number;
      readonly end: number;
    }
  | { readonly kind: 'reduce'; readonly task: number }
  | { readonly kind: 'wait' }
  | { readonly kind: 'exit' };

/** The RPCs with which reduce workers fetch intermediate data from a worker's local disk. */
export interface WorkerRpc {
  fetch(args: FetchArgs): Promise<FetchReply>;
}

export interface FetchArgs {
  readonly path: string;
  readonly offset: number;
  readonly length: number;
}

export interface FetchReply {
  readonly bytes: Uint8Array;
}
