import type { TraceEvent } from './event.ts';
import { shortenOldValues, type StateChange } from './states.ts';

/**
 * The maximum number of state changes. Above this, we keep disk contents and applied entries only for the last event.
 */
const MAX_CHANGES = 4_000;

/** The values that change too often to record in a long run, and how many of them are kept for the last event. */
const BULKY = /^(disk|applied)\//;
const MAX_BULKY = 1_000;

/** How many characters of long values a failure file keeps. A class's results hold thousands of these files. */
const LONG_VALUES = 100_000;

/** These values change with nearly every event, and are of little use later. */
const TRANSIENT = /^(timers|writing)\//;

/**
 * Keeps only the state changes that are visible at the given events. Each change is moved to the first of those
 * events at or after it.
 */
export function condensedStates(
  states: readonly StateChange[],
  events: readonly Pick<TraceEvent, 'sequence' | 'atUs'>[],
): StateChange[] {
  const all = condense(states, events, TRANSIENT);
  const isBulky = ([, , , name]: StateChange): boolean => BULKY.test(name);
  const kept =
    all.length <= MAX_CHANGES
      ? all
      : [
          ...all.filter((change) => !isBulky(change)),
          ...condense(all.filter(isBulky), events.slice(-1), TRANSIENT)
            .filter(([, , , , value]) => value !== null)
            .slice(-MAX_BULKY),
        ].slice(-MAX_CHANGES);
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
