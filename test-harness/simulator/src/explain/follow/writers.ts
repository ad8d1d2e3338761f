/*
 * Picks the student's lines for a report. A line needs one of three reasons:
 *
 * - It's the origin of the value that the first sentence names.
 * - It changed state, or stopped at a condition, in a step that the report names.
 * - It set a field back before one of those changes.
 *
 * Without a reason, the report shows nothing. The rows of evidence name their own lines.
 */
import type { Phrase } from '@lockstep/sentences';
import type { Evidence, FailedRun } from '../../suite/explainer.ts';
import type { CodeNote } from '../../trace/change-log.ts';
import { firstOfEach } from '../../trace/groups.ts';
import type { PickedNote } from './notes.ts';
import { beginsTermOf, originOfData, originOfState, pastOf, type EventsBeforeFailure } from './origin.ts';
import { setbackBefore } from './setback.ts';
import { isReply, StepNotes, type Moment } from './step-notes.ts';
import { suspectAmong, type SuspectStep } from './suspect.ts';

const MAX_NOTES = 4;

/** A row about one of these facts reports one act of a node. What else it did in that step is beside the point. */
const ACTS: readonly unknown[] = ['sent', 'read', 'used', 'seen'];

/** What the rest of a report says. */
interface Story {
  /** The first sentence, unless that is the violation's. */
  readonly summary: Phrase | undefined;
  /** Its English. */
  readonly opening?: string | undefined;
  /** The step of the first mistake, if there is one. It has no node if no single node is to blame. */
  readonly wrong: Moment | undefined;
  /** See `Finding.decision`. */
  readonly decision?: Moment | undefined;
  readonly evidence: readonly Evidence[];
}

/** Returns the lines that have a reason to be in a report, starting with the most direct. */
export function notesBehind(run: FailedRun<unknown>, story: Story): PickedNote[] {
  // What came after the first mistake is a symptom.
  const untilMs = mistakeOf(story)?.atMs ?? failedMs(run, story);
  const earlierNotes = (run.notes ?? []).filter(({ atMs }) => atMs <= untilMs);
  const notes = withoutTransients(earlierNotes);
  const sentences = openingSentences(run, story);

  const origin = originIn(run, story, pastOf(run, notes, untilMs), sentences);
  // The start of a term says nothing about what went wrong in it, so it must not replace the failing step's lines.
  const isStartOfTerm = origin !== undefined && sentences.some((sentence) => beginsTermOf(sentence, origin));
  const steps = new StepNotes(notes, sentences);
  const ofSteps = notesOfSteps(run, story, steps, isStartOfTerm ? undefined : origin);

  const picked = [origin, ...ofSteps.filter((note) => !isCopyOf(origin, note))].filter(isDefined);
  const direct = oncePerLine(picked).slice(0, MAX_NOTES);
  const setbacks = direct.map((note) => setbackBefore(run, notes, note)).filter(isDefined);
  const suspectStep = accusationIn(run, story);
  // A save isn't among the notes, and has no history.
  const changes = direct.filter((note) => notes.includes(note));
  const suspect = suspectStep && suspectAmong(changes, suspectStep);
  return oncePerLine([...direct, ...setbacks]).map((note) => ({
    ...note,
    order: orderOf(note, notes),
    ...(note === suspect && { isSuspect: true }),
  }));
}

/** In a stall, a missed limit or a crash, all values may be right. So may those of a mere decision. */
function accusationIn({ violation }: FailedRun<unknown>, { wrong, opening }: Story): SuspectStep | undefined {
  if (violation.kind !== 'safety' || wrong === undefined) return undefined;
  return { step: wrong, text: opening ?? violation.message };
}

/** A setter does what its callers ask. So if the callers differ, one write may be right and the other wrong. */
function oncePerLine(notes: readonly CodeNote[]): CodeNote[] {
  return firstOfEach(notes, ({ stack }) => stack.join());
}

function mistakeOf({ wrong, decision }: Story): Moment | undefined {
  return wrong ?? decision;
}

/** Once a wrong step is known, the values in the violation's sentence are only symptoms. */
function openingSentences({ violation }: FailedRun<unknown>, { summary, wrong }: Story): Phrase[] {
  const sentences = wrong === undefined ? [summary, violation.phrase] : [summary];
  return sentences.filter(isDefined);
}

/** Returns the origin of the value that the first sentence names, or else that of the next sentence. */
function originIn(
  { violation }: FailedRun<unknown>,
  { wrong }: Story,
  past: EventsBeforeFailure,
  sentences: readonly Phrase[],
): CodeNote | undefined {
  // In a stall or a missed limit, the data that a sentence names is late or costly, but not wrong.
  const isDataWrong = violation.kind === 'safety' || Boolean(wrong?.node);
  for (const sentence of sentences) {
    const ofState = originOfState(past, sentence);
    if (ofState !== undefined) return ofState;
    const ofData = isDataWrong ? originOfData(past, sentence) : undefined;
    if (ofData !== undefined) return ofData;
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
  const namedSteps = stepsOfEvidence(story);
  const notableBesides = (main?: Moment): (CodeNote | undefined)[] => {
    const otherSteps = namedSteps.filter((step) => !isSameStep(step, main));
    return otherSteps.map((step) => steps.notable(step));
  };

  const mistake = mistakeOf(story);
  if (mistake?.node) return [...steps.explaining(mistake, origin), ...notableBesides(mistake)];
  // A stall is about what didn't happen, so its changes say nothing.
  if (kind === 'liveness') return namedSteps.map((step) => steps.conditionOfReply(step));
  // No single step misses a limit, or makes a history wrong.
  if (kind === 'budget' || node === undefined) return notableBesides();

  const failing = { node, atMs: endMs };
  if (origin === undefined) return [...steps.explaining(failing), ...notableBesides(failing)];
  // The value began elsewhere, so the failing step only passed it on, unless it overwrote it or failed to restore it.
  const hasRestarted = namedSteps.some((step) => isBoot(step) && step.node === node);
  const exit = hasRestarted ? steps.rareExit(failing) : undefined;
  return [steps.overwriting(failing, origin), exit, ...notableBesides(failing)];
}

function isBoot(step: Moment): boolean {
  return 'kind' in step && step.kind === 'boot';
}

/** The step that made a value often goes on to queue it for the disk. That line has nothing to add. */
function isCopyOf(origin: CodeNote | undefined, note: CodeNote | undefined): boolean {
  if (origin?.after === undefined || note === undefined) return false;
  return note.after === origin.after && isSameStep(note, origin);
}

function isSameStep(a: Moment, b: Moment | undefined): boolean {
  return a.node === b?.node && a.atMs === b?.atMs;
}

function momentsOf({ evidence }: Story): Moment[] {
  return evidence.map(({ at }) => at).filter(isDefined);
}

/** Returns the steps that the rows of evidence name. */
function stepsOfEvidence(story: Story): Moment[] {
  const steps: Moment[] = [];
  for (const moment of momentsOf(story)) {
    if (!('kind' in moment) || !ACTS.includes(moment.kind)) steps.push(moment);
    // A row about a call also names the step that answered it.
    else if (moment.kind === 'sent' && moment.reply !== undefined) steps.push(moment.reply);
  }
  return steps;
}

/** A history is judged some time after its wrong reply, and later writes can't have caused that reply. */
function failedMs({ violation, endMs }: FailedRun<unknown>, story: Story): number {
  const isHistory = violation.kind === 'safety' && violation.node === undefined;
  const moments = momentsOf(story);
  if (!isHistory || !moments.some(isReply)) return endMs;
  return Math.max(...moments.map(({ atMs }) => atMs));
}

/** Returns a note's position among all notes. */
function orderOf(note: CodeNote, notes: readonly CodeNote[]): number {
  const position = notes.indexOf(note);
  if (position >= 0) return position;
  // A save isn't among the notes. It comes after the changes of its step.
  const lastBefore = notes.findLastIndex(({ atMs }) => atMs <= note.atMs);
  return lastBefore + 0.5;
}

/** Drops the flags that one step set and cleared again, and a loop's last note, which has no value. */
function withoutTransients(notes: readonly CodeNote[]): CodeNote[] {
  const latestByName = new Map<string | undefined, CodeNote>();
  const dropped = new Set<CodeNote>();
  for (const note of notes) {
    if (note.kind !== 'changed') continue;
    const previous = latestByName.get(note.name);
    latestByName.set(note.name, note);
    if (previous === undefined || !isSameStep(note, previous)) continue;

    const hasNoValue = note.before === undefined && note.after === undefined;
    const clearsFlag = previous.after === 'true' && note.after === 'false';
    if (hasNoValue || clearsFlag) dropped.add(note);
    if (clearsFlag) dropped.add(previous);
  }
  return notes.filter((note) => !dropped.has(note));
}

function isDefined<T>(value: T | undefined): value is T {
  return value !== undefined;
}
