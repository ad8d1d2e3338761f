/*
 * One step runs many lines, and most of them are bookkeeping. This finds the few that say what the step did. If a
 * follower drops a committed entry, that is `log.length 7 → 5`, and not the reset of its election timer.
 */
import type { Phrase } from '@lockstep/sentences';
import type { Evidence } from '../../suite/explainer.ts';
import type { CodeNote } from '../../trace/change-log.ts';
import type { Fact, RepliedFact } from '../../trace/record.ts';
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
  readonly #namedValues: readonly string[];
  /** For each line and its caller, the number of steps in which they did the same. */
  readonly #stepCounts = new Map<string, number>();

  constructor(notes: readonly CodeNote[], sentences: readonly Phrase[]) {
    this.#notes = notes;
    const leaves = leavesOf(sentences.map(({ values }) => values));
    this.#namedValues = leaves.map(({ value }) => JSON.stringify(value));
    for (const [path, repeats] of Map.groupBy(notes, pathOf)) {
      const times = new Set(repeats.map(({ atMs }) => atMs));
      this.#stepCounts.set(path, times.size);
    }
  }

  /** Returns a step's first change of a named value, or else a rare exit or loss. Many steps have neither. */
  notable(step: Moment): CodeNote | undefined {
    const named = this.#during(step).find((note) => this.#isNamed(note));
    if (named !== undefined) return named;
    const rareNotes = this.#rarestFirst(step).filter((note) => this.#isRare(note));
    return rareNotes.find((note) => isExit(note) || isLoss(note));
  }

  /**
   * Returns what a step that went wrong did: its most telling change, its first change, and a rare condition. The
   * first change tends to be the decision, and the later ones its consequences. If nothing changed, any exit says why.
   */
  explaining(step: Moment, origin?: CodeNote): CodeNote[] {
    const notes = this.#rarestFirst(step);
    const rareCondition = notes.find((note) => !isChange(note) && this.#isRare(note));
    const firstChange = this.#during(step).find(isChange);
    if (firstChange === undefined) {
      const reason = rareCondition ?? notes.find(isExit);
      return reason === undefined ? [] : [reason];
    }
    const overwrite = origin && this.overwriting(step, origin);
    const telling = overwrite ?? this.#mostTellingChange(notes, firstChange);
    return [telling, firstChange, rareCondition].filter((note) => note !== undefined);
  }

  /** Returns the exit at which a step ended, unless steps often end there. */
  rareExit(step: Moment): CodeNote | undefined {
    return this.#rarestFirst(step).find((note) => isExit(note) && this.#isRare(note));
  }

  /** Returns the condition that decided a handler's reply. In a stall, it does that again and again. */
  conditionOfReply(step: Moment): CodeNote | undefined {
    if (!isReply(step)) return undefined;
    const { lines: returnLines = [] } = step;
    const isJustAboveReturn = ({ stack: [line = 0] }: CodeNote): boolean =>
      returnLines.some(({ id }) => id >= line && id <= line + SHORT_BRANCH);
    return this.#during(step).findLast((note) => !isChange(note) && isJustAboveReturn(note));
  }

  /** Returns the change with which a step overwrote what an earlier change had written. */
  overwriting(step: Moment, earlier: CodeNote): CodeNote | undefined {
    return this.#during(step).findLast(({ node, name }) => node === earlier.node && name === earlier.name);
  }

  /** Returns a step's notes in order. */
  #during(step: Moment): CodeNote[] {
    // A handler may work in one step and reply in another.
    const begunMs = isReply(step) ? step.received.atMs : step.atMs;
    return this.#notes.filter(
      ({ node, atMs }) => node === step.node && (atMs === step.atMs || atMs === begunMs),
    );
  }

  /** Returns a change of a named value, or else the rarest change. */
  #mostTellingChange(rarestFirst: readonly CodeNote[], firstChange: CodeNote): CodeNote | undefined {
    const named = rarestFirst.filter((note) => this.#isNamed(note));
    if (named.length === 0) return rarestFirst.find(isChange);
    // The step's first change is shown anyway, so any other says more.
    return named.find((note) => note !== firstChange) ?? firstChange;
  }

  /** True for a change to or from a value that the report names. */
  #isNamed({ before, after }: CodeNote): boolean {
    // Counters pass through all small numbers, so only a text counts as an old value.
    const oldText = before?.startsWith('"') ? before : undefined;
    const newTokens = tokensIn(after);
    return this.#namedValues.some((value) => {
      if (value === after || value === oldText) return true;
      return newTokens.some((token) => value.includes(token));
    });
  }

  /** Returns a step's notes. Of equally rare ones the later comes first, because it's closer to the step's outcome. */
  #rarestFirst(step: Moment): CodeNote[] {
    const notes = this.#during(step);
    // If the step went on to change something after an exit, only a helper had returned.
    const lastChange = notes.findLastIndex(isChange);
    const relevant = notes.filter((note, i) => !isExit(note) || i > lastChange);
    return relevant.reverse().sort((a, b) => this.#stepCountOf(a) - this.#stepCountOf(b));
  }

  #stepCountOf(note: CodeNote): number {
    return this.#stepCounts.get(pathOf(note)) ?? 0;
  }

  #isRare(note: CodeNote): boolean {
    return this.#stepCountOf(note) <= FEW_STEPS;
  }
}

/** True if a step is the sending of a reply. */
export function isReply(step: Moment): step is RepliedFact {
  return 'kind' in step && step.kind === 'replied';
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
  const isLength = name.startsWith('len(') || name.endsWith('.length');
  return isLength && Number(after) < Number(before);
}

/** Returns a key that is equal if the same line did the same for the same caller. */
function pathOf({ kind, stack }: CodeNote): string {
  return `${kind} ${stack.join()}`;
}
