import { shrink, type Candidate, type ShrinkResult } from '@lockstep/simulator/shrink';
import type { Violation } from '@lockstep/simulator/suite';
import { EPISODE_MS } from './harsh/plan.ts';
import { run, type Run, type SimulationSpec } from './run.ts';

/** We limit work and not time, so that a seed gives the same report on any machine. */
const MAX_EVENTS = 100_000;
const MAX_RUNS = 1_000;
/** Other seeds could use up all events before any fault is removed. */
const NEW_SEEDS_UNTIL = MAX_EVENTS / 3;

/** Looks for a smaller run that breaks the same property. */
export async function shrinkRun(
  simulation: SimulationSpec,
  first: Run,
  violation: Violation,
): Promise<ShrinkResult | undefined> {
  const { seed, plan = null } = (await inOneEpisode(simulation, first, violation)) ?? first;
  const seeds = new Set<string>();
  let events = 0;
  const attempt = async (candidate: Candidate): Promise<Run | undefined> => {
    // Correct code might fail a script with cuts, and we have no reference that could show it.
    if (Object.keys(candidate.overrides).some((site) => site.startsWith('cut:'))) return undefined;
    if (events > NEW_SEEDS_UNTIL && !seeds.has(candidate.seed)) return undefined;
    seeds.add(candidate.seed);
    const result = await run(simulation, { ...candidate, recordChoices: true });
    events += result.counters.events;
    return result;
  };
  const shrunk = await shrink({
    start: { seed, plan, overrides: {} },
    violation,
    batch: 1,
    maxRuns: MAX_RUNS,
    isStopped: () => events > MAX_EVENTS,
    async run(candidates) {
      // One at a time, because runs share the user's modules.
      const results: (Run | undefined)[] = [];
      for (const candidate of candidates) results.push(await attempt(candidate));
      return results;
    },
  });
  return shrunk && shrunk.result.counters.events < first.counters.events ? shrunk : undefined;
}

/**
 * Removing an episode of harsh faults changes all later ones, so the failure goes away. But a single episode often
 * fails by itself with another seed.
 */
async function inOneEpisode(
  simulation: SimulationSpec,
  first: Run,
  { property }: Violation,
): Promise<Run | undefined> {
  const episodes: readonly unknown[] = Array.isArray(first.plan) ? first.plan : [];
  if (episodes.length < 2 || first.simulatedMs < 2 * EPISODE_MS) return undefined;
  const maxEvents = first.counters.events;
  for (let tried = 0, events = 0; events < MAX_EVENTS && tried < MAX_RUNS; tried++) {
    const plan = [episodes[tried % episodes.length]];
    const result = await run(simulation, { seed: `episode-${tried}`, plan, maxEvents });
    if (result.verdict.status === 'fail' && result.verdict.property === property) return result;
    events += result.counters.events;
  }
  return undefined;
}
