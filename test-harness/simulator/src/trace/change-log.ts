import type { NodeId } from '@lockstep/api';
import { cut } from './bounded.ts';
import type { Origin } from './record.ts';
import type { SourcePlace } from './source-lines.ts';

/** Lets code in another language report what it does in the current step. Stacks start with the innermost line. */
export interface CodeReporter {
  /** Reports a change of state, such as `nextIndex[2]`. See {@link CodeNote} for the values. */
  changed(stack: readonly SourcePlace[], name: string, before?: string, after?: string): void;
  /** Reports the condition at which a function or an iteration left early. */
  left(stack: readonly SourcePlace[]): void;
  /** Call this inside a request's handler. Pass its `return` to the result, before the reply is sent. */
  handler(): (stack: readonly SourcePlace[]) => void;
}

/** Something that one line did. A node's steps have different times, so the node and the time identify the step. */
export interface CodeNote extends Pick<Origin, 'within'> {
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
export const MAX_NOTE_TEXT = 160;

/** When the log has twice this many notes, it drops the older half. */
const CAPACITY = 50_000;

/** Collects what the student's lines did, in any language. */
export class ChangeLog {
  notes: CodeNote[] = [];
  /** The current step. */
  step: Pick<CodeNote, 'node' | 'atMs'> | undefined = undefined;

  add({ kind, stack, within, name, before, after }: Omit<CodeNote, 'node' | 'atMs'>): void {
    if (this.step === undefined || stack.length === 0) return;
    const { node, atMs } = this.step;
    this.notes.push({
      node,
      atMs,
      kind,
      stack,
      within,
      name: short(name),
      before: short(before),
      after: short(after),
    });
    if (this.notes.length > 2 * CAPACITY) this.notes = this.notes.slice(CAPACITY);
  }
}

function short(text: string | undefined): string | undefined {
  return text && cut(text, MAX_NOTE_TEXT);
}
