import { isObserver, returnOf, type Model, type Operation } from '../model.ts';
import type { Sentence, Value } from '@lockstep/sentences';
import { say } from '../words.ts';
import { listed, Names, type Clock } from './names.ts';
import type { BreakingPoint } from './prefix.ts';

/** A sentence with more operations than this is unreadable. */
const MAX_NAMED = 8;
/** The same limit for a brief sentence. */
const MAX_BRIEF = 3;
/** The maximum number of concurrent writes that a sentence lists as context. */
const MAX_AROUND = 3;

type Describing<Input, Output> = Pick<Model<never, Input, Output>, 'describe' | 'observes' | 'partition'>;

/** Explains a minimal contradiction in one sentence. With `failing`, it is brief and blames that operation. */
export function sentenceFor<Input, Output>(
  model: Describing<Input, Output>,
  core: readonly Operation<Input, Output>[],
  msAt?: Clock,
  failing?: Operation<Input, Output>,
): Sentence {
  const names = new Names(model, msAt);
  const culprit = core.find((one) => one === failing) ?? culpritOf(model, core);
  if (culprit === undefined) return say('no culprit', {});
  const operation = names.of(culprit);
  if (core.length === 1) return say('alone', { operation });
  const shown = factsOf(failing === undefined ? core : nearest(core, culprit), culprit, names);
  const count = core.length - 1 - shown.length;
  const facts = listed(count > 0 ? [...shown, say('more are involved', { count })] : shown);
  return names.withPlace(say('contradiction', { operation, facts }));
}

/**
 * Describes the operation that ends the linearizable prefix, and the writes around it. This is the fallback when
 * there is no minimal contradiction.
 */
export function prefixSentence<Input, Output>(
  model: Describing<Input, Output>,
  operations: readonly Operation<Input, Output>[],
  { failing, isEarliest }: BreakingPoint,
  msAt?: Clock,
): Sentence {
  const end = operations[failing];
  if (end === undefined) return say('no culprit', {});
  const count = operations.filter((one) => returnOf(one) < returnOf(end)).length;
  const names = new Names(model, msAt);
  const operation = names.of(end);
  const changes = changesAround(model, operations, end, names);
  return names.withPlace(
    isEarliest && count > 1
      ? say('first without order', { count, operation, changes })
      : say('without order', { operation, changes }),
  );
}

/** Lists the last write that returned before the operation started, and the concurrent writes. */
function changesAround<Input, Output>(
  model: Describing<Input, Output>,
  operations: readonly Operation<Input, Output>[],
  end: Operation<Input, Output>,
  names: Names<Input, Output>,
): Value {
  const namesOf = ({ input }: Operation<Input, Output>): readonly string[] =>
    [model.partition?.(input) ?? ''].flat();
  const own = new Set(namesOf(end));
  const changes = operations.filter(
    (one) => one !== end && namesOf(one).some((name) => own.has(name)) && !isObserver(model, one),
  );
  const [latest] = changes
    .filter((one) => returnOf(one) < end.call)
    .toSorted((a, b) => returnOf(b) - returnOf(a));
  const open = changes.filter((one) => one.call <= returnOf(end) && returnOf(one) >= end.call);
  const before = latest === undefined ? [] : [say('last change', { operation: names.of(latest) })];
  if (open.length === 0) return before;
  const shown = open.slice(0, MAX_AROUND).map((one) => names.of(one));
  if (open.length > shown.length) shown.push(say('more', { count: open.length - shown.length }));
  return [...before, say('changes under way', { operations: shown })];
}

/**
 * Picks the operation to blame. This is the last read-only operation to return or, if there is none, the last
 * operation to return.
 */
function culpritOf<Input, Output>(
  model: Describing<Input, Output>,
  core: readonly Operation<Input, Output>[],
): Operation<Input, Output> | undefined {
  const completed = core.filter((operation) => operation.ret !== undefined);
  const telling = completed.filter((operation) => isObserver(model, operation));
  const candidates = [telling, completed, core].find((list) => list.length > 0) ?? [];
  return candidates.toSorted((a, b) => returnOf(a) - returnOf(b)).at(-1);
}

/** Picks the few operations that returned last before the culprit, or ran with it. Later ones explain the least. */
function nearest<T extends Operation<unknown, unknown>>(core: readonly T[], culprit: T): T[] {
  const others = core.filter((one) => one !== culprit);
  if (others.length <= MAX_BRIEF + 1) return others;
  const started = others.filter(({ call }) => call <= returnOf(culprit));
  return started.length > 0
    ? started.toSorted((a, b) => compare(returnOf(a), returnOf(b))).slice(-MAX_BRIEF)
    : others.slice(0, MAX_BRIEF);
}

/** Describes when the other operations ran relative to the culprit, starting with the latest. */
function factsOf<Input, Output>(
  core: readonly Operation<Input, Output>[],
  culprit: Operation<Input, Output>,
  names: Names<Input, Output>,
): Sentence[] {
  const others = core.filter((operation) => operation !== culprit);
  return others
    .toSorted((a, b) => compare(returnOf(b), returnOf(a)))
    .slice(0, MAX_NAMED)
    .map((one) => {
      const operation = names.of(one);
      if (returnOf(one) < culprit.call) {
        const next = others.find((other) => returnOf(one) < other.call && returnOf(other) < culprit.call);
        return next === undefined
          ? say('returned before it', { operation })
          : say('returned before another', { operation, other: names.of(next) });
      }
      if (returnOf(culprit) < one.call) return say('began after it', { operation });
      return say(one.ret === undefined ? 'never returned' : 'at the same time', { operation });
    });
}

function compare(a: number, b: number): number {
  return a === b ? 0 : a - b;
}
