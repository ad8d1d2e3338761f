/*
 * Picks the student's lines for a report. A line needs one of two reasons: it's the origin of the value that the first
 * sentence names, or it changed state or stopped at a condition in a step that the report names. Without a reason, the
 * report shows nothing. The rows of evidence name their own lines.
 */
import type { Phrase } from '@lockstep/sentences';
import type { Evidence, FailedRun } from '../../suite/explainer.ts';
import type { CodeNote } from '../../trace/change-log.ts';
import { groupBy } from '../../trace/group-by.ts';
import type { PickedNote } from './notes.ts';
import { originOfData, originOfState, pastOf, type Past } from './origin.ts';
import { StepNotes, type Moment } from './step-notes.ts';

const MAX_NOTES = 4;

/** A row about one of these facts reports one act of a node. What else it did in that step is beside the point. */
const ACTS: readonly unknown[] = ['sent', 'read', 'used', 'seen'];

/** What the rest of a report says. */
interface Story {
  /** The first sentence, unless that is the violation's. */
  readonly summary: Phrase | undefined;
  /** The step of the first mistake, if there is one. It has no node if no single node is to blame. */
  readonly wrong: Moment | undefined;
  /** See `Finding.decision`. */
  readonly decision?: Moment | undefined;
  readonly evidence: readonly Evidence[];
}

/** Returns the lines that have a reason to be in a report, starting with the most direct. */
export function notesBehind(run: FailedRun<unknown>, story: Story): PickedNote[] {
  // What came after the first mistake is a symptom.
  const untilMs = (story.wrong ?? story.decision)?.atMs ?? failedMs(run, story);
  const notes = lasting((run.notes ?? []).filter(({ atMs }) => atMs <= untilMs));
  const sentences = [story.summary, story.wrong ? undefined : run.violation.phrase].filter(isDefined);

  const origin = originIn(run, story, pastOf(run, notes, untilMs), sentences);
  const ofSteps = notesOfSteps(run, story, new StepNotes(notes, sentences), origin);

  const picked = [origin, ...ofSteps.filter((note) => !isCopyOf(origin, note))].filter(isDefined);
  const oncePerLine = groupBy(picked, ({ stack }) => stack[0]);
  return oncePerLine.slice(0, MAX_NOTES).map(([note]) => ({ ...note, order: orderOf(note, notes) }));
}

function originIn(
  { violation }: FailedRun<unknown>,
  { wrong }: Story,
  past: Past,
  sentences: readonly Phrase[],
): CodeNote | undefined {
  // In a stall or a missed limit, the data that a sentence names is late or costly, but not wrong.
  const isDataWrong = violation.kind === 'safety' || Boolean(wrong?.node);
  for (const sentence of sentences) {
    const origin = originOfState(past, sentence) ?? (isDataWrong ? originOfData(past, sentence) : undefined);
    if (origin !== undefined) return origin;
  }
  return undefined;
}

/** Returns what happened in the step that the first sentence is about, and then in the steps of the evidence. */
function notesOfSteps(
  { violation: { kind, node }, endMs }: FailedRun<unknown>,
  story: Story,
  steps: StepNotes,
  origin: CodeNote | undefined,
): (CodeNote | undefined)[] {
  const named = stepsOfEvidence(story);
  const besides = (main?: Moment): (CodeNote | undefined)[] =>
    named.filter((step) => !isSameStep(step, main)).map((step) => steps.notable(step));

  const mistake = story.wrong ?? story.decision;
  if (mistake?.node) return [...steps.explaining(mistake, origin), ...besides(mistake)];
  // A stall is about what didn't happen, so its changes say nothing.
  if (kind === 'liveness') return named.map((step) => steps.conditionOfReply(step));
  // No single step misses a limit, or makes a history wrong.
  if (kind === 'budget' || node === undefined) return besides();

  const failing = { node, atMs: endMs };
  if (origin === undefined) return [...steps.explaining(failing), ...besides(failing)];
  // The value began elsewhere, so the failing step only passed it on, unless it overwrote it or failed to restore it.
  const hasRestarted = named.some((step) => 'kind' in step && step.kind === 'boot' && step.node === node);
  const exit = hasRestarted ? steps.rareExit(failing) : undefined;
  return [steps.overwriting(failing, origin), exit, ...besides(failing)];
}

/** The step that made a value often goes on to queue it for the disk. That line has nothing to add. */
function isCopyOf(origin: CodeNote | undefined, note: CodeNote | undefined): boolean {
  if (origin?.after === undefined || note === undefined) return false;
  return note.after === origin.after && isSameStep(note, origin);
}

function isSameStep(one: Moment, other: Moment | undefined): boolean {
  return one.node === other?.node && one.atMs === other?.atMs;
}

/** A row about a call also names the step that answered it. */
function stepsOfEvidence({ evidence }: Story): Moment[] {
  return evidence.flatMap(({ at }: { readonly at?: Moment | undefined }): Moment[] => {
    if (at === undefined) return [];
    if (!('kind' in at) || !ACTS.includes(at.kind)) return [at];
    return at.kind === 'sent' && at.reply !== undefined ? [at.reply] : [];
  });
}

/** A history is judged some time after its wrong reply, and later writes can't have caused that reply. */
function failedMs({ violation, endMs }: FailedRun<unknown>, { evidence }: Story): number {
  const moments = evidence.flatMap(({ at }): Moment | [] => at ?? []);
  const hasReply = moments.some((at) => 'kind' in at && at.kind === 'replied');
  const isHistory = violation.kind === 'safety' && violation.node === undefined;
  if (!isHistory || !hasReply) return endMs;
  return Math.max(...moments.map(({ atMs }) => atMs));
}

/** A save isn't among the notes. It comes after the changes of its step. */
function orderOf(note: CodeNote, notes: readonly CodeNote[]): number {
  return notes.includes(note)
    ? notes.indexOf(note)
    : notes.findLastIndex(({ atMs }) => atMs <= note.atMs) + 0.5;
}

/** Drops the flags that one step set and cleared again, and a loop's last note, which has no value. */
function lasting(notes: readonly CodeNote[]): CodeNote[] {
  const latest = new Map<string | undefined, CodeNote>();
  const dropped = new Set<CodeNote>();
  for (const note of notes.filter(({ kind }) => kind === 'changed')) {
    const { node, atMs, name, before, after } = note;
    const last = latest.get(name);
    const isAgain = last?.atMs === atMs && last.node === node;
    if (isAgain && before === undefined && after === undefined) dropped.add(note);
    if (isAgain && last.after === 'true' && after === 'false') dropped.add(last).add(note);
    latest.set(name, note);
  }
  return notes.filter((note) => !dropped.has(note));
}

function isDefined<T>(value: T | undefined): value is T {
  return value !== undefined;
}
