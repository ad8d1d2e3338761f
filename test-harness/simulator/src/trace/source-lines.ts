import type { Phrase } from '@lockstep/sentences';
import type { TraceEvent } from './event.ts';
import { visibleText } from './visible-text.ts';

/** One of the student's files, as it was during the run. */
export interface SourceFile {
  readonly path: string;
  readonly text: string;
}

/** A line of a file. Lines start at 1. */
export interface SourcePlace {
  readonly file: string;
  readonly line: number;
}

/** Code that is longer than this, in characters, is recorded without its lines. */
export const MAX_SOURCE_CHARS = 500_000;

/** A line's id is the index of its file times this number, plus the line's number. */
export const LINES_PER_FILE = 1_000_000;

/** What a line can do. `fired` is the line that set the timer that starts the step. */
export const ACTION_KINDS = ['reply', 'report', 'write', 'send', 'fired', 'timer', 'log'] as const;

/** Something that the code did, and where. */
export interface Action {
  readonly kind: (typeof ACTION_KINDS)[number];
  /** The ids of the line and of its callers, innermost first. */
  readonly stack: readonly number[];
}

/** What the code did in one step. If the step receives or answers a request, this covers the whole handler. */
export interface StepLines {
  /** The ids of the lines that ran, in the order in which they first ran. */
  readonly ran: readonly number[];
  /** Those of them that also have a branch that didn't run, as in `if (isStale) return;`. */
  readonly partly: readonly number[];
  readonly actions: readonly Action[];
}

/** Links the events of a run to the student's code. */
export interface SourceLines {
  readonly files: readonly SourceFile[];
  /** Steps that did the same share one entry. */
  readonly steps: readonly StepLines[];
  /** Each event has an index into `steps`, and an index into that step's `actions` or -1. */
  readonly events: readonly (readonly [sequence: number, step: number, action: number])[];
  /** The latest changes of the nodes' state, in order. */
  readonly changes?: readonly LineChange[];
  /** What a few lines did on the way to the failure, starting with the most direct. */
  readonly cited?: readonly CitedLine[];
}

/** A line sets a value. Null removes it. */
export type LineChange = readonly [
  atUs: number,
  node: string,
  line: number,
  name: string,
  value: string | null,
];

/** A sentence about what a line did. */
export interface CitedLine {
  readonly atMs: number;
  readonly message: string;
  readonly phrase: Phrase;
}

/** How many changes a failure file keeps. A class's results hold thousands of these files. */
const MAX_STORED_CHANGES = 600;

/** Keeps the latest changes that are still in effect at one of these events. */
function changesAt(changes: readonly LineChange[], trace: readonly TraceEvent[]): LineChange[] {
  const latest = new Map<string, LineChange>();
  let next = 0;
  for (const change of changes) {
    const [atUs, node, , name] = change;
    while ((trace[next]?.atUs ?? Infinity) < atUs) next++;
    latest.set(`${next} ${node} ${name}`, change);
  }
  return [...latest.values()].sort(([a], [b]) => a - b).slice(-MAX_STORED_CHANGES);
}

/** Keeps only the lines of these events. */
export function linesOfEvents(
  { steps, events, changes, ...rest }: SourceLines,
  trace: readonly TraceEvent[],
): SourceLines {
  const chosen = new Set(trace.map(({ sequence }) => sequence));
  const kept = events.filter(([sequence, step]) => chosen.has(sequence) && step < steps.length);
  const used = [...new Set(kept.map(([, step]) => step))];
  return {
    ...rest,
    ...(changes && { changes: changesAt(changes, trace) }),
    steps: used.flatMap((step) => steps[step] ?? []),
    events: kept.map(([sequence, step, action]) => [sequence, used.indexOf(step), action]),
  };
}

/** Returns the line to name beside an event. A request that its step went on to send didn't cause the event. */
export function lineBeside(index: LineIndex, sequence: number): number | undefined {
  const isBorrowed = index.actionOf(sequence) === undefined && index.mainActionOf(sequence)?.kind === 'send';
  return isBorrowed ? undefined : index.lineOf(sequence);
}

/** Names a line and its callers, as in `raft.ts:36 ← :120`. A caller's file is left out if it's the same. */
export function placeOfStack(index: LineIndex, stack: readonly number[]): string | undefined {
  const names: string[] = [];
  let previousFile: string | undefined;
  for (const id of new Set(stack)) {
    const { file, line } = index.placeOf(id);
    names.push(names.length === 0 ? index.nameOf(id) : `${file === previousFile ? '' : file}:${line}`);
    previousFile = file;
  }
  return names.length === 0 ? undefined : visibleText(names.join(' ← '));
}

/** Looks up the code behind events. A failure file may contain anything, so unknown indexes find nothing. */
export class LineIndex {
  /** Each file's lines. */
  readonly files: readonly { readonly path: string; readonly lines: readonly string[] }[];
  readonly #steps: SourceLines['steps'];
  /** The different stacks of all writes. */
  readonly #writes: readonly Action['stack'][];
  readonly #events: ReadonlyMap<number, SourceLines['events'][number]>;

  constructor({ files, steps, events }: SourceLines = { files: [], steps: [], events: [] }) {
    this.files = files.map(({ path, text }) => ({ path, lines: text.split(/\r\n|[\n\r\u2028\u2029]/) }));
    this.#steps = steps;
    const writes = steps.flatMap(({ actions }) => actions.filter(({ kind }) => kind === 'write'));
    this.#writes = [...new Map(writes.map(({ stack }) => [stack.join(), stack])).values()];
    this.#events = new Map(events.map((event) => [event[0], event]));
  }

  /** Returns the step that an event belongs to. */
  stepOf(sequence: number): StepLines | undefined {
    return this.#steps[this.#events.get(sequence)?.[1] ?? -1];
  }

  /** Returns the action that made an event. For the delivery of a request, that is the reply. */
  actionOf(sequence: number): Action | undefined {
    return this.stepOf(sequence)?.actions[this.#events.get(sequence)?.[2] ?? -1];
  }

  /** Returns an event's own action, or else the first of its step's that others can notice. */
  mainActionOf(sequence: number): Action | undefined {
    const own = this.actionOf(sequence);
    const main = this.stepOf(sequence)?.actions.find(({ kind }) => !['fired', 'timer', 'log'].includes(kind));
    // One line often sets all timers, so what the timer caused says more.
    return own === undefined || own.kind === 'fired' ? (main ?? own) : own;
  }

  /** Returns the one line that stands for an event. Without an action, it's where the step began. */
  lineOf(sequence: number): number | undefined {
    const action = this.mainActionOf(sequence);
    if (action === undefined) return this.stepOf(sequence)?.ran[0];
    return action.kind === 'write' ? this.#outsideHelpers(action.stack) : action.stack[0];
  }

  /** All writes tend to go through one function. This finds the first caller that tells this write from the others. */
  #outsideHelpers(stack: readonly number[]): number | undefined {
    const alike = this.#writes.filter(([first]) => first === stack[0]);
    return stack.find((id, depth) => alike.some((other) => (other[depth] ?? id) !== id)) ?? stack[0];
  }

  placeOf(id: number): SourcePlace {
    return { file: this.files[Math.floor(id / LINES_PER_FILE)]?.path ?? '', line: id % LINES_PER_FILE };
  }

  /** Reverses {@link placeOf}. The id of an unknown file matches nothing. */
  idOf({ file, line }: SourcePlace): number {
    return this.files.findIndex(({ path }) => path === file) * LINES_PER_FILE + line;
  }

  /** Returns a name such as `raft.ts:212`. */
  nameOf(id: number): string {
    const { file, line } = this.placeOf(id);
    return `${file}:${line}`;
  }

  textOf(id: number): string {
    return this.files[Math.floor(id / LINES_PER_FILE)]?.lines[(id % LINES_PER_FILE) - 1] ?? '';
  }
}
