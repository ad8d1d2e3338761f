import { worded } from '@lockstep/sentences';
import { Phrases, violationText } from '../../trace/phrases.ts';
import type { TraceEvent, WhyStep } from '../../trace/event.ts';
import type { TraceHints } from '../../trace/hints.ts';
import type { StateChange } from '../../trace/states.ts';
import type { Work } from '../../trace/works.ts';
import { causes, overlaps, roles, values } from './rules/causes.ts';
import { crashes, hiddenRestarts, lastRestart } from './rules/crashes.ts';
import { acknowledgements, invariant, moments } from './rules/moments.ts';
import { lastRound, network } from './rules/silence.ts';
import { stepAt, stepOf } from './step.ts';
import { newsOf, storyOf, triggerOf, type Evidence, type Found, type Rule, type Story } from './story.ts';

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
  const found = search(story);
  const best = choose(story, found);
  const chosen = [...best, ...hiddenRestarts(story, best)].slice(0, MAX_STEPS - 1);
  const steps = chosen
    .filter((work, i) => !chosen.slice(0, i).some((other) => areJoinedFaults(work, other)))
    .map((work) => stepOf(story, work, found.get(work)));
  return [...steps.sort((a, b) => a.sequence - b.sequence), lastStep(story)];
}

/** Describes the violation. For a crash, we leave out the property's name, because the message already says it. */
function lastStep({ violation, phrases }: Story): WhyStep {
  const { property, text, phrase } = violation;
  if (property !== 'crash') return stepAt(violation, phrases.addViolation(violation));
  return stepAt(violation, phrases.add(worded(text.slice(violationText(property, '').length), phrase)));
}

/** One step describes all of a node's simultaneous faults, so a second step would repeat it. */
function areJoinedFaults({ opener: one }: Work, { opener: other }: Work): boolean {
  return one.kind === 'fault' && other.kind === 'fault' && one.node === other.node && one.atUs === other.atUs;
}

function search(story: Story): Found {
  const found = new Map<Work, Evidence>();
  for (const stage of STAGES) {
    const known = new Map([...found].filter(([, { weight }]) => weight >= 1));
    for (const [full, rule] of stage) {
      for (const { work, says, worth = 1 } of rule(story, known)) {
        if (work === undefined) continue;
        const { weight = 0, said = [] } = found.get(work) ?? {};
        const all = says === undefined ? said : [...said, says];
        found.set(work, { weight: Math.max(weight, full * worth), said: all });
      }
    }
  }
  return found;
}

function choose(story: Story, found: Found): Work[] {
  const works = [...found].sort(([, one], [, other]) => other.weight - one.weight);
  const chosen: Work[] = [];
  const alike = new Map<string, number>();
  for (const [work, { weight }] of works) {
    if (chosen.length >= (weight < 1 ? FEW_STEPS : MAX_STEPS - 1)) break;
    const kind = kindOf(story, work);
    const times = (alike.get(kind) ?? 0) + 1;
    alike.set(kind, times);
    if (times <= MAX_ALIKE) chosen.push(work);
  }
  return chosen;
}

/** Returns a key that is equal for work items that differ only in their numbers. */
function kindOf(story: Story, work: Work): string {
  const news = newsOf(story, work).map((text) => text.replace(/\d+/g, '#'));
  return news.length === 0 ? triggerOf(work) : [work.node, ...new Set(news)].join();
}
