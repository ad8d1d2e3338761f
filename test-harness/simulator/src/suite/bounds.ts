import type { Sentence, Value } from '@lockstep/sentences';
import { LABELS } from './bound-labels.ts';
import type { Occurrence, Replicated, Unit, Violation } from './verdict.ts';
import { broken, say } from './words.ts';

/** The limits of a measured value, and what to report if it misses them; see `ScriptWorld.bound`. */
export interface Bound {
  readonly atLeast?: number;
  readonly atMost?: number;
  readonly of?: Unit;
  readonly why?: Sentence;
  /** The events that the timeline should show. */
  readonly events?: readonly Occurrence[];
  /** For a bound on disk space: the report names one of these values that has too many copies. */
  readonly replicated?: Replicated;
}

/** A lab's table of sentences; see `Lab.words`. */
export interface LabWords {
  readonly english: object;
  say(id: string, values: Readonly<Record<string, Value>>): Sentence;
}

const IN_MS = /\bms\b|milliseconds/;

/** Returns the violation if a value is outside its bound. NaN fails every bound. */
export function missedBound(
  words: LabWords | undefined,
  name: string,
  value: number,
  { atLeast, atMost, of: unit, why, events, replicated }: Bound,
): Violation | undefined {
  const isLow = atLeast !== undefined && !(value >= atLeast);
  const isHigh = atMost !== undefined && !(value <= atMost);
  if (!isLow && !isHigh) return undefined;
  const limit = (isLow ? atLeast : atMost) ?? 0;
  // Round a long fraction, unless the rounded value would appear to meet the bound.
  const rounded = Math.round(value * 1000) / 1000;
  const shown = (isLow ? rounded < limit : rounded > limit) ? rounded : value;
  const isRange = atLeast !== undefined && atMost !== undefined && atLeast !== atMost;
  const own = LABELS[isLow ? 'low' : 'high']
    .map((label) => `bound/${label}/${name}`)
    .find((id) => Object.hasOwn(words?.english ?? {}, id));
  const values = { value: shown, limit: Number(limit.toPrecision(12)) };
  const generic = atLeast === atMost ? 'bound/exact' : isLow ? 'bound/minimum' : 'bound/maximum';
  const what =
    words === undefined || own === undefined
      ? say(generic, values)
      : words.say(own, isRange ? { ...values, limit: `${atLeast}–${atMost}` } : values);
  return broken(
    'bound/missed',
    { parts: why === undefined ? [what] : [what, why] },
    {
      kind: 'budget',
      property: name,
      ...(own?.startsWith('bound/too slow/') === true
        ? { lead: { kind: 'slow', measured: value, limit: IN_MS.test(name) ? limit : undefined } }
        : {}),
      ...(unit === undefined || isLow
        ? {}
        : { lead: { kind: 'amount', unit, measured: value, limit, ...(replicated && { replicated }) } }),
      ...(events === undefined ? {} : { events }),
    },
  );
}
