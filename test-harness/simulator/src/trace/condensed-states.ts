import type { TraceEvent } from './event.ts';
import { shortenOldValues, type StateChange } from './states.ts';

/** Changes that are kept at most with what is on disk; more, and that is left out. */
const MAX_CHANGES = 4_000;

/** Characters of long values that a failure file keeps. A class's results hold thousands of these files. */
const LONG_VALUES = 100_000;

/** Names of values that change with nearly every event, and say little later. */
const PASSING = /^(timers|writing)\//;

/**
 * The states of nodes at some events of a trace, without the others: each change counts from the first of these
 * events on that is not before it.
 */
export function condensedStates(
  states: readonly StateChange[],
  events: readonly Pick<TraceEvent, 'sequence' | 'atUs'>[],
): StateChange[] {
  const all = condense(states, events, PASSING);
  const kept =
    all.length <= MAX_CHANGES
      ? all
      : condense(states, events, /^(timers|writing|disk|applied)\//).slice(-MAX_CHANGES);
  shortenOldValues(kept, LONG_VALUES);
  return kept;
}

function condense(
  states: readonly StateChange[],
  events: readonly Pick<TraceEvent, 'sequence' | 'atUs'>[],
  left: RegExp,
): StateChange[] {
  const kept: StateChange[] = [];
  let latest = new Map<string, StateChange>();
  let next = 0;
  for (const change of states) {
    const [sequence, , node, name, value] = change;
    if (left.test(name)) continue;
    while ((events[next]?.sequence ?? Infinity) < sequence) {
      kept.push(...latest.values());
      latest = new Map();
      next++;
    }
    const event = events[next];
    if (event === undefined) break;
    const news = change[5];
    const moved = [event.sequence, event.atUs, node, name, value] as const;
    latest.set(`${node} ${name}`, news === undefined ? moved : [...moved, news]);
  }
  return [...kept, ...latest.values()];
}
