/** Correct code has short bursts that are as busy as a flood. */
const MIN_EVENTS = 20_000;

/** Over a long run, the references have at most about four events per ms. A loop of calls has 30 or more. */
const EVENTS_PER_MS = 10;

/** True if a run with this many events after `ms` of virtual time is a flood. No verdict depends on that. */
export function isFlood(events: number, ms: number): boolean {
  return events > MIN_EVENTS && events > EVENTS_PER_MS * ms;
}
