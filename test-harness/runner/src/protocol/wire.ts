import type { NodeId } from '@lockstep/api';
import type { Overrun, StepBudget } from '../child/step-counter.ts';
import type { RequestedRun, RunRepeat } from './job.ts';
import type { LineTable, PhraseOfText, TraceEvent } from '@lockstep/simulator/trace';
import type { RunResult } from '@lockstep/simulator/suite';

/*
 * The messages between a run child and its parent. The child reads lines of JSON from its standard input, and answers
 * with lines of JSON on file descriptor 3. Each answer repeats the request's token, so other code that finds the
 * descriptor can't forge one.
 */

/** Code for the child to load. */
export interface CodeRequest {
  readonly name: string;
  readonly js: string;
  readonly map: string;
  /** True if the code is evaluated only once, and shared by all boots. */
  readonly isOneForAll: boolean;
  /** Set if the code counts its steps; see `instrumentSteps`. */
  readonly stepName?: string;
  /** Set if the code reports its lines; see `instrumentLines`. */
  readonly lines?: LineTable & { readonly enterName: string };
}

/** A request to execute runs. */
export interface RunRequest {
  readonly kind: 'run';
  readonly token: string;
  /** The id of one of the child's labs. */
  readonly lab: string;
  readonly implementation: CodeRequest;
  readonly layers: Readonly<Record<string, CodeRequest>>;
  readonly references: Readonly<Record<string, CodeRequest>>;
  /** Asks the child to send its compiled code first. */
  readonly sendsCompiled: boolean;
  readonly runs: readonly RequestedRun[];
  /** Stops after the first failing run. */
  readonly untilFailure: boolean;
  /** See `Watch`. */
  readonly budget: StepBudget;
  readonly isCounted: boolean;
  readonly interruptMs: number;
  readonly record: boolean;
  readonly recordChoices: boolean;
  readonly inspect: boolean;
  readonly explore: boolean;
  /** The implementation is instrumented for coverage; see `instrumentCoverage`. */
  readonly tellPlaces: boolean;
  /** See `RunOptions.onRepeat`. */
  readonly sendsRepeats?: boolean;
  readonly debug?: { readonly node?: string; readonly fromMs?: number; readonly port: number };
}

/** A request to describe the program's first lab. */
export interface DescribeRequest {
  readonly kind: 'describe';
  readonly token: string;
}

/**
 * A message from the child. `run` is an index into the request's runs. `cpuMs` is the child's CPU time since it
 * received the request.
 */
export type ChildMessage =
  | { readonly kind: 'lab'; readonly lab: unknown }
  /** In Base64. */
  | { readonly kind: 'compiled'; readonly data: string }
  | { readonly kind: 'start'; readonly run: number }
  | {
      readonly kind: 'row';
      readonly run: number;
      readonly wallMs: number;
      readonly cpuMs: number;
      readonly result: RunResult;
      /** See `Row.places`. */
      readonly places?: readonly number[];
    }
  /**
   * The clock left open whether the run is within the budget. The child executes no further runs of this request.
   * `eventCpuMs` is the CPU time of the counted event that it had to interrupt.
   */
  | { readonly kind: 'suspect'; readonly run: number; readonly cpuMs: number; readonly eventCpuMs: number }
  /** A counted run exceeded the budget. The child exits after this message. */
  | {
      readonly kind: 'hang';
      readonly run: number;
      readonly node?: NodeId;
      readonly atMs: number;
      readonly cpuMs: number;
      readonly of: Overrun['of'];
      readonly stack: string;
      /** With `record`, the events before the hang. */
      readonly trace?: readonly TraceEvent[];
      readonly phrases?: readonly PhraseOfText[];
      readonly fieldHistory?: RunResult['fieldHistory'];
    }
  /** The harness or the suite threw an error. */
  | { readonly kind: 'defect'; readonly run: number; readonly message: string }
  | ({ readonly kind: 'repeat' } & RunRepeat)
  | { readonly kind: 'beat'; readonly cpuMs: number }
  | { readonly kind: 'end' };

/** The interval between heartbeats during a run, in ms. */
export const HEARTBEAT_MS = 1000;
