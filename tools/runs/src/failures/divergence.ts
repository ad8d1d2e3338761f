/* Finds where two versions of the code begin to behave differently in the same run. */
import type { Row } from '@lockstep/test-harness/runner';

type Actions = NonNullable<Row['actions']>;
type Action = Actions[number];

/** Returns the overrides that make each timer fire when it did in this run. */
export function timersOf(actions: Actions): Record<string, number> {
  const timers = actions.filter(([kind]) => kind === 'timer');
  return Object.fromEntries(timers.map(([, , timer, dueUs]) => [`timer:${timer}`, dueUs]));
}

/** True if the second run does all that the first does, at the same times. Their random draws may differ. */
export function keepsSchedule(old: Actions, now: Actions): boolean {
  const withoutDraws = (actions: Actions): Actions => actions.filter(([kind]) => kind !== 'draw');
  return firstMismatch(withoutDraws(old), withoutDraws(now)) < 0;
}

/**
 * Returns the time (µs) up to which a failing run and a run of newer code have the same schedule. Returns nothing if
 * they may differ only in timing, because a delay can avoid one run's race and leave the bug.
 */
export function findDivergence(old: Actions, now: Actions): number | undefined {
  const mismatch = firstMismatch(old, now);
  if (mismatch < 0) return old.at(-1)?.[1];
  const start = old.findLastIndex(([kind], i) => kind === 'event' && i < mismatch);
  const [before, after] = [old.slice(start + 1), now.slice(start + 1)];
  const changed = old.filter(([, , , value], i) => i < start && value !== now[i]?.[3]);
  // With a new field in a message, the same action at another time has other data too.
  const isDelay =
    mayBeDelay(before, after) || (changed.length > 0 && mayBeDelay(withoutData(before), withoutData(after)));
  if (!isDelay) return old[start]?.[1];
  // The code may have decided differently before that, which shows only in its data.
  return changed.some(isVisible) ? changed[0]?.[1] : undefined;
}

/** True if the test or a device gets the data. Other data may differ only in its format. */
function isVisible([kind, , place]: Action): boolean {
  return kind === 'output' || (kind === 'call' && typeof place === 'string');
}

function withoutData(actions: Actions): Actions {
  return actions.map(([kind, atUs, place, value]) => [kind, atUs, place, kind === 'output' ? value : 0]);
}

/** Both lists begin inside the event in which the runs diverge. */
function mayBeDelay(old: Actions, now: Actions): boolean {
  const dropped = without(untilNextEvent(old), untilNextEvent(now));
  const added = without(untilNextEvent(now), untilNextEvent(old));
  const startsWait = added.some(([kind]) => kind !== 'reply' && kind !== 'output');
  const neverDone = [...without(dropped, unprompted(now)), ...without(added, unprompted(old))];
  return startsWait || neverDone.every(isTiming);
}

/** Leaves out what the code does when a message arrives. That follows from new information, and not from waiting. */
function unprompted(actions: Actions): Actions {
  let isPrompted = false;
  return actions.filter(([kind]) => {
    if (kind === 'event' || kind === 'receive') isPrompted = kind === 'receive';
    return !isPrompted;
  });
}

function firstMismatch(old: Actions, now: Actions): number {
  const slotOf = (action: Action): string => (isTiming(action) ? action : action.slice(0, 3)).join();
  return old.findIndex((action, i) => now[i] === undefined || slotOf(action) !== slotOf(now[i]));
}

function isTiming([kind]: Action): boolean {
  return kind === 'timer' || kind === 'draw';
}

function untilNextEvent(actions: Actions): Actions {
  const end = actions.findIndex(([kind]) => kind === 'event');
  return end < 0 ? actions : actions.slice(0, end);
}

/** Removes one action for each equal action in `others`, whatever its time. */
function without(actions: Actions, others: Actions): Actions {
  const left = [...actions];
  for (const [kind, , place, value] of others) {
    const i = left.findIndex((one) => one[0] === kind && one[2] === place && one[3] === value);
    if (i >= 0) left.splice(i, 1);
  }
  return left;
}
