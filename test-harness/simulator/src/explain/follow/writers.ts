/* Picks a few things that the student's lines did before a failure. They ran, but they need not be wrong. */
import type { Phrase } from '@lockstep/sentences';
import type { Evidence, FailedRun } from '../../suite/explainer.ts';
import type { CodeNote } from '../../trace/change-log.ts';
import { groupBy } from '../../trace/group-by.ts';
import type { Fact } from '../../trace/record.ts';
import { namedIn } from '../facts.ts';
import { leavesOf } from '../store/data.ts';
import { namesOf, preferring, writersOf } from './named-values.ts';
import type { PickedNote } from './notes.ts';

/** The most notes, and the most lines that they name with their callers. */
const MAX_NOTES = 4;
const MAX_LINES = 5;

/** A reader who looks up a line also sees this many lines on each side. */
const IN_VIEW = 8;

type Moment = NonNullable<Evidence['at']>;

/** What the rest of a report says. */
interface Story {
  /** The first sentence, unless that is the violation's. */
  readonly summary: Phrase | undefined;
  /** The step of the first mistake, if there is one. */
  readonly wrong: Moment | undefined;
  /** See `Finding.decision`. */
  readonly decision?: Moment | undefined;
  readonly evidence: readonly Evidence[];
}

/**
 * Returns the last writer of a value that the report names, and what the code did in the steps that it names. If there
 * is room, it adds the lines that the nodes reached last. The stacks have only the lines to name.
 */
export function notesBehind(run: FailedRun<unknown>, story: Story): PickedNote[] {
  const { summary, decision, wrong = decision, evidence } = story;
  const { violation } = run;
  const moments = evidence.flatMap(({ at }) => at ?? []);
  const { node = violation.node ?? '', atMs = failedMs(run, moments) } = wrong ?? {};
  const past = lasting((run.notes ?? []).filter((note) => note.atMs <= atMs));
  if (past.length === 0) return [];
  // After an earlier mistake, the violation's values are those of a symptom.
  const values = leavesOf([
    wrong ? [] : [violation.phrase?.values, violation.lead?.['text']],
    summary?.values,
  ]);
  const involved = new Set([node, ...values.map(({ value }) => value), ...moments.flatMap(endsOf)]);
  const own = preferring(past, (note) => (decision ? note.node === node : involved.has(note.node)));
  // Lines that have run all along, such as the reset of a timer, say the least about a step.
  const order = new Map(firstsIn(past, pathOf).map((note, i) => [pathOf(note), i]));
  const during = (steps: readonly Moment[]): CodeNote[] =>
    steps
      .flatMap((at) => past.filter(isDuring(run, at)).reverse())
      .sort((a, b) => (order.get(pathOf(a)) ?? 0) - (order.get(pathOf(b)) ?? 0) || b.atMs - a.atMs);
  const step = during([wrong ?? { node, atMs }]);
  const [act] = preferring(step.filter(isChange), ({ after }) => namesOf(after, values).length > 0);
  const exit = decision && step.find(({ kind }) => kind === 'left');
  const condition = exit ?? (wrong && step.find((note) => !isChange(note)));
  const writers = writersOf(own, values, namedIn(violation, 'key'));
  const writer = preferring(writers, (note) => note.node === node).at(-1);
  const reached = firstsIn(own, (note) => `${note.node} ${siteOf(note)}`);
  const fallback = [reached, firstsIn((decision ? own : past).filter(isChange), siteOf), reached, reached];
  // In a stall, the last condition at each end of a call shows where the work stopped.
  const ends = violation.kind === 'liveness' && !wrong?.node ? stepsOfLastCall(moments) : [];
  const stops = ends.map((at) =>
    past
      .filter(isDuring(run, at))
      .filter((note) => !isChange(note))
      .reverse(),
  );
  return pick(
    past,
    [writer, act, condition],
    [...stops, during([wrong ?? { node, atMs }, ...moments]), ...fallback],
    evidence.flatMap(({ line }) => line?.id ?? []),
  );
}

/** Returns the steps that sent and handled the last reply to a call in the evidence. */
function stepsOfLastCall(moments: readonly (Moment | Fact)[]): Fact[] {
  const replies = moments.flatMap((at) => ('returned' in at ? (at.returned ?? []) : []));
  const [last] = replies.sort((a, b) => b.atMs - a.atMs);
  return last === undefined ? [] : [last.reply, last];
}

/** A history is judged some time after its wrong reply, and later writes can't have caused that reply. */
function failedMs({ violation, endMs }: FailedRun<unknown>, moments: readonly (Moment | Fact)[]): number {
  const hasReply = moments.some((at) => 'kind' in at && at.kind === 'replied');
  const isHistory = violation.kind === 'safety' && violation.node === undefined;
  return isHistory && hasReply ? Math.max(...moments.map(({ atMs }) => atMs)) : endMs;
}

function endsOf(at: Moment | Fact): unknown[] {
  return [at.node, 'to' in at && at.to];
}

/** A handler may work in one step and reply in another. A boot lasts until the first message. */
function isDuring({ facts }: FailedRun<unknown>, at: Moment | Fact): (note: CodeNote) => boolean {
  if ('kind' in at && at.kind === 'boot') {
    const next = facts.find(
      ({ kind, node, atMs }) =>
        node === at.node && atMs > at.atMs && ['sent', 'received', 'crash'].includes(kind),
    );
    return ({ node, atMs }) => node === at.node && atMs >= at.atMs && atMs < (next?.atMs ?? Infinity);
  }
  const begunMs = 'kind' in at && at.kind === 'replied' ? at.received.atMs : at.atMs;
  return ({ node, atMs }) => node === at.node && (atMs === at.atMs || atMs === begunMs);
}

/** Takes the direct notes, and from each further list the first note that leads to another part of the code. */
function pick(
  past: readonly CodeNote[],
  direct: readonly (CodeNote | undefined)[],
  further: readonly (readonly CodeNote[])[],
  quoted: readonly number[],
): PickedNote[] {
  const picked: PickedNote[] = [];
  const lines: number[] = [];
  const isApart = (line = 0): boolean =>
    [...quoted, ...lines].every((other) => Math.abs(line - other) > IN_VIEW);
  const take = (note: CodeNote | undefined): void => {
    if (note === undefined || picked.length === MAX_NOTES || lines.length >= MAX_LINES) return;
    const [line = 0, caller = line] = note.stack;
    if (lines.includes(line)) return;
    const start = lines.push(line) - 1;
    // A change is often in a helper, and then its caller says why it happened.
    if (isApart(caller) && lines.length < MAX_LINES) lines.push(caller);
    picked.push({ ...note, stack: lines.slice(start), order: past.indexOf(note) });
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
