import type { NodeId } from '@lockstep/api';
import { sentences } from '@lockstep/sentences';
import type { HashedWords, Sentences, Value, ValuesFor, Words } from '@lockstep/sentences';
import type { Violation } from './verdict.ts';

/**
 * The fields of a violation other than its sentence. They default to `safety`, the first part of the id, and
 * `{node}`.
 */
type Facts = Partial<Pick<Violation, 'kind' | 'property' | 'node' | 'events' | 'lead'>>;

/** Creates a violation from a sentence in a table. */
export type Broken<English extends Readonly<Record<string, Words>>> = <Id extends keyof English & string>(
  id: Id,
  values: ValuesFor<English[Id]> & { readonly node?: NodeId },
  facts?: Facts,
) => Violation;

/** A lab's sentences, by ids such as `apply order/twice`. The first part of an id is the broken property. */
export interface Violations<English extends Readonly<Record<string, Words>>> extends Sentences<English> {
  readonly broken: Broken<English>;
}

/**
 * Creates violations from a table of English sentences. Other languages have their own tables with the same ids.
 *
 * @example const { broken } = violations('counter', { 'durability/lost': '{node} lost {count} of its counts' });
 */
export function violations<const English extends Readonly<Record<string, Words>>>(
  table: string,
  english: English,
  hashed: NoInfer<HashedWords<English>> = {},
): Violations<English> {
  const { say } = sentences(table, english, hashed);
  return {
    english,
    say,
    broken: (id, values, facts = {}) => {
      const phrase = say(id, rounded(values));
      const [property = ''] = id.split('/');
      const { node } = values;
      return {
        kind: 'safety',
        property,
        message: String(phrase),
        phrase,
        ...(node === undefined ? {} : { node }),
        ...facts,
      };
    },
  };
}

/** Removes floating-point noise, so that 472.40000000000003 becomes 472.4. */
function rounded<Values extends Readonly<Record<string, Value>>>(values: Values): Values {
  const all = Object.entries(values).map(([name, value]) => [
    name,
    typeof value === 'number' && !Number.isInteger(value) ? Number(value.toPrecision(12)) : value,
  ]);
  return Object.fromEntries(all) as Values;
}
