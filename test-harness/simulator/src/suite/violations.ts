import type { NodeId } from '@lockstep/api';
import { sentences } from '@lockstep/sentences';
import type { Sentences, Value, ValuesFor, Words } from '@lockstep/sentences';
import type { CommonProperty } from './properties.ts';
import type { Properties, Violation } from './verdict.ts';

/**
 * The fields of a violation other than its sentence. They default to `safety`, the first part of the id, and
 * `{node}`.
 */
type Facts = Partial<Pick<Violation, 'kind' | 'property' | 'node' | 'events' | 'lead'>>;

declare global {
  /**
   * Our own labs add a member in `own-labs.d.ts`, so that a renamed property is a type error there. Any other suite may
   * name properties of its own.
   */
  interface LockstepChecks {}
}

/** Creates a violation from a sentence in a table. If the id doesn't start with a property, `facts` must name one. */
export type ViolationFactory<
  English extends Readonly<Record<string, Words>>,
  Name extends string = string,
> = <Id extends keyof English & string>(
  id: Id,
  values: ValuesFor<English[Id]> & { readonly node?: NodeId },
  // The first condition doesn't depend on `Id`, so a generic wrapper can take `facts` as a plain parameter.
  ...facts: string extends Name
    ? [facts?: Facts]
    : [Id] extends [Name | `${Name}/${string}`]
      ? [facts?: Facts & { readonly property?: Name }]
      : [facts: Facts & { readonly property: Name }]
) => Violation;

/** A lab's sentences, by ids such as `apply order/twice`. The first part of an id is the broken property. */
export interface Violations<
  English extends Readonly<Record<string, Words>>,
  Name extends string = string,
> extends Sentences<English> {
  readonly broken: ViolationFactory<English, keyof LockstepChecks extends never ? string : Name>;
  /** Reports whether a violation or a judge is about one of these properties. Unlike `===`, it checks their names. */
  readonly isAbout: (subject: Pick<Violation, 'property'>, ...properties: readonly Name[]) => boolean;
}

/** The names that a table of properties declares, and the common ones. A union of tables gives the names of all. */
export type PropertyName<Declared> = Declared extends unknown
  ? Exclude<keyof Declared & string, `${string}/${string}`> | CommonProperty
  : never;

/**
 * Creates violations from a table of English sentences. Other languages have their own tables with the same ids.
 *
 * @param properties the lab's own properties, and those that it shares with another lab. A later table overrides an
 *   earlier one. `isAbout` accepts only these properties and the common ones.
 * @example const { broken } = violations('counter', ENGLISH, { durability: { headline: 'lost count' } });
 */
export function violations<
  const English extends Readonly<Record<string, Words>>,
  Declared extends readonly Properties[],
>(
  table: string,
  english: English,
  ...properties: Declared
): Violations<English, Declared extends readonly [] ? string : PropertyName<Declared[number]>> {
  const { say } = sentences(table, english);
  const declarations = new Map(properties.flatMap((declared) => Object.entries(declared)));
  return {
    english,
    say,
    isAbout: ({ property }, ...names) => names.some((name) => name === property),
    broken: (id, values, ...[facts]) => {
      const phrase = say(id, rounded(values));
      const property = facts?.property ?? id.split('/')[0] ?? '';
      const declared = declarations.get(id) ?? declarations.get(property);
      const { node } = values;
      return {
        kind: 'safety',
        property,
        message: String(phrase),
        phrase,
        ...(node === undefined ? {} : { node }),
        ...(declared === undefined ? {} : { declared }),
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
