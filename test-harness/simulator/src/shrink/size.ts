import type { RunResult } from '../suite/run.ts';
import { timelineRows } from '../trace/timeline-rows.ts';

/** The size of a run. */
export interface RunSize {
  readonly events: number;
  /** The number of faults, such as lost messages, crashes and partitions. */
  readonly faults: number;
  /** Virtual time in ms. */
  readonly simulatedMs: number;
}

/** Returns the size of a run. */
export function sizeOf({ counters, faults, simulatedMs }: RunResult): RunSize {
  return {
    events: counters.events,
    faults: Object.values(faults).reduce((sum, count) => sum + count, 0),
    simulatedMs,
  };
}

/** Measures of how long a recorded run takes to read. */
export interface ReadingSize extends RunSize {
  /** The number of rows in the timeline. Only repetitions and events with no effect are left out. */
  readonly rows: number;
  /** The number of nodes that booted. */
  readonly nodes: number;
}

/** Measures how much there is to read in a recorded run. */
export function readingSizeOf(result: RunResult): ReadingSize {
  const { trace = [] } = result;
  const booted = trace.filter(({ kind }) => kind === 'boot').map(({ node }) => node);
  const rows = timelineRows(trace, trace.length).length;
  return { ...sizeOf(result), rows, nodes: new Set(booted).size };
}

/** One fault takes as much effort to read as this many events. */
const EVENTS_PER_FAULT = 10;

/** Estimates how much effort a run takes to read. */
export function weightOf(result: RunResult): number {
  const { events, faults } = sizeOf(result);
  return events + EVENTS_PER_FAULT * faults;
}
