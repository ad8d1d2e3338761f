/* One step runs many lines, and most of them are bookkeeping. This finds the few that say what the step did. */
import type { Phrase } from '@lockstep/sentences';
import type { Evidence } from '../../suite/explainer.ts';
import type { CodeNote } from '../../trace/change-log.ts';
import { groupBy } from '../../trace/group-by.ts';
import type { Fact } from '../../trace/record.ts';
import { leavesOf } from '../store/data.ts';
import { tokensIn } from './origin.ts';

/** A line that does the same in more steps than this is routine, like the reset of a timer. */
const FEW_STEPS = 3;

/** A branch that fills in a reply takes at most this many lines between its condition and the `return`. */
const SHORT_BRANCH = 5;

/** A step of a node, as a report refers to it. */
export type Moment = NonNullable<Evidence['at']> | Fact;

/** Looks up what the code did in a step. */
export class StepNotes {
  readonly #notes: readonly CodeNote[];
  /** The values in the report's first sentences, as a note would print them. */
  readonly #named: readonly string[];
  /** For each line and its caller, the number of steps in which they did the same. */
  readonly #counts = new Map<string, number>();

  constructor(notes: readonly CodeNote[], sentences: readonly Phrase[]) {
    this.#notes = notes;
    this.#named = leavesOf(sentences.map(({ values }) => values)).map(({ value }) => JSON.stringify(value));
    for (const same of groupBy(notes, pathOf))
      this.#counts.set(pathOf(same[0]), new Set(same.map(({ atMs }) => atMs)).size);
  }

  /** Returns a step's first change of a named value, or else a rare exit or loss. Many steps have neither. */
  notable(step: Moment): CodeNote | undefined {
    const isNotable = (note: CodeNote): boolean => this.#isRare(note) && (isExit(note) || isLoss(note));
    return this.#during(step).find((note) => this.#isNamed(note)) ?? this.#rarestFirst(step).find(isNotable);
  }

  /**
   * Returns what a step that went wrong did: its most telling change, its first change, and a rare condition. The
   * first change tends to be the decision, and the later ones its consequences. If nothing changed, any exit says why.
   */
  explaining(step: Moment, origin?: CodeNote): CodeNote[] {
    const notes = this.#rarestFirst(step);
    const first = this.#during(step).find(isChange);
    const overwrite = origin && this.overwriting(step, origin);
    const telling = overwrite ?? this.#namedChange(notes, first) ?? notes.find(isChange);
    const condition = notes.find((note) => !isChange(note) && this.#isRare(note));
    const exit = first === undefined ? notes.find(isExit) : undefined;
    return [telling, first, condition ?? exit].filter((note) => note !== undefined);
  }

  /** Returns the exit at which a step ended, unless steps often end there. */
  rareExit(step: Moment): CodeNote | undefined {
    return this.#rarestFirst(step).find((note) => isExit(note) && this.#isRare(note));
  }

  /** Returns the condition that decided a handler's reply. In a stall, it does that again and again. */
  conditionOfReply(step: Moment): CodeNote | undefined {
    if (!('kind' in step) || step.kind !== 'replied') return undefined;
    const { lines = [] } = step;
    const isAboveReturn = ({ stack: [line = 0] }: CodeNote): boolean =>
      lines.some(({ id }) => id >= line && id <= line + SHORT_BRANCH);
    return this.#during(step).findLast((note) => !isChange(note) && isAboveReturn(note));
  }

  /** Returns the change with which a step overwrote what an earlier change had written. */
  overwriting(step: Moment, earlier: CodeNote): CodeNote | undefined {
    return this.#during(step).findLast(({ node, name }) => node === earlier.node && name === earlier.name);
  }

  /** A handler may work in one step and reply in another. */
  #during(step: Moment): CodeNote[] {
    const begunMs = 'kind' in step && step.kind === 'replied' ? step.received.atMs : step.atMs;
    return this.#notes.filter(
      ({ node, atMs }) => node === step.node && (atMs === step.atMs || atMs === begunMs),
    );
  }

  /** Returns a change of a named value. The step's first change is shown anyway, so any other is preferred. */
  #namedChange(notes: readonly CodeNote[], first: CodeNote | undefined): CodeNote | undefined {
    const named = notes.filter((note) => this.#isNamed(note));
    return named.find((note) => note !== first) ?? named[0];
  }

  /** True for a change to or from a value that the report names. */
  #isNamed({ before, after }: CodeNote): boolean {
    const tokens = tokensIn(after);
    // Counters pass through all small numbers, so only a text counts as an old value.
    const old = before?.startsWith('"') ? before : undefined;
    const sharesToken = (value: string): boolean => tokens.some((token) => value.includes(token));
    return this.#named.some((value) => value === old || value === after || sharesToken(value));
  }

  /** Of equally rare notes the later comes first, because it's closer to the step's outcome. */
  #rarestFirst(step: Moment): CodeNote[] {
    const notes = this.#during(step);
    // If the step went on to change something, only a helper had returned.
    const lastChange = notes.findLastIndex(isChange);
    return notes
      .filter((note, i) => !isExit(note) || i > lastChange)
      .reverse()
      .sort((a, b) => this.#countOf(a) - this.#countOf(b));
  }

  #countOf(note: CodeNote): number {
    return this.#counts.get(pathOf(note)) ?? 0;
  }

  #isRare(note: CodeNote): boolean {
    return this.#countOf(note) <= FEW_STEPS;
  }
}

function isChange({ kind }: CodeNote): boolean {
  return kind === 'changed';
}

function isExit({ kind }: CodeNote): boolean {
  return kind === 'left';
}

/** True if a change removes a value, or shortens a list. */
function isLoss({ name = '', before, after }: CodeNote): boolean {
  if (after === undefined) return before !== undefined;
  return /^len\(|\.length$/.test(name) && Number(after) < Number(before);
}

function pathOf({ kind, stack }: CodeNote): string {
  return `${kind} ${stack.join()}`;
}
