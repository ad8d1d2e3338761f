import { Phrases } from '../phrases.ts';
import type { TraceEvent } from '../event.ts';
import type { TraceHints } from '../hints.ts';
import type { StateChange } from '../states.ts';
import { causes, overlaps } from './rules/causes.ts';
import { crashes, firstCrashes } from './rules/crashes.ts';
import { handover, roles } from './rules/leaders.ts';
import { acknowledgements, invariant, moments } from './rules/moments.ts';
import { ownership, whereabouts } from './rules/shards.ts';
import { lastHeard, lastRound, network } from './rules/silence.ts';
import { copies, values } from './rules/values.ts';
import { Renderer, stepAt, type WhyStep } from './step.ts';
import { newsOf, storyOf, triggerOf, type Evidence, type Found, type Rule, type Story } from './story.ts';
import type { Work } from './works.ts';

/**
 * The rules that look for a path, each with the weight of what it finds: of a long path, the lightest is left out, and
 * what weighs less than 1 is only in a short one. The rules of a stage know what the stages before it have found.
 */
const STAGES: readonly (readonly (readonly [weight: number, rule: Rule])[])[] = [
  // What contradicts what.
  [[9, moments]],
  // What led there.
  [
    [9, invariant],
    [9, acknowledgements],
    [8, causes],
    [4, overlaps],
    [6, values],
    [6, copies],
  ],
  // Who was in charge, and what they knew.
  [
    [7, crashes],
    [5, ownership],
    [1, whereabouts],
    [0.8, lastHeard],
    [3, roles],
    [3, handover],
  ],
  // What came between.
  [
    [2, firstCrashes],
    [2, network],
    [1, lastRound],
  ],
];

/** Steps of a path at the most. */
export const MAX_STEPS = 15;

/** With fewer steps, a path has room for what explains little. */
const FEW_STEPS = 6;

/** How often a path says the same with other numbers: done twice, it may be what broke; a third time says no more. */
const MAX_ALIKE = 2;

/**
 * The events that led to the violation at the end of a trace, in order, at most {@link MAX_STEPS}; none when the trace
 * does not end in a violation.
 *
 * @param explanation the first invariant that was seen broken inside, as the trace words it.
 * @param phrases what texts of the trace and the states say; those of steps are added.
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
  const chosen = choose(story, found);
  const renderer = new Renderer(story, chosen.length);
  const steps = chosen.map((work) => renderer.stepOf(work, found.get(work)?.said ?? []));
  return [
    ...steps.sort((a, b) => a.sequence - b.sequence),
    stepAt(story.violation, phrases.addViolation(story.violation)),
  ];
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

/** What a work has in common with those that do the same with other numbers. */
function kindOf(story: Story, work: Work): string {
  const news = newsOf(story, work).map((text) => text.replace(/\d+/g, '#'));
  return news.length === 0 ? triggerOf(work) : [work.node, ...new Set(news)].join();
}
