import { reduceList } from './reduce-list.ts';
import type { FindFirst } from './reduce-list.ts';

interface Options {
  /**
   * If true, only remove list items. Numbers stay as they are, because lowering one could make a deadline impossible
   * to meet.
   */
  readonly keepsNumbers?: boolean;
}

/**
 * Shrinks a plan as long as it still fails, by removing list items and lowering numbers toward 0. A plan is plain
 * data, so this function doesn't need to know what it means. A plan that the test can't execute doesn't count as
 * failing.
 */
export async function reducePlan(
  plan: unknown,
  findFirst: FindFirst<unknown>,
  options: Options = {},
): Promise<unknown> {
  if (typeof plan === 'number') return options.keepsNumbers === true ? plan : reduceNumber(plan, findFirst);
  if (Array.isArray(plan)) return reduceArray(plan, findFirst, options);
  if (typeof plan !== 'object' || plan === null) return plan;
  let record = plan as Readonly<Record<string, unknown>>;
  for (const key of Object.keys(record)) {
    const whole = record;
    const within: FindFirst<unknown> = (parts) => findFirst(parts.map((part) => ({ ...whole, [key]: part })));
    record = { ...record, [key]: await reducePlan(record[key], within, options) };
  }
  return record;
}

async function reduceArray(
  items: readonly unknown[],
  findFirst: FindFirst<unknown>,
  options: Options,
): Promise<unknown> {
  let kept = await reduceList(items, findFirst);
  for (const index of kept.keys()) {
    const whole = kept;
    const within: FindFirst<unknown> = (parts) => findFirst(parts.map((part) => whole.with(index, part)));
    kept = kept.with(index, await reducePlan(whole[index], within, options));
  }
  return kept;
}

/** Tries 0, and then bisects for the smallest value that still fails. */
async function reduceNumber(value: number, findFirst: FindFirst<unknown>): Promise<number> {
  if (value === 0 || !Number.isFinite(value)) return value;
  if ((await findFirst([0])) === 0) return 0;
  let tooSmall = 0;
  let enough = value;
  for (;;) {
    const middle = Math.trunc((enough + tooSmall) / 2);
    if (middle === tooSmall || middle === enough) return enough;
    if ((await findFirst([middle])) === 0) enough = middle;
    else tooSmall = middle;
  }
}
