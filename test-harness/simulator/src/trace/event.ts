import type { NodeId } from '@lockstep/api';
import type { Phrase } from '@lockstep/sentences';
import type { Occurrence } from '../suite/verdict.ts';

/** The kinds of trace events. */
export const TRACE_KINDS = [
  'boot',
  'crash',
  'send',
  'deliver',
  'lost',
  'timeout',
  'timer',
  'disk-write',
  'disk-done',
  'log',
  // A handler of the implementation threw, and the caller got an error.
  'threw',
  'observe',
  'control',
  'fault',
  'note',
  'device',
  'violation',
] as const;

/** See {@link TRACE_KINDS}. */
export type TraceKind = (typeof TRACE_KINDS)[number];

/** The node and time of an event that a violation contradicts. */
export interface ContradictedEvent {
  readonly node?: NodeId;
  /** Virtual time in µs. */
  readonly atUs: number;
  /** This node should have waited for `from` to acknowledge the event at `sinceUs`. */
  readonly needed?: { readonly from: NodeId; readonly sinceUs: number };
}

/** Converts an event that a violation or a finding mentions. */
export function contradictedBy({ node = '', atMs, needed }: Occurrence): ContradictedEvent {
  const us = (ms: number): number => Math.round(ms * 1000);
  return {
    ...(node === '' ? {} : { node }),
    atUs: us(atMs),
    ...(needed === undefined ? {} : { needed: { from: needed.from, sinceUs: us(needed.sinceMs) } }),
  };
}

/** One event of a recorded run. */
export interface TraceEvent {
  /** The position in the run's total order. */
  readonly sequence: number;
  /** Virtual time in µs. */
  readonly atUs: number;
  readonly kind: TraceKind;
  /** The node where it happened. Absent for events of the script and the world. */
  readonly node?: NodeId;
  /** The sequence number of the event that caused this one, if any. */
  readonly parent?: number;
  /** For messages: the link and a number, such as `n1>n2#17`. The send and the delivery have the same one. */
  readonly message?: string;
  /** The event in English, for display only. Code reads `phrase`. */
  readonly text: string;
  /**
   * The event as data: a sentence id and its values. It doesn't include a message's other node or a violation's
   * property. It's absent if the text didn't come from Lockstep, as with a log line.
   */
  readonly phrase?: Phrase;
  /** For a violation: the property, as `text` names it. */
  readonly property?: string;
  /** For a violation: the earlier events that it contradicts. */
  readonly contradicts?: readonly ContradictedEvent[];
}

const RESULTS: ReadonlySet<string | undefined> = new Set([
  'trace/answered',
  'trace/call done',
  'trace/worked',
]);

/** Reports whether an event is the successful end of a call to a device or to the lab. */
export function isDeviceResult({ kind, phrase }: TraceEvent): boolean {
  return kind === 'device' && RESULTS.has(phrase?.id);
}

/** Reports whether an event is a node's call to a device. */
export function isDeviceCall({ kind, phrase }: TraceEvent): boolean {
  return kind === 'device' && (phrase === undefined || phrase.id === 'trace/passed on');
}

/** One step on the path from a failure's cause to the failure. */
export interface WhyStep {
  /** The event's sequence number in the trace. */
  readonly sequence: number;
  readonly atUs: number;
  readonly kind: TraceKind;
  readonly node?: NodeId;
  /** The sender of the message that triggered the step. */
  readonly from?: NodeId;
  /** What the node did, without the node's name. */
  readonly text: string;
}
