import { encode } from '@lockstep/api';
import { ConformanceFailure } from './check.ts';
import type { ConformanceWorld } from './check.ts';

/** True if two plain values are identical bit for bit: -0 differs from 0, and NaN equals NaN. */
export function isSame(a: unknown, b: unknown): boolean {
  const [one, other] = [encode(a), encode(b)];
  return one.length === other.length && one.every((byte, index) => byte === other[index]);
}

/** Fails the check unless both are the same plain data. */
export function expectSame(actual: unknown, expected: unknown, what: string): void {
  if (!isSame(actual, expected))
    throw new ConformanceFailure(`${what}: expected ${show(expected)}, got ${show(actual)}`);
}

/** Fails the check unless the condition holds. */
export function expectTrue(condition: boolean, what: string): void {
  if (!condition) throw new ConformanceFailure(what);
}

/** The polling interval in ms, and the maximum number of polls. */
const POLL_MS = 5;
const POLLS = 2_000;

/** Polls until the condition holds. */
export async function eventually(
  world: ConformanceWorld,
  what: string,
  isSo: () => Promise<boolean>,
): Promise<void> {
  for (let poll = 0; poll < POLLS; poll++) {
    if (await isSo()) return;
    await world.sleep(POLL_MS);
  }
  throw new ConformanceFailure(`never happened: ${what}`);
}

function show(value: unknown): string {
  return JSON.stringify(value, (_key, item: unknown) => {
    if (typeof item === 'bigint') return `${item}n`;
    if (item instanceof Uint8Array) return `bytes ${item.join(' ')}`;
    return item === undefined ? '(undefined)' : item;
  });
}
