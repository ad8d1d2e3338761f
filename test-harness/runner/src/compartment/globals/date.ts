/**
 * Every node's `Date` starts at 2026-01-01T00:00:00Z and advances with virtual time. So dates look realistic and are
 * the same in every run.
 */
export const EPOCH_MS = 1_767_225_600_000;

/**
 * The wall clocks of two machines differ by less than this many ms. The number is prime, so no two of the first 101
 * servers get the same offset.
 */
const SPREAD_MS = 101;

/**
 * Returns how many whole ms a machine's wall clock is ahead of the first server's. The offset is the same in every
 * run and boot. No two servers of a group have the same time, so code that seeds its own generator from the clock
 * gets different numbers on each.
 *
 * @param id the node's id: `n1`, `n2`, …, or `g1a`, `g1b`, … in a group
 */
export function wallClockOffsetMs(id: string): number {
  const [, digits = '1', letter] = /(\d{1,9})([a-z])?$/.exec(id) ?? [];
  const number = letter === undefined ? Number(digits) : Number.parseInt(digits + letter, 36);
  return ((number - 1) * 37) % SPREAD_MS;
}

interface DateLike {
  readonly prototype: object;
  readonly parse: unknown;
  readonly UTC: unknown;
}

/**
 * Creates a `Date` constructor that follows a node's clock.
 *
 * @param shared the constructor that all compartments share, which has no clock.
 * @param nowMs the node's clock.
 */
export function makeDate(shared: DateLike, nowMs: () => number): unknown {
  const now = ((): number => Math.floor(EPOCH_MS + nowMs())).bind(undefined);
  Object.defineProperty(now, 'name', { value: 'now' });
  const target = shared as unknown as new (...args: unknown[]) => Date;
  function VirtualDate(...args: unknown[]): unknown {
    if (new.target === undefined) return new target(now()).toString();
    const made = args.length === 0 ? [now()] : args;
    return Reflect.construct(target, made, new.target as unknown as new () => unknown);
  }
  Object.defineProperty(VirtualDate, 'prototype', { value: shared.prototype, writable: false });
  Object.freeze(VirtualDate);
  // Binding hides the source text. `instanceof` and subclasses still work.
  const bound: object = VirtualDate.bind(undefined);
  Object.defineProperties(bound, {
    name: { value: 'Date' },
    length: { value: 7 },
    prototype: { value: shared.prototype },
    now: { value: Object.freeze(now) },
    parse: { value: shared.parse },
    UTC: { value: shared.UTC },
  });
  return Object.freeze(bound);
}
