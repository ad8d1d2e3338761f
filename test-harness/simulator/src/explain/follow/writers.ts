/* Picks a few things that the student's lines did before a failure. They ran, but they need not be wrong. */
import type { NodeId } from '@lockstep/api';
import type { Evidence, FailedRun } from '../../suite/explainer.ts';
import type { LostValue } from '../../suite/verdict.ts';
import type { CodeNote } from '../../trace/change-log.ts';
import type { Fact } from '../../trace/record.ts';
import { leadOf } from '../facts.ts';
import { fieldOf } from './fields.ts';

const MAX_NOTES = 3;

/** A reader who looks up a line also sees this many lines on each side. */
const IN_VIEW = 5;

type Moment = NonNullable<Evidence['at']>;

/** What the rest of a report says. */
interface Story {
  /** The first sentence and the violation. */
  readonly text: string;
  /** The step of the first mistake, if there is one. */
  readonly wrong: Moment | undefined;
  readonly evidence: readonly Evidence[];
}

/**
 * Returns a wrong value's last writer, what the wrong step did, and a condition in a step of the evidence. If there is
 * room, it adds the last new things that the named nodes did. The stacks have only the lines to name.
 */
export function notesBehind(run: FailedRun<unknown>, { text, wrong, evidence }: Story): CodeNote[] {
  const { node = run.violation.node, atMs = run.endMs } = wrong ?? {};
  const past = (run.notes ?? []).filter((note) => note.atMs <= atMs);
  const named = new Set<NodeId | undefined>([node, ...text.split(/\W+/)]);
  const ofNamed = past.filter((note) => named.has(note.node));
  const own = ofNamed.length > 0 ? ofNamed : past;
  const news = firstsIn(own).reverse();
  const stepAt = (at: Moment | undefined): CodeNote[] => (at ? past.filter(isDuring(at)).reverse() : []);
  const step = stepAt(wrong);
  const changes = step.filter(isChange);
  const isWriter = isWriterIn(text, leadOf<LostValue>(run, 'lost')?.text);
  const writer = changes.find(isWriter) ?? own.findLast(isWriter);
  const act =
    news.find((note) => changes.includes(note)) ?? changes[0] ?? step.find(({ kind }) => kind === 'left');
  const picked = [...new Set([writer, act])].filter((note) => note !== undefined);
  const quoted = evidence.flatMap(({ line }) => line?.id ?? []);
  const inView = (notes: readonly CodeNote[]): number[] => [
    ...quoted,
    ...notes.flatMap(({ stack }) => stack.slice(0, 2)),
  ];
  const kinds = [
    evidence.flatMap(({ at }) => stepAt(at)).filter(isCondition),
    news.filter(isCondition),
    news.filter(isChange),
    past.filter(isCondition).reverse(),
    news,
  ];
  for (const notes of kinds) {
    const known = inView(picked);
    const note = notes.find(({ stack: [line = 0] }) => isApart(line, known));
    if (note !== undefined && picked.length < MAX_NOTES) picked.push(note);
  }
  // A change is often in a helper, and then its caller says why it happened.
  return picked.map((note, i) => {
    const [line = 0, caller = line] = note.stack;
    return {
      ...note,
      stack: isApart(caller, [line, ...inView(picked.slice(0, i))]) ? [line, caller] : [line],
    };
  });
}

function isApart(line: number, others: readonly number[]): boolean {
  return others.every((other) => Math.abs(line - other) > IN_VIEW);
}

function isChange({ kind }: CodeNote): boolean {
  return kind === 'changed';
}

function isCondition({ kind }: CodeNote): boolean {
  return kind !== 'changed';
}

/** Keeps each line's first note on each node. The end of a run is mostly heartbeats and retries, which repeat those. */
function firstsIn(notes: readonly CodeNote[]): CodeNote[] {
  const seen = new Set<string>();
  return notes.filter(({ node, kind, stack }) => seen.size < seen.add(`${node} ${kind} ${stack[0]}`).size);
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
    const field = /^\d+$/.test(after) ? fieldOf(name) : '';
    return [field, field.replace(/.*(?=[A-Z])/, '')].some((word) =>
      named.has(`${word.toLowerCase()} ${after}`),
    );
  };
}
