/*
 * What the tests need from a solution in any language. `boot.ts` provides it for TypeScript, and the adapter in
 * tools/go for MIT's lab 5.
 */
import type { NodeId } from '@lockstep/api';
import type { StoreInput, StoreOutput } from '@lockstep/linearizability';
import type { CallStepper } from './call-stepper.ts';
import type { Config } from './config.ts';

/** One of the solution's clerks or controllers. */
export interface Caller {
  readonly node: NodeId;
  readonly number: number;
}

/** A call of a controller. If a change `isTimed`, the language must add no pauses of its own. */
export type Request =
  | { readonly method: 'query' | 'recover' }
  | { readonly method: 'initialize' | 'changeTo'; readonly config: Config; readonly isTimed?: true };

/** The result of a clerk's operation. A string is the language's name for an unknown outcome. */
export type Outcome = StoreOutput | string;

/** One boot of a server. */
export interface ServerDriver {
  /** True once the solution has started. */
  readonly isReady: boolean;
  readonly status: { readonly term: number; readonly isLeader: boolean };
}

/** One boot of a machine with clerks or controllers. It creates each of them at its first call. */
export interface ClientDriver {
  readonly stepper: CallStepper;
  /** How many calls the solution has addressed to groups. */
  readonly groupCalls: number;
  /** Calls a clerk, and shows the call to the judges. */
  operate(caller: Caller, input: StoreInput): Promise<Outcome>;
  /** Calls a controller. Only a query has a result. */
  control(caller: Caller, request: Request): Promise<Config | null>;
}

/** The lab's handle on one boot of a machine. */
export type Driver = ServerDriver | ClientDriver;

/** How reports write calls and values, so that they look like the solution's code. */
export interface Notation {
  readonly methods: Readonly<Record<Request['method'], string>>;
  operation(input: StoreInput): string;
  /** Different configurations must get different texts. */
  config(config: Config): string;
}

/** Formats a call of a controller. */
export function describeRequest(request: Request, notation: Notation): string {
  const argument = 'config' in request ? notation.config(request.config) : '';
  return `${notation.methods[request.method]}(${argument})`;
}

/** A server's latest snapshot. It has 0 bytes if there is none. */
export interface Snapshot {
  /** Differs from that of the server's previous snapshot. */
  readonly id: string;
  readonly bytes: number;
}
