/*
 * Picks the dozen steps of a failure's timeline from the thousands of events in its trace. If a term has two leaders,
 * the timeline shows both elections, the votes behind them, and the crash after which a server voted again.
 *
 * 1. Rules find relevant work items. A work item is one trigger, such as a message, with all that it caused at once.
 * 2. We keep the work items with the highest weights.
 * 3. Each of them becomes one line.
 */
import { withPhrase } from '@lockstep/sentences';
import { Phrases, violationText } from '../../trace/phrases.ts';
import type { TraceEvent, WhyStep } from '../../trace/event.ts';
import type { TraceHints } from '../../trace/hints.ts';
import type { StateChange } from '../../trace/states.ts';
import type { WorkItem } from '../../trace/work-items.ts';
import { causes, overlaps, roles, values } from './rules/causes.ts';
import { crashes, hiddenRestarts, lastRestart } from './rules/crashes.ts';
import { acknowledgements, invariant, moments } from './rules/moments.ts';
import { lastRound, network } from './rules/silence.ts';
import { stepAt, stepOf } from './step.ts';
import {
  effectsOf,
  storyOf,
  triggerOf,
  type Clue,
  type Evidence,
  type EvidenceByWork,
  type Rule,
  type Story,
} from './story.ts';

/**
 * The rules that find steps, each with a weight. If there are too many steps, those with the lowest weight are
 * dropped. Steps with a weight below 1 appear only in short paths. Each stage can use the results of the earlier
 * stages.
 */
const STAGES: readonly (readonly (readonly [weight: number, rule: Rule])[])[] = [
  // The events that contradict each other.
  [[9, moments]],
  // Their causes.
  [
    [9, invariant],
    [9, acknowledgements],
    [8, causes],
    [4, overlaps],
    [6, values],
  ],
  // Who was leader, and who may have forgotten something.
  [
    [7, crashes],
    [7, lastRestart],
    [3, roles],
  ],
  // Network faults, and what the nodes did while the test waited.
  [
    [2, network],
    [1, lastRound],
  ],
];

/** The maximum number of steps in a path. */
export const MAX_STEPS = 15;

/** The violation is always the last step. */
const MAX_CAUSES = MAX_STEPS - 1;

/** A step with a lower weight is minor. */
const MAJOR_WEIGHT = 1;

/** A path with fewer steps has room for minor ones. */
const FEW_STEPS = 6;

/** A second step of one kind may show that something happened twice by mistake, but a third adds nothing. */
const MAX_ALIKE = 2;

/**
 * Returns up to {@link MAX_STEPS} events that led to a trace's violation, in order. The result is empty if there is
 * no violation.
 *
 * @param explanation the text of the note about the first internal invariant that broke.
 * @param phrases the phrases that describe the states. This function adds the steps' phrases to it.
 */
export function whyPath(
  trace: readonly TraceEvent[],
  states: readonly StateChange[],
  explanation?: string,
  phrases: Phrases = new Phrases(),
  hints: TraceHints = {},
): WhyStep[] {
  const story = storyOf(trace, states, explanation, phrases, hints);
  if (story === undefined) return [];
  const evidence = applyRules(story);
  const best = chooseBest(story, evidence);
  const chosen = [...best, ...hiddenRestarts(story, best)].slice(0, MAX_CAUSES);

  const steps: WhyStep[] = [];
  for (const [i, work] of chosen.entries()) {
    // One step describes all of a node's simultaneous faults, so a second step would repeat it.
    const isCovered = chosen.slice(0, i).some((other) => areSimultaneousFaults(work.opener, other.opener));
    if (!isCovered) steps.push(stepOf(story, work, evidence.get(work)));
  }
  steps.sort((a, b) => a.sequence - b.sequence);
  return [...steps, lastStep(story)];
}

/** Describes the violation. For a crash, we leave out the property's name, because the message already says it. */
function lastStep({ violation, phrases }: Story): WhyStep {
  const { property, text, phrase } = violation;
  if (property !== 'crash') return stepAt(violation, phrases.addViolation(violation));
  const prefix = violationText(property, '');
  const message = withPhrase(text.slice(prefix.length), phrase);
  return stepAt(violation, phrases.add(message));
}

function areSimultaneousFaults(a: TraceEvent, b: TraceEvent): boolean {
  if (a.kind !== 'fault' || b.kind !== 'fault') return false;
  return a.node === b.node && a.atUs === b.atUs;
}

/** Runs the rules, stage by stage. */
function applyRules(story: Story): EvidenceByWork {
  const found = new Map<WorkItem, Evidence>();
  for (const stage of STAGES) {
    // Rules don't follow up minor steps, because those rarely appear in the path.
    const major = new Map(found.entries().filter(([, { weight }]) => weight >= MAJOR_WEIGHT));
    for (const [ruleWeight, rule] of stage) {
      for (const clue of rule(story, major)) addClue(found, clue, ruleWeight);
    }
  }
  return found;
}

/** A work item that several rules find gets the highest of their weights, and all of their notes. */
function addClue(found: Map<WorkItem, Evidence>, { work, note, worth = 1 }: Clue, ruleWeight: number): void {
  if (work === undefined) return;
  const known = found.get(work) ?? { weight: 0, notes: [] };
  const weight = Math.max(known.weight, ruleWeight * worth);
  const notes = note === undefined ? known.notes : [...known.notes, note];
  found.set(work, { weight, notes });
}

/** Returns the work items with the highest weights, but only a few of each kind. */
function chooseBest(story: Story, evidence: EvidenceByWork): WorkItem[] {
  const ranked = [...evidence].sort(([, a], [, b]) => b.weight - a.weight);
  const chosen: WorkItem[] = [];
  const countsByKind = new Map<string, number>();
  for (const [work, { weight }] of ranked) {
    const room = weight < MAJOR_WEIGHT ? FEW_STEPS : MAX_CAUSES;
    if (chosen.length >= room) break;
    const kind = kindOf(story, work);
    const count = (countsByKind.get(kind) ?? 0) + 1;
    countsByKind.set(kind, count);
    if (count <= MAX_ALIKE) chosen.push(work);
  }
  return chosen;
}

/** Returns a key that is equal for work items that differ only in their numbers. */
function kindOf(story: Story, work: WorkItem): string {
  const effects = effectsOf(story, work);
  if (effects.length === 0) return triggerOf(work);
  const patterns = new Set(effects.map((text) => text.replace(/\d+/g, '#')));
  return [work.node, ...patterns].join();
}
