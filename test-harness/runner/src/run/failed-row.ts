import type { Violation } from '@lockstep/simulator/suite';
import { cutPhrase } from '@lockstep/simulator/trace';
import type { TraceEvent } from '@lockstep/simulator/trace';
import type { Row } from '../protocol/job.ts';
import { say } from './words.ts';

const NO_COUNTERS = { calls: 0, messages: 0, bytes: 0, events: 0, timers: 0, diskWrites: 0, diskBytes: 0 };

/** Why a run has no result of its own. */
export interface Death extends Pick<Violation, 'kind' | 'property' | 'message' | 'phrase' | 'node'> {
  /** Virtual time in ms. */
  readonly atMs?: number;
  /** Frames of the code, where it threw, or did not end. */
  readonly stack?: string;
  /** The events before, where they are known. */
  readonly trace?: readonly TraceEvent[];
  readonly phrases?: Row['phrases'];
}

/** The row of a run that took its child down: its verdict, and little else that could be known. */
export function failedRow(
  run: { readonly test: string; readonly seed: string; readonly plan?: unknown },
  { trace, phrases = [], ...death }: Death,
  isRecorded = true,
): Row {
  return {
    test: run.test,
    seed: run.seed,
    verdict: { status: 'fail', atMs: 0, ...death },
    reached: [],
    traceHash: '',
    simulatedMs: death.atMs ?? 0,
    counters: NO_COUNTERS,
    faults: {},
    bounds: [],
    plan: run.plan,
    wallMs: 0,
    ...(trace === undefined || !isRecorded ? {} : { trace: [...trace, lastEvent(trace, death)], phrases }),
  };
}

/** The end of a trace that the world could not write itself. */
function lastEvent(
  trace: readonly TraceEvent[],
  { kind, property, node, atMs = 0, stack = '' }: Death,
): TraceEvent {
  const [loop = ''] = stack.split('\n');
  const what =
    kind !== 'hang'
      ? say('endless/death', {})
      : loop === ''
        ? say('endless/somewhere', {})
        : say('endless/loop', { place: loop });
  const before = trace.at(-1);
  return {
    sequence: (before?.sequence ?? 0) + 1,
    atUs: atMs * 1000,
    kind: 'violation',
    ...(node === undefined ? {} : { node }),
    ...(before === undefined || before.node !== node ? {} : { parent: before.sequence }),
    text: `${property}: ${String(what)}`,
    phrase: cutPhrase(what),
    property,
  };
}
