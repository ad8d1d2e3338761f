import type { TraceEvent } from './event.ts';
import { shortenOldValues, type StateChange } from './states.ts';

type Event = Pick<TraceEvent, 'sequence' | 'atUs'>;

/**
 * The maximum number of changes. If there are more, the groups that change most often are kept only for the last part
 * of the run.
 */
const MAX_CHANGES = 4_000;

/** How many values of those groups are kept. Each node and group gets an equal share. */
const MAX_FINAL_VALUES = 1_000;

/** The maximum number of events that count as the end of the run. */
const MAX_FINAL_EVENTS = 20;

/** How many characters of long values a failure file keeps. A class's results hold thousands of these files. */
const LONG_VALUES = 100_000;

/** These groups change with nearly every event, so we keep them only for the last part of the run. */
const TRANSIENT = ['timers', 'writing'];

/** The timeline draws these values, so they are kept for the whole run. */
const DRAWN = /^(machine|network)\/|\/role$/;

/**
 * Keeps only the state changes that are visible at the given events. A change that happens between two of those
 * events is moved to the later one.
 *
 * @param opening the sequence number of the event at which the page opens. By default, it's the last event.
 */
export function condensedStates(
  states: readonly StateChange[],
  events: readonly Event[],
  opening?: number,
): StateChange[] {
  const all = condense(states, events);
  const finalOnly = finalOnlyGroups(all);
  const isFinalOnly = (change: StateChange): boolean => finalOnly.has(groupOf(change));
  const final = fairShares(condense(all.filter(isFinalOnly), finalEvents(events, opening)));
  const kept = [...all.filter((change) => !isFinalOnly(change)), ...final].sort(([a], [b]) => a - b);
  shortenOldValues(kept, LONG_VALUES);
  return kept;
}

/** Returns the group of a change, or an empty string if the timeline needs it. */
function groupOf([, , , name]: StateChange): string {
  return DRAWN.test(name) ? '' : name.slice(0, name.indexOf('/') + 1).slice(0, -1);
}

/** Picks the groups with the most changes, one by one, until the other groups' changes fit within the limit. */
function finalOnlyGroups(changes: readonly StateChange[]): Set<string> {
  const picked = new Set(TRANSIENT);
  const lasting = changes.filter((change) => !picked.has(groupOf(change)));
  let left = lasting.length;
  const largestFirst = [...Map.groupBy(lasting, groupOf)].sort(([, a], [, b]) => b.length - a.length);
  for (const [name, group] of largestFirst) {
    if (left <= MAX_CHANGES || name === '') continue;
    picked.add(name);
    left -= group.length;
  }
  return picked;
}

/** Starts one event before `opening`. Otherwise the page would highlight every value as newly changed. */
function finalEvents(events: readonly Event[], opening: number | undefined): readonly Event[] {
  const index = events.findIndex(({ sequence }) => sequence === opening);
  const count = index < 0 ? 1 : events.length - index + 1;
  return events.slice(count <= MAX_FINAL_EVENTS ? -count : -1);
}

/** Limits the values of each node and group. One-off keys, such as a vote, take priority over keys in a long series. */
function fairShares(changes: readonly StateChange[]): StateChange[] {
  const idOf = ([, , node, name]: StateChange): string => `${node} ${name}`;
  const held = changes.filter(([, , , , value]) => value !== null);
  const groups = Map.groupBy(held, (change) => `${change[2]} ${groupOf(change)}`);
  const share = Math.ceil(MAX_FINAL_VALUES / groups.size);
  const kept = new Set(
    groups.values().flatMap((group) =>
      [...Map.groupBy(new Set(group.map(idOf)), (id) => id.replace(/\d+/g, '#')).values()]
        .sort((a, b) => b.length - a.length)
        .flat()
        .slice(-share),
    ),
  );
  return changes.filter((change) => kept.has(idOf(change)));
}

function condense(states: readonly StateChange[], events: readonly Event[]): StateChange[] {
  const kept: StateChange[] = [];
  const shown = new Set<string>();
  let latest = new Map<string, StateChange>();
  const flush = (): void => {
    for (const [id, change] of latest) {
      kept.push(change);
      if (change[4] === null) shown.delete(id);
      else shown.add(id);
    }
    latest = new Map();
  };
  let next = 0;
  for (const [sequence, , node, name, value, news] of states) {
    for (; (events[next]?.sequence ?? Infinity) < sequence; next++) flush();
    const event = events[next];
    if (event === undefined) break;
    const id = `${node} ${name}`;
    const moved = [event.sequence, event.atUs, node, name, value] as const;
    // A value that came and went between two events was never visible.
    if (value === null && news === undefined && !shown.has(id)) latest.delete(id);
    else latest.set(id, news === undefined ? moved : [...moved, news]);
  }
  flush();
  return kept;
}
