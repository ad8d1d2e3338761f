import type { Violation } from '@lockstep/simulator/suite';
import { cutPhrase } from '@lockstep/simulator/trace';
import type { TraceEvent } from '@lockstep/simulator/trace';
import type { Row } from '../protocol/job.ts';
import { say } from './words.ts';

const NO_COUNTERS = { calls: 0, messages: 0, bytes: 0, events: 0, timers: 0, diskWrites: 0, diskBytes: 0 };

/** Why a run couldn't report its own result. */
export interface RunFailure extends Pick<Violation, 'kind' | 'property' | 'message' | 'phrase' | 'node'> {
  /** Virtual time in ms. */
  readonly atMs?: number;
  /** The stack trace where the code threw or hung. */
  readonly stack?: string;
  /** The events before the failure, if known. */
  readonly trace?: readonly TraceEvent[];
  readonly phrases?: Row['phrases'];
  readonly fieldHistory?: Row['fieldHistory'];
}

/** Builds the row for a run that killed its child. Little is known about it besides the verdict. */
export function failedRow(
  run: { readonly test: string; readonly seed: string; readonly plan?: unknown },
  { trace, phrases = [], fieldHistory, ...death }: RunFailure,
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
    ...(fieldHistory && { fieldHistory }),
    ...(trace === undefined && phrases.length > 0 ? { phrases } : {}),
    ...(trace === undefined || !isRecorded ? {} : { trace: [...trace, lastEvent(trace, death)], phrases }),
  };
}

/** Builds the last event of a trace, which the simulator couldn't record itself. */
function lastEvent(
  trace: readonly TraceEvent[],
  { kind, property, node, atMs = 0, stack = '' }: RunFailure,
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
