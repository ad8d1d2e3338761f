import type { ExploreReport } from '@lockstep/test-harness/explore';
import type { LabInfo, TestInfo } from '@lockstep/test-harness/runner';
import { fit, visibleText } from '@lockstep/test-harness/text';
import { loadImplementation, type ImplementationOptions } from '../../code/load.ts';
import { isStated } from '../../failures/kill-rate.ts';
import { readCatalogue, type CataloguedBug } from '../../labs/catalogue.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { renderTable } from '../../terminal/table.ts';
import { joinTexts, msg, pluralize, withPhrase, type Text } from '@lockstep/sentences';
import { exploreOne, type ExploringOptions } from './explore-scenario.ts';

/** The options of a search for catalogued bugs. */
interface HuntOptions extends ImplementationOptions, ExploringOptions {
  readonly bug: readonly string[];
}

/** The scenario that exposed a bug, and its report. */
interface Find {
  readonly scenario: TestInfo;
  readonly report: ExploreReport;
  readonly message: Text;
}

/**
 * Explores the scenarios for each bug until a run violates one of the properties that the bug lists. Returns status 1
 * if a bug isn't found.
 */
export async function exploreBugs(
  io: Io,
  labs: readonly LabInfo[],
  lab: LabInfo,
  scenarios: readonly TestInfo[],
  options: HuntOptions,
): Promise<number> {
  if (options.impl !== undefined || options.patch !== undefined) {
    throw new UsageError(
      "--bug tests the reference with that bug applied, so it can't be combined with --impl or --patch.",
    );
  }
  const bugs = readCatalogue(lab, options.bug);
  const rows: string[][] = [];
  let found = 0;
  for (const catalogued of bugs) {
    const { id } = catalogued.bug;
    const find = await interruptible((signal) =>
      findBug(io, labs, lab, scenarios, catalogued, options, signal),
    );
    if (find === 'interrupted') return EXIT.interrupted;
    const outcome =
      find === undefined ? 'not found' : msg`found in ${pluralize(find.report.schedules, 'schedule')}`;
    io.err(`${id}: ${localize(io, outcome)}`);
    rows.push(rowOf(io, id, find));
    if (find !== undefined) found++;
  }
  const columns = ['bug', 'scenario', 'schedules', 'orders', 'what breaks'].map((title) => ({
    title: localize(io, title),
  }));
  io.out(renderTable(io, columns, rows));
  io.out(io.colors.bold(localize(io, msg`${found} of ${pluralize(bugs.length, 'bug')} found.`)));
  return found === bugs.length ? EXIT.ok : EXIT.failed;
}

async function findBug(
  io: Io,
  labs: readonly LabInfo[],
  lab: LabInfo,
  scenarios: readonly TestInfo[],
  { file, bug }: CataloguedBug,
  options: HuntOptions,
  signal: AbortSignal,
): Promise<Find | 'interrupted' | undefined> {
  const loaded = await loadImplementation(labs, lab, { ...options, patch: file });
  for (const scenario of scenarios) {
    const report = await exploreOne(io, loaded, scenario, options, signal, (result) => isStated(bug, result));
    if (report === undefined) return 'interrupted';
    const stated = report.found.find(({ result }) => isStated(bug, result));
    if (stated?.result.verdict.status !== 'fail') continue;
    const { property, message, phrase } = stated.result.verdict;
    return { scenario, report, message: joinTexts([property, withPhrase(message, phrase)], ': ') };
  }
  return undefined;
}

function rowOf(io: Io, id: string, find: Find | undefined): string[] {
  if (find === undefined) return [id, localize(io, 'none'), '', '', localize(io, 'not found')];
  const { scenario, report, message } = find;
  const name = scenario.id.split('/').at(-1) ?? scenario.id;
  return [
    id,
    name,
    String(report.schedules),
    String(report.classes),
    fit(visibleText(localize(io, message)), Math.max(30, io.columns - 80)),
  ];
}
