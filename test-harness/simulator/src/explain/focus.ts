/* Chooses the node and the range of time that a report suggests for a closer look. */
import type { NodeId } from '@lockstep/api';
import type { Phrase } from '@lockstep/sentences';
import type { Evidence, FailedRun } from '../suite/explainer.ts';
import type { QuietStall } from '../suite/quiet.ts';
import type { Focus } from '../suite/run.ts';
import type { Occurrence } from '../suite/verdict.ts';
import { textsIn } from '../trace/key-events.ts';
import type { Fact } from '../trace/record.ts';
import { withoutNumbers } from '../trace/repeated-steps.ts';
import { leadOf } from './facts.ts';

/** What a report says. */
interface Story {
  /** The first sentence, unless that is the violation's. */
  readonly opening: Phrase | undefined;
  /** The step that went wrong, or that decided the failure, if the report knows it. */
  readonly step: Occurrence | undefined;
  readonly evidence: readonly Evidence[];
}

interface Step {
  readonly node: NodeId;
  readonly atMs: number;
}

/** Something that gets a row in a range. Rows of the same shape are folded there. */
interface Activity {
  readonly atMs: number;
  readonly shape: string;
}

/** About how many rows a focus has up to its step, and after it. */
const ROWS = { before: 40, after: 8 };

/** A folded series keeps its first and last row, and gets one that counts the others. */
const ROWS_OF_SERIES = 3;

/** Returns the range around the step that a report is about, or `undefined` if no node did anything. */
export function focusOf(run: FailedRun<unknown>, story: Story): Focus | undefined {
  const step = mainStep(run, story);
  if (step === undefined) return undefined;
  const activities = activitiesOf(run, step.node);
  const earlier = activities.filter(({ atMs }) => atMs <= step.atMs).reverse();
  const later = activities.filter(({ atMs }) => atMs > step.atMs);
  return {
    node: step.node,
    fromMs: reach(earlier, ROWS.before) ?? step.atMs,
    toMs: reach(later, ROWS.after) ?? step.atMs,
  };
}

/** Without a wrong step, this is the step of the node that should have acted, or of the first server that is named. */
function mainStep(run: FailedRun<unknown>, { opening, step, evidence }: Story): Step | undefined {
  const { violation, servers, endMs, facts } = run;
  const inOpening = textsIn(opening ?? violation.phrase ?? []);
  // A client mostly passes on what a server did.
  const namesServer = inOpening.some((text) => servers.includes(text));
  if (step?.node && (servers.includes(step.node) || !namesServer))
    return { node: step.node, atMs: step.atMs };
  const steps = evidence.flatMap(stepsOf);
  const nodes = new Set(facts.map(({ node }) => node).filter((node) => node !== ''));
  const inEvidence = steps.map(({ node }) => node);
  const mentioned = [...inOpening, violation.node ?? '', ...inEvidence];
  const named = mentioned.filter((text) => nodes.has(text));
  // After a quiet period, the headline may name a node that is only waiting, or gone.
  const [actor] = leadOf<QuietStall>(run, 'stall')?.actors ?? [];
  const node =
    actor ??
    named.find((one) => servers.includes(one)) ??
    named[0] ??
    facts.findLast((fact) => servers.includes(fact.node))?.node;
  if (node === undefined) return undefined;
  const isFailingStep = opening === undefined && node === violation.node && violation.kind === 'safety';
  const ownStep = isFailingStep ? undefined : steps.find((one) => one.node === node);
  return ownStep ?? { node, atMs: step?.atMs ?? endMs };
}

/** A row about a call also stands for the server's part in it. */
function stepsOf({ at }: Evidence): Step[] {
  if (!at?.node) return [];
  const fact = at as Partial<Fact<unknown>>;
  const served = fact.kind === 'sent' ? (fact.reply ?? fact.received) : undefined;
  return [{ node: at.node, atMs: at.atMs }, ...(served === undefined ? [] : [served])];
}

function activitiesOf({ facts, notes = [] }: FailedRun<unknown>, node: NodeId): Activity[] {
  const acts = facts
    .filter((fact) => fact.node === node)
    .map((fact) => ({ atMs: fact.atMs, shape: shapeOf(fact) }));
  const changes = notes
    .filter((note) => note.node === node && note.kind === 'changed')
    .map(({ atMs, stack, after = '' }) => ({ atMs, shape: `${stack.join()} ${withoutNumbers(after)}` }));
  return [...acts, ...changes].sort((a, b) => a.atMs - b.atMs);
}

function shapeOf(fact: Fact<unknown>): string {
  const call = fact.kind === 'sent' ? fact : 'call' in fact ? fact.call : undefined;
  return `${fact.kind} ${call?.node}>${call?.to} ${call?.method}`;
}

/** Goes through the activities until they fill this many rows, and returns the time of the last. */
function reach(activities: readonly Activity[], maxRows: number): number | undefined {
  const counts = new Map<string, number>();
  let rows = 0;
  let lastMs: number | undefined;
  for (const { atMs, shape } of activities) {
    const count = (counts.get(shape) ?? 0) + 1;
    counts.set(shape, count);
    // A long series costs a little too, because our guess of what a range folds may be wrong.
    rows += count <= ROWS_OF_SERIES ? 1 : 0.1;
    if (rows > maxRows) break;
    lastMs = atMs;
  }
  return lastMs;
}
