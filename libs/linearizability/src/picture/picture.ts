import { check, type Verdict } from '../check.ts';
import { explain, type Explanation } from '../explain/explain.ts';
import { prefixOf, returnsOf } from '../explain/prefix.ts';
import { partitionsOf, type Partition } from '../history.ts';
import { judge } from '../judge.ts';
import { describeOperation, returnOf, type Model, type Operation } from '../model.ts';
import { pageFor, type Bar } from './page.ts';

/** The options of a picture. */
export interface PictureOptions {
  /** The heading, such as the name of the file. */
  readonly title?: string;
  /** The results of {@link check} and {@link explain}, to avoid computing them again. */
  readonly verdict?: Verdict;
  readonly explanation?: Explanation | undefined;
  /** The maximum number of operations to draw. Those near the violation are preferred, or else the first ones. */
  readonly maxOperations?: number;
}

const MAX_OPERATIONS = 20_000;
const STEPS_FOR_ORDER = 500_000;

/**
 * Draws a history as a self-contained HTML file. Clients are lanes, and operations are intervals with a possible
 * linearization point. The operations in a violation are highlighted.
 */
export function renderPicture<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
  options: PictureOptions = {},
): string {
  const verdict = options.verdict ?? check(model, history);
  const explanation =
    options.explanation ??
    (verdict.verdict === 'violated' ? explain(model, history, { verdict }) : undefined);
  const drawn = choose(history, explanation, options.maxOperations ?? MAX_OPERATIONS);
  const brokenAt = explanation === undefined ? undefined : history[explanation.failing]?.ret;
  const core = new Set(explanation?.culprits);
  const keys = partitionsOf(model, history).filter(({ indexes }) =>
    indexes.some((index) => drawn.has(index)),
  );
  const bars = keys.flatMap((key, number) => {
    const effects = effectsOf(model, key, brokenAt);
    return key.operations.flatMap((operation, nth): Bar[] => {
      const index = key.indexes[nth] ?? 0;
      if (!drawn.has(index)) return [];
      const text = describeOperation(model, operation);
      return [{ operation, text, key: number, isCore: core.has(index), effect: effects.get(nth) }];
    });
  });
  return pageFor({
    title: options.title ?? 'History',
    model: model.name,
    verdict: verdict.verdict,
    sentence: explanation?.sentence ?? '',
    note: noteFor(history.length, drawn.size, explanation),
    keys: keys.map(({ name }) => name),
    bars: bars.toSorted((a, b) => a.operation.call - b.operation.call),
    brokenAt,
  });
}

/** The indexes of the operations to draw. */
function choose(
  history: readonly Operation<unknown, unknown>[],
  explanation: Explanation | undefined,
  limit: number,
): ReadonlySet<number> {
  if (history.length <= limit) return new Set(history.keys());
  const callOf = (index: number): number => history[index]?.call ?? 0;
  const byCall = [...history.keys()].toSorted((a, b) => callOf(a) - callOf(b) || a - b);
  const middle = explanation === undefined ? 0 : byCall.indexOf(explanation.failing);
  const start = Math.max(0, Math.min(byCall.length - limit, middle - Math.floor(limit * 0.75)));
  return new Set([...(explanation?.culprits ?? []), ...byCall.slice(start, start + limit)]);
}

function noteFor(total: number, drawn: number, explanation: Explanation | undefined): string {
  const parts: string[] = [];
  if (explanation !== undefined) {
    const which = explanation.isEarliest
      ? 'The longest linearizable prefix has'
      : 'The longest linearizable prefix has at most';
    parts.push(`${which} ${explanation.prefixLength} of ${total} operations.`);
    if (!explanation.hasConflict && !explanation.isMinimal)
      parts.push('The search hit a limit, so some of these operations may be unnecessary.');
  }
  if (drawn < total) parts.push(`Showing ${drawn} of ${total} operations.`);
  return parts.join(' ');
}

/** Finds a linearization point for each operation on one key, up to the first violation. */
function effectsOf<State, Input, Output>(
  model: Model<State, Input, Output>,
  { operations }: Partition<Input, Output>,
  brokenAt = Number.POSITIVE_INFINITY,
): ReadonlyMap<number, NonNullable<Bar['effect']>> {
  const returns = returnsOf(operations);
  const isBefore = (index: number): boolean =>
    returnOf(operations[index] as Operation<Input, Output>) < brokenAt;
  const prefix = prefixOf(operations, returns, returns.order.filter(isBefore).length);
  const judgement = judge(model, prefix.operations, STEPS_FOR_ORDER);
  const order = judgement.verdict === 'linearizable' ? (judgement.order() ?? []) : [];
  let at = Number.NEGATIVE_INFINITY;
  return new Map(
    order.map((index, nth) => {
      at = Math.max(at, prefix.operations[index]?.call ?? 0);
      return [prefix.indexes[index] ?? 0, { at, place: nth + 1 }];
    }),
  );
}
