/**
 * The reason a call failed.
 *
 * - `unavailable`: no reply arrived in time. The request or reply may have been lost, or the node may be down, slow,
 *   disconnected or not serving yet. The outcome is **unknown**: the handler may have run, may be running, or may run
 *   later.
 * - `cancelled`: the caller's signal cancelled the call. The outcome is also unknown.
 * - `handler-failed`: the handler threw, or returned something that isn't plain data.
 * - `unknown-method`: the other node serves this scope, but has no such method.
 * - `invalid-argument`: the argument isn't plain data, or the options are invalid. Nothing was sent.
 */
export type RpcErrorCode =
  | 'unavailable'
  | 'cancelled'
  | 'handler-failed'
  | 'unknown-method'
  | 'invalid-argument';

/** Every failed call rejects with this error. */
export class RpcError extends Error {
  override readonly name = 'RpcError';
  readonly code: RpcErrorCode;

  constructor(code: RpcErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}

/** A disk operation failed. If it was a write, the batch may or may not have been written. */
export class DiskError extends Error {
  override readonly name = 'DiskError';
}

/**
 * Thrown by the stubs in starter code, so that the results say "not implemented" instead of "crash".
 *
 * @example throw new NotImplemented('Raft part A: RequestVote');
 */
export class NotImplemented extends Error {
  override readonly name = 'NotImplemented';
}
