/* Picks a few things that the student's lines did before a failure. They ran, but they need not be wrong. */
import type { Evidence, FailedRun } from '../../suite/explainer.ts';
import type { LostValue } from '../../suite/verdict.ts';
import type { CodeNote } from '../../trace/change-log.ts';
import { groupBy } from '../../trace/group-by.ts';
import type { Fact } from '../../trace/record.ts';
import { leadOf } from '../facts.ts';
import { fieldOf } from './fields.ts';

/** The most notes, and the most lines that they name with their callers. */
const MAX_NOTES = 4;
const MAX_LINES = 5;

/** A reader who looks up a line also sees this many lines on each side. */
const IN_VIEW = 8;

type Moment = NonNullable<Evidence['at']>;

/** What the rest of a report says. */
interface Story {
  /** The first sentence. */
  readonly text: string;
  /** The step of the first mistake, if there is one. */
  readonly wrong: Moment | undefined;
  readonly evidence: readonly Evidence[];
}

/**
 * Returns a wrong value's last writer, what the wrong step did, and a condition in a step of the evidence. If there is
 * room, it adds the last new things that the nodes did. The stacks have only the lines to name.
 */
export function notesBehind(run: FailedRun<unknown>, { text, wrong, evidence }: Story): CodeNote[] {
  const { node = run.violation.node, atMs = run.endMs } = wrong ?? {};
  const past = lasting((run.notes ?? []).filter((note) => note.atMs <= atMs));
  const named = new Set([node, ...text.split(/\W+/)]);
  const involved = new Set([
    ...named,
    ...run.violation.message.split(/\W+/),
    ...evidence.map(({ at }) => at?.node),
  ]);
  const ofInvolved = past.filter((note) => involved.has(note.node));
  const news = firstsIn(ofInvolved.length > 0 ? ofInvolved : past, (note) => `${note.node} ${siteOf(note)}`);
  const order = new Map(firstsIn(past, pathOf).map((note, i) => [pathOf(note), i]));
  const during = (moments: readonly (Moment | undefined)[]): CodeNote[] =>
    moments
      .flatMap((at) => (at === undefined ? [] : past.filter(isDuring(at)).reverse()))
      .sort((a, b) => (order.get(pathOf(a)) ?? 0) - (order.get(pathOf(b)) ?? 0));
  const step = during([wrong ?? { node: node ?? '', atMs }]);
  const isWriter = isWriterIn(text, leadOf<LostValue>(run, 'lost')?.text);
  const writer =
    step.find(isWriter) ??
    past.findLast((note) => named.has(note.node) && isWriter(note)) ??
    entryWriter(past, text);
  const act = step.find(isChange) ?? (wrong && step[0]);
  const further = [
    during([wrong, ...evidence.map(({ at }) => at)]).filter((note) => !isChange(note)),
    news,
    firstsIn(past.filter(isChange), siteOf),
    news,
    news,
  ];
  return pick(
    [...new Set([writer, act])],
    further,
    evidence.flatMap(({ line }) => line?.id ?? []),
  );
}

/** Returns the last change of an entry whose key the text quotes. Code may put a prefix before its keys. */
function entryWriter(notes: readonly CodeNote[], text: string): CodeNote | undefined {
  const [, key] = /"(\w+)"/.exec(text) ?? [];
  if (key === undefined) return undefined;
  const pattern = new RegExp(`\\b${key}"\\]`);
  return notes.findLast(({ name = '' }) => pattern.test(name));
}

/** Takes the direct notes, and from each further list the first note that leads to another part of the code. */
function pick(
  direct: readonly (CodeNote | undefined)[],
  further: readonly (readonly CodeNote[])[],
  quoted: readonly number[],
): CodeNote[] {
  const picked: CodeNote[] = [];
  const lines: number[] = [];
  const isApart = (line = 0): boolean =>
    [...quoted, ...lines].every((other) => Math.abs(line - other) > IN_VIEW);
  const take = (note: CodeNote | undefined): void => {
    if (note === undefined || picked.length === MAX_NOTES || lines.length >= MAX_LINES) return;
    const [line = 0, caller = line] = note.stack;
    const start = lines.push(line) - 1;
    // A change is often in a helper, and then its caller says why it happened.
    if (isApart(caller) && lines.length < MAX_LINES) lines.push(caller);
    picked.push({ ...note, stack: lines.slice(start) });
  };
  for (const note of direct) take(note);
  for (const notes of further) take(notes.find(({ stack }) => isApart(stack[0])));
  return picked;
}

/** Drops the flags that one step set and cleared again, and a loop's last note, which has no value. */
function lasting(notes: readonly CodeNote[]): CodeNote[] {
  const latest = new Map<string | undefined, CodeNote>();
  const dropped = new Set<CodeNote>();
  for (const note of notes.filter(isChange)) {
    const { node, atMs, name, before, after } = note;
    const last = latest.get(name);
    const isAgain = last?.atMs === atMs && last.node === node;
    if (isAgain && before === undefined && after === undefined) dropped.add(note);
    if (isAgain && last.after === 'true' && after === 'false') dropped.add(last).add(note);
    latest.set(name, note);
  }
  return notes.filter((note) => !dropped.has(note));
}

function isChange({ kind }: CodeNote): boolean {
  return kind === 'changed';
}

function siteOf({ kind, stack }: CodeNote): string {
  return `${kind} ${stack[0]}`;
}

function pathOf(note: CodeNote): string {
  return `${siteOf(note)} ${note.stack[1]}`;
}

/** Keeps the first note with each key, latest first. The end of a run is mostly heartbeats and retries of those. */
function firstsIn(notes: readonly CodeNote[], keyOf: (note: CodeNote) => string): CodeNote[] {
  return groupBy(notes, keyOf)
    .map(([first]) => first)
    .reverse();
}

/** A handler that waits for its disk does its work in one step, and replies in another. */
function isDuring(at: Moment | Fact): (note: CodeNote) => boolean {
  const begunMs = 'kind' in at && at.kind === 'replied' ? at.received.atMs : at.atMs;
  return ({ node, atMs }) => node === at.node && (atMs === at.atMs || atMs === begunMs);
}

/**
 * Returns a test for the changes that set a value which the text names, as `term 0` names `currentTerm 1 → 0`, or that
 * dropped a lost value.
 */
function isWriterIn(text: string, lost: string | undefined): (note: CodeNote) => boolean {
  const pairs = text.toLowerCase().matchAll(/([a-z]+)(?= (?:= |is |[a-z ]{0,20}from \d+ to )?(\d+)\b)/g);
  const named = new Set([...pairs].map(([, word, value]) => `${word} ${value}`));
  return ({ name = '', before = '', after = '' }) => {
    if (lost !== undefined && before.includes(lost)) return !after.includes(lost) && !/…|items?]/.test(after);
    if (!/^\d+$/.test(after) || !text.includes(after)) return false;
    const field = fieldOf(name);
    return [field, field.replace(/.*(?=[A-Z])/, '')].some((word) =>
      named.has(`${word.toLowerCase()} ${after}`),
    );
  };
}
