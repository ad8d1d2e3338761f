import type { FailureCode } from './messages.ts';

/** A request. Its arguments are already encoded, so they are a copy. */
export interface Request {
  readonly scope: string;
  readonly method: string;
  readonly args: Uint8Array;
}

/** The outcome of a call at the network level. */
export type Outcome =
  | { readonly ok: true; readonly result: Uint8Array }
  | { readonly ok: false; readonly code: FailureCode; readonly reason: string };

/** The outcome of a call that got no reply. */
export function unavailable(reason: string): Outcome {
  return { ok: false, code: 'unavailable', reason };
}

/** A request in flight. `settle` is called at most once, and never after the request is withdrawn. */
export interface Exchange {
  readonly request: Request;
  settle(outcome: Outcome): void;
}
