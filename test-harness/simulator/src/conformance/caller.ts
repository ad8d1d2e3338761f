import { RpcError } from '@lockstep/api';
import type { CallOptions, Host, NodeId } from '@lockstep/api';
import type { Actions } from './check.ts';

/** A timeout that a successful call never reaches, even on a busy machine. */
export const LONG_TIMEOUT: CallOptions = { timeoutMs: 20_000 };

/** A call for a node to make. */
export interface PlannedCall {
  readonly to: NodeId;
  /** The path of scope names. Leave it out for the node's root scope. */
  readonly scope?: readonly string[];
  readonly method: string;
  readonly args?: unknown;
  readonly timeoutMs?: number;
}

/** The result of a call: a value, or the code of an `RpcError`. */
export type Answer = { readonly value: unknown } | { readonly code: string };

/** An untyped service. */
export type UntypedService = Record<string, (args: unknown) => unknown>;

/** Makes a call. Rejects only if the call fails with something other than an `RpcError`. */
export function ask(host: Host, { to, scope = [], method, args, timeoutMs }: PlannedCall): Promise<Answer> {
  const layer = scope.reduce((outer, name) => outer.scope(name), host);
  const call = layer.peer<UntypedService>(to)[method];
  if (call === undefined) throw new TypeError(`a client has no method "${method}"`);
  return answerOf(call(args, timeoutMs === undefined ? LONG_TIMEOUT : { timeoutMs }));
}

/** Converts a call's promise to an {@link Answer}. */
export async function answerOf(call: Promise<unknown>): Promise<Answer> {
  try {
    return { value: await call };
  } catch (error) {
    if (error instanceof RpcError) return { code: error.code };
    throw error;
  }
}

/** Actions of a node that calls others. */
export function callerActions(host: Host): Actions {
  const ended: [name: string, answer: Answer][] = [];
  return {
    /** Makes a call and returns the answer. */
    call: (wanted: PlannedCall) => ask(host, wanted),
    /** Starts a named call without waiting for it. */
    begin: ({ name, ...wanted }: PlannedCall & { readonly name: string }) => {
      void ask(host, wanted).then((answer) => ended.push([name, answer]));
    },
    /** Returns the calls that have ended, in the order in which they ended. */
    ended: () => ended,
  };
}

/** A node that only calls others. */
export const caller = callerActions;
