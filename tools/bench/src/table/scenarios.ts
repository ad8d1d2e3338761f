import { FAILURES } from './scenarios/failures.ts';
import { HISTORIES } from './scenarios/histories.ts';
import { INTERFACES } from './scenarios/interfaces.ts';
import { JOBS } from './scenarios/jobs.ts';
import { STORES } from './scenarios/stores.ts';
import { STUDYING } from './scenarios/studying.ts';
import { TEACHING } from './scenarios/teaching.ts';
import type { Scenario } from './trial.ts';

/** All scenarios, in the table's order. */
export const SCENARIOS: readonly Scenario[] = [
  ...STUDYING,
  ...FAILURES,
  ...TEACHING,
  ...HISTORIES,
  ...JOBS,
  ...STORES,
  ...INTERFACES,
];

/** Returns the scenarios with these names, or all. The name `check` also selects `check/jepsen`. */
export function selectScenarios(names: readonly string[]): readonly Scenario[] {
  const isCalled = (scenario: Scenario, name: string): boolean => `${scenario.name}/`.startsWith(`${name}/`);
  const unknown = names.find((name) => !SCENARIOS.some((scenario) => isCalled(scenario, name)));
  if (unknown !== undefined)
    throw new Error(
      `There is no scenario "${unknown}". Choose from ${SCENARIOS.map(({ name }) => name).join(', ')}.`,
    );
  return SCENARIOS.filter((scenario) => names.length === 0 || names.some((name) => isCalled(scenario, name)));
}
