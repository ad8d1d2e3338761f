import { defineGeneralTest } from './general.ts';
import type { Draw, Test } from './types.ts';

/**
 * Limits a plan, and has the plan's shape. A list holds the values that a field may have. An object limits the fields
 * of an object, or of every item in an array, where `length` also keeps only the first items.
 */
export type PlanLimits<Value> = readonly Value[] | OnlyInside<Value>;

type OnlyInside<Value> = Value extends readonly (infer Item)[]
  ? OnlyInside<Item> & { readonly length?: number }
  : Value extends object
    ? { readonly [Name in keyof Value]?: PlanLimits<Value[Name]> }
    : never;

/** How a limited test differs from the test that it comes from. */
export interface Limits<Script, Plan>
  extends
    Pick<Test<Script>, 'id' | 'title' | 'about'>,
    Partial<Pick<Test<Script>, 'servers' | 'disk' | 'situations' | 'avoidable'>> {
  readonly only: OnlyInside<Plan>;
  /** Replaces a script that ends with the faults or checks of a later step. */
  run?(script: Script, plan: Plan): Promise<void>;
}

/**
 * Derives a test for an early step of a handout from a general test. It draws the same kind of plan, and draws again
 * wherever `only` rules a value out. It has no points.
 */
export function limitTest<Script, Plan>(
  test: Test<Script>,
  { only, ...changes }: Limits<Script, Plan>,
): Test<Script> {
  const { course: _course, ...base } = test;
  return defineGeneralTest<Script, Plan>({
    ...base,
    ...changes,
    points: 0,
    plan: (draw) => limit(test.plan?.(draw), only, draw) as Plan,
  });
}

function limit(value: unknown, only: object, draw: Draw): unknown {
  if (Array.isArray(only)) return only.includes(value) ? value : draw.pick<unknown>(only);
  if (Array.isArray(value)) {
    const { length, ...ofItems }: { readonly length?: number } = only;
    return value.slice(0, length).map((item) => limit(item, ofItems, draw));
  }
  const fields = { ...(value as Readonly<Record<string, unknown>>) };
  for (const [name, ofField] of Object.entries(only)) fields[name] = limit(fields[name], ofField, draw);
  return fields;
}
