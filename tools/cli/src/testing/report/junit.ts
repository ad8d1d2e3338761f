import { describeRaceCheck, isMapRace } from '@lockstep/runs';
import { junitXml, type JUnitCase } from '@lockstep/test-harness/text';
import type { SuiteReport, TestReport } from './suite-report.ts';

/** Formats the report as JUnit XML, with one test suite per part and one test case per test and seed. */
export function toJUnit(report: SuiteReport, failOnRace = false): string {
  const parts = [...new Set(report.tests.map(({ part }) => part))];
  const suites = parts.map((part) => {
    const cases = report.tests
      .filter((test) => test.part === part)
      .flatMap((test) => [...casesOf(test), ...unrunOf(test, report.seeds)]);
    const name = `${report.lab} part ${part} on ${report.implementation.name}`;
    return { attributes: { name }, cases };
  });
  const cases = (report.unrun ?? []).map((name): JUnitCase => ({
    attributes: { classname: report.lab, name },
    outcome: ['skipped', { message: 'no counterpart' }],
  }));
  const unrun = { attributes: { name: `${report.lab} in Go` }, cases };
  const known = (report.knownFailures ?? []).map((run) => failedCase('known failure', run));
  const attributes = { name: `${report.lab} with other seeds` };
  if (known.length > 0) suites.push({ attributes, cases: known });
  const { heldBy } = report;
  if (heldBy !== undefined)
    suites.push({
      attributes: { name: `${report.lab} earlier steps` },
      cases: [failedCase(`step ${heldBy.step}`, heldBy)],
    });
  const races = raceCases(report, failOnRace);
  if (races.length > 0) suites.push({ attributes: { name: `${report.lab} data races` }, cases: races });
  return junitXml(cases.length === 0 ? suites : [...suites, unrun]);
}

/** Lists the results of the check for data races that fail the command, although the tests may have passed. */
export function raceCases(
  { lab, raceCheck: check }: Pick<SuiteReport, 'lab' | 'raceCheck'>,
  failOnRace: boolean,
): JUnitCase[] {
  if (check === undefined) return [];
  // A check that examined nothing is no pass.
  if (failOnRace && check.runs === 0 && check.races.length === 0)
    return [
      {
        attributes: { classname: lab, name: 'data races' },
        outcome: ['error', { message: String(describeRaceCheck(check)) }],
      },
    ];
  return check.races
    .filter((race) => failOnRace || isMapRace(race))
    .map(({ test, message }, index) => ({
      attributes: { classname: test, name: `data race ${index + 1}` },
      outcome: ['failure', { type: 'data race', message }],
    }));
}

function failedCase(
  what: string,
  { test, seed, verdict }: NonNullable<SuiteReport['knownFailures']>[number],
): JUnitCase {
  return {
    attributes: { classname: test, name: `${what}, seed ${seed}` },
    outcome: ['failure', { type: `${verdict.kind}: ${verdict.property}`, message: verdict.message }],
  };
}

/** Without these cases, an interrupted run would look like a pass. */
function unrunOf({ id, title, runs }: TestReport, seeds: readonly string[]): JUnitCase[] {
  return seeds
    .filter((seed) => !runs.some((run) => run.seed === seed))
    .map((seed) => ({
      attributes: { classname: id, name: `${title}, seed ${seed}`, time: '0.000' },
      outcome: ['skipped', { message: 'not run' }],
    }));
}

function casesOf(test: TestReport): JUnitCase[] {
  return test.runs.map(({ seed, verdict, void: isVoid, simulatedMs }) => {
    // JUnit expects wall time, but virtual time is the same on every machine.
    const time = (simulatedMs / 1000).toFixed(3);
    const attributes = { classname: test.id, name: `${test.title}, seed ${seed}`, time };
    if (verdict.status === 'fail') {
      const { kind, property, message, stack = '' } = verdict;
      return { attributes, outcome: ['failure', { type: `${kind}: ${property}`, message }, stack] };
    }
    const message = `void: never reached ${test.missing.join(', ')}`;
    return isVoid ? { attributes, outcome: ['skipped', { message }] } : { attributes };
  });
}
