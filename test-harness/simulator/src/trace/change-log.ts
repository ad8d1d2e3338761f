import type { NodeId } from '@lockstep/api';
import { cut } from './bounded.ts';
import type { HelperTest } from './helper-files.ts';
import type { HistoryRecorder } from './history.ts';
import type { LineChange, SourcePlace } from './source-lines.ts';

/** Lets code in another language report what it does in the current step. Stacks start with the innermost line. */
export interface CodeReporter {
  /** Reports a change of state, such as `nextIndex[2]`. See {@link CodeNote} for the values. */
  changed(stack: readonly SourcePlace[], name: string, before?: string, after?: string): void;
  /** Reports the condition at which a function or an iteration left early, or whose only branch it skipped. */
  left(stack: readonly SourcePlace[], kind?: 'left' | 'skipped'): void;
  /** Reports a condition whose branch runs. The step then has no note that says it was skipped. */
  took?(stack: readonly SourcePlace[]): void;
  /** Call this inside a request's handler. Pass its `return` to the result, before the reply is sent. */
  handler(): (stack: readonly SourcePlace[]) => void;
  /** Present if the run records a history. It needs every change, also those that `changed` doesn't get. */
  readonly history?: CodeHistory | undefined;
}

/** Lets code in another language add to a history. */
export interface CodeHistory {
  readonly recorder: Pick<HistoryRecorder, 'field' | 'isListening' | 'has' | 'add'>;
  /** Converts places to the ids that an entry's stack has. */
  idsOf(stack: readonly SourcePlace[]): number[];
}

/** Something that one line did. A node's steps have different times, so the node and the time identify the step. */
export interface CodeNote {
  readonly node: NodeId;
  readonly atMs: number;
  /** At a condition, the code either `left` early or `skipped` the only branch. */
  readonly kind: 'changed' | 'left' | 'skipped';
  /** The ids of the line and of its callers. */
  readonly stack: readonly number[];
  /** What changed, as the code names it. A send on a channel ends in `<-`. */
  readonly name?: string | undefined;
  /** A value is missing if it didn't exist, or if we can't read it. */
  readonly before?: string | undefined;
  readonly after?: string | undefined;
}

/** The most characters in a name or a value. */
const MAX_NOTE_TEXT = 160;

/** When the log has twice this many notes, it drops the older half. */
const CAPACITY = 50_000;

/** How many changes a page can look up. */
const MAX_SHOWN = 5_000;

/** Collects what the student's lines did, in any language. */
export class ChangeLog {
  notes: CodeNote[] = [];
  #step: Pick<CodeNote, 'node' | 'atMs'> | undefined = undefined;
  /** The conditions whose branch has run in this step, and those at which it has a `skipped` note. */
  readonly #taken = new Set<number>();
  readonly #skipped = new Set<number>();
  readonly #isHelper: HelperTest;

  /** @param isHelper the log leaves out these lines. */
  constructor(isHelper: HelperTest = () => false) {
    this.#isHelper = isHelper;
  }

  /** A node's step begins. */
  begin(node: NodeId, atMs: number): void {
    this.#step = { node, atMs };
    if (this.#taken.size > 0) this.#taken.clear();
    if (this.#skipped.size > 0) this.#skipped.clear();
  }

  end(): void {
    this.#step = undefined;
  }

  /** A loop may skip a branch in one round and take it in another. To say that it was skipped would be false. */
  took(line: number): void {
    this.#taken.add(line);
    if (!this.#skipped.delete(line)) return;
    const start = this.notes.findLastIndex(({ atMs }) => atMs !== this.#step?.atMs) + 1;
    for (const note of this.notes.splice(start)) {
      const isRefuted = note.kind === 'skipped' && note.stack[0] === line && note.node === this.#step?.node;
      if (!isRefuted) this.notes.push(note);
    }
  }

  add({ kind, stack, name, before, after }: Omit<CodeNote, 'node' | 'atMs'>): void {
    const [line] = stack;
    if (this.#step === undefined || line === undefined || this.#isHelper(line)) return;
    if (kind === 'skipped' && this.#taken.has(line)) return;
    if (kind === 'skipped') this.#skipped.add(line);
    const { node, atMs } = this.#step;
    this.notes.push({
      node,
      atMs,
      kind,
      stack,
      name: short(name),
      before: short(before),
      after: short(after),
    });
    if (this.notes.length > 2 * CAPACITY) this.notes = this.notes.slice(CAPACITY);
  }
}

/** Returns the latest changes, for a page. */
export function changesIn(notes: readonly CodeNote[]): LineChange[] {
  return notes
    .filter(({ kind }) => kind === 'changed')
    .slice(-MAX_SHOWN)
    .map(({ atMs, node, stack: [line = 0], name = '', before, after }) => {
      return [Math.round(atMs * 1000), node, line, name, after ?? (before === undefined ? '…' : null)];
    });
}

function short(text: string | undefined): string | undefined {
  return text && cut(text, MAX_NOTE_TEXT);
}
