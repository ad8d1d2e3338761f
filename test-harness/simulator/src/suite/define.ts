import type { DeclaredTest } from './declared.ts';
import type { Draw, DrawnWorld, Lab, Observation, Part, Test } from './types.ts';

/** Every field that a test may have. The compiler keeps this list complete. */
const TEST_FIELDS: Readonly<Record<keyof DeclaredTest, true>> = {
  id: true,
  title: true,
  about: true,
  points: true,
  servers: true,
  general: true,
  safety: true,
  course: true,
  network: true,
  disk: true,
  resetsClocks: true,
  settings: true,
  asksOfLayers: true,
  devices: true,
  situations: true,
  avoidable: true,
  timeLimitMs: true,
  budget: true,
  plan: true,
  world: true,
  run: true,
  hasChecks: true,
};

/** Declares a lab. A folder `labs/<id>` becomes a lab when the result is the default export of its `lab.ts`. */
export function defineLab<Driver, Script, Seen extends Observation>(
  lab: Lab<Driver, Script, Seen>,
): Lab<Driver, Script, Seen> {
  const { common = {}, firstSteps, searched } = lab;
  const parts = [...lab.parts, ...firstStepsOf(lab)];
  for (const test of [...parts.flatMap(({ tests }) => tests), ...(lab.scenarios ?? []), ...(searched ?? [])])
    checkFields(test);
  const ids = new Set<string>();
  for (const part of parts) {
    for (const test of part.tests) {
      if (!test.id.startsWith(`${lab.id}/${part.id}/`)) {
        throw new TypeError(`test "${test.id}" must be named ${lab.id}/${part.id}/<name>`);
      }
      if (ids.has(test.id)) throw new TypeError(`two tests are called "${test.id}"`);
      ids.add(test.id);
      const unknown = avoidableSituations(test).find((name) => test.situations?.[name] === undefined);
      if (unknown !== undefined) throw new TypeError(`test "${test.id}" has no situation "${unknown}"`);
    }
  }
  for (const { id } of lab.scenarios ?? []) {
    if (!id.startsWith(`${lab.id}/scenario/`)) {
      throw new TypeError(`scenario "${id}" must be named ${lab.id}/scenario/<name>`);
    }
  }
  for (const { id } of searched ?? []) {
    if (!id.startsWith(`${lab.id}/search/`))
      throw new TypeError(`"${id}" must be named ${lab.id}/search/<name>`);
  }
  const complete = (test: Test<Script>): Test<Script> => ({
    ...common,
    ...test,
    budget: { ...common.budget, ...test.budget },
    settings: { ...common.settings, ...test.settings },
  });
  const whole = (part: Part<Script>): Part<Script> => ({ ...part, tests: part.tests.map(complete) });
  return {
    ...lab,
    parts: lab.parts.map(whole),
    ...(firstSteps === undefined ? {} : { firstSteps: whole(firstSteps) }),
    ...(searched === undefined ? {} : { searched: searched.map(complete) }),
  };
}

/** Nothing checks a suite's types before it runs, and a field that we ignored could change grades unnoticed. */
function checkFields(test: Test<never>): void {
  const unknown = Object.keys(test).find((name) => !Object.hasOwn(TEST_FIELDS, name));
  if (unknown !== undefined) throw new TypeError(`test "${test.id}" has the unknown field "${unknown}"`);
}

/** Returns the names of a test's situations that a correct design may never reach. */
export function avoidableSituations({
  avoidable = [],
  situations = {},
}: Pick<Test<unknown>, 'avoidable' | 'situations'>): readonly string[] {
  return avoidable === true ? Object.keys(situations) : avoidable;
}

/** The lab's part 0, if it has one. */
export function firstStepsOf<Script>(lab: { readonly firstSteps?: Part<Script> }): readonly Part<Script>[] {
  return lab.firstSteps === undefined ? [] : [lab.firstSteps];
}

/** Declares a part of a lab. */
export function definePart<Script>(part: Part<Script>): Part<Script> {
  return part;
}

/** A test whose script has the type of its plan. */
export type TestDefinition<Script, Plan> = Omit<Test<Script>, 'plan' | 'world' | 'run'> & {
  plan?(draw: Draw): Plan;
  world?(plan: Plan): DrawnWorld;
  run(script: Script, plan: Plan): Promise<void>;
};

/** Declares a test, and gives its script the type of its plan. */
export function defineTest<Script, Plan = undefined>(test: TestDefinition<Script, Plan>): Test<Script> {
  return test;
}
