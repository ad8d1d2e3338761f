import type { NodeId } from '@lockstep/api';
import { sentences } from '@lockstep/linearizability';
import type { HashedWords, Sentences, Value, ValuesFor, Words } from '@lockstep/linearizability';
import type { Violation } from './verdict.ts';

/**
 * The facts of a violation besides its sentence; else: `safety`, the property that the id begins with, and `{node}`.
 */
type Facts = Partial<Pick<Violation, 'kind' | 'property' | 'node' | 'events'>>;

/** Makes a violation of a sentence of a table. */
export type Broken<English extends Readonly<Record<string, Words>>> = <Id extends keyof English & string>(
  id: Id,
  values: ValuesFor<English[Id]> & { readonly node?: NodeId },
  facts?: Facts,
) => Violation;

/** A lab's sentences, by ids such as `apply order/twice`, whose first part is the property that is broken. */
export interface Violations<English extends Readonly<Record<string, Words>>> extends Sentences<English> {
  readonly broken: Broken<English>;
}

/**
 * Makes violations of a table of English sentences. Other languages have tables of their own, with the same ids.
 *
 * @param hashed the wording that trace hashes use; see `sentences`.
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

/** Without the digits that a sum of fractions adds: 472.4, not 472.40000000000003. */
function rounded<Values extends Readonly<Record<string, Value>>>(values: Values): Values {
  const all = Object.entries(values).map(([name, value]) => [
    name,
    typeof value === 'number' && !Number.isInteger(value) ? Number(value.toPrecision(12)) : value,
  ]);
  return Object.fromEntries(all) as Values;
}
