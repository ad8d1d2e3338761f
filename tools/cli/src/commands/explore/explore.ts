import { msg } from '@lockstep/sentences';
import { describeSkipped, type LoadedImplementation } from '@lockstep/runs';
import { describeSchedule, type ExploreReport } from '@lockstep/test-harness/explore';
import type { LabInfo, TestInfo } from '@lockstep/test-harness/runner';
import { chooseCode } from '../../code/choose-code.ts';
import { loadImplementation, type ImplementationOptions } from '../../code/load.ts';
import { noteIfReference } from '../../code/reference-notice.ts';
import { commandName } from '../../labs/assignments.ts';
import { usableLabs } from '../../labs/choose.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { suggest } from '../../terminal/nearest.ts';
import { ownCommand } from '../../terminal/shell.ts';
import { exploreBugs } from './explore-bugs.ts';
import { askedRun, describeReport, exploreOne, type ExploringOptions } from './explore-scenario.ts';
import { searchFor } from './search.ts';
import { showFound } from './show-found.ts';

/** The options of `lockstep explore`. */
export interface ExploreOptions extends ImplementationOptions, ExploringOptions {
  readonly scenario?: readonly string[];
  /** Bugs from the catalogue that the exploration must find. */
  readonly bug?: readonly string[];
  /** Search random runs for this long instead of exploring scenarios. */
  readonly minutes?: number;
}

/** Explores a lab's scenarios by trying crash points and delivery orders, within a budget. */
export async function explore(io: Io, labId: string | undefined, typed: ExploreOptions): Promise<number> {
  const labs = await usableLabs();
  const { minutes, bug } = typed;
  const [{ lab, options }] = await chooseCode(labs, labId, typed, bug && { code: 'ours' });
  if (lab.course && lab.searched?.length === 0 && (minutes !== undefined || lab.scenarios.length === 0)) {
    const instead = `${ownCommand()} test ${commandName(lab)} --minutes 5`;
    throw new UsageError(msg`Exploring needs a later part of this lab. To try new seeds instead: ${instead}`);
  }
  if (minutes !== undefined && typed.scenario !== undefined)
    io.err(localize(io, '--minutes searches random runs, and ignores --scenario.'));
  const status = await (minutes === undefined
    ? exploreScenarios(io, labs, lab, options)
    : searchFor(io, labs, lab, { ...options, minutes }));
  if (bug === undefined) noteIfReference(io, [lab], options);
  return status;
}

async function exploreScenarios(
  io: Io,
  labs: readonly LabInfo[],
  lab: LabInfo,
  options: ExploreOptions,
): Promise<number> {
  const scenarios = chooseScenarios(lab, options.scenario);
  if (options.bug !== undefined)
    return exploreBugs(io, labs, lab, scenarios, { ...options, bug: options.bug });
  const loaded = await loadImplementation(labs, lab, options);
  let status: number = EXIT.ok;
  const skipped = (loaded.lab.skipped ?? []).filter(({ id }) => scenarios.some((one) => one.id === id));
  for (const sentence of describeSkipped(skipped)) io.out(localize(io, sentence));
  if (skipped.length === scenarios.length) throw new UsageError('No chosen scenario applies to this code.');
  for (const scenario of scenarios.filter((one) => !skipped.some(({ id }) => id === one.id))) {
    const report = await interruptible((signal) => exploreOne(io, loaded, scenario, options, signal));
    if (report === undefined) return EXIT.interrupted;
    io.out(`${io.colors.bold(scenario.id)}: ${describeReport(io, report)}`);
    if (report.found.length === 0) continue;
    status = EXIT.failed;
    await showFirst(io, loaded, scenario, report, options.seed);
  }
  return status;
}

function chooseScenarios(lab: LabInfo, names: readonly string[] | undefined): readonly TestInfo[] {
  const short = (id: string): string => id.split('/').at(-1) ?? id;
  if (lab.scenarios.length === 0) {
    const search = `${ownCommand()} explore ${commandName(lab)} --minutes 5`;
    throw new UsageError(
      msg`${commandName(lab)} has no scenarios to explore. To search random runs instead: ${search}`,
    );
  }
  return (names ?? lab.scenarios.map(({ id }) => id)).map((name) => {
    const found = lab.scenarios.find(({ id }) => id === name || short(id) === name);
    if (found !== undefined) return found;
    const known = lab.scenarios.map(({ id }) => short(id));
    throw new UsageError(
      msg`${lab.course?.assignment ?? lab.title} has no scenario "${name}". ${suggest(name, known)}`,
    );
  });
}

async function showFirst(
  io: Io,
  loaded: LoadedImplementation,
  scenario: TestInfo,
  { found }: ExploreReport,
  seed: string,
): Promise<void> {
  const [first] = found;
  if (first === undefined) return;
  io.out(`  ${localize(io, msg`First violation: ${describeSchedule(first.schedule)}`)}`);
  io.out('');
  await showFound(io, loaded, scenario, askedRun(scenario, seed, first.schedule), first.result);
}
