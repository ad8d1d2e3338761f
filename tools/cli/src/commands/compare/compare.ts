import { msg } from '@lockstep/sentences';
import { checkOutput, checkOutputFolder, hasMark, writeWhole } from '@lockstep/files';
import { renderComparisonPage } from '@lockstep/grader';
import {
  engine,
  failureContext,
  jobBase,
  ReferenceCache,
  runMany,
  type LoadedImplementation,
} from '@lockstep/runs';
import { hasReference, type LabInfo, type Row } from '@lockstep/test-harness/runner';
import { wrap } from '@lockstep/test-harness/trace';
import { isRunPage, renderRunPage } from '@lockstep/viewer';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { z } from 'zod';
import { chooseCode } from '../../code/choose-code.ts';
import { loadImplementation } from '../../code/load.ts';
import { runRecorded } from '../../failures/run-again.ts';
import { viewFor } from '../../failures/view-for.ts';
import { findLab, testIds, usableLabs } from '../../labs/choose.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { asInternalError } from '../../terminal/internal-error.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { Progress } from '../../terminal/progress.ts';
import { shortPath } from '../../terminal/shell.ts';
import { renderTable } from '../../terminal/table.ts';
import { COMPARISON_VERSION, figuresOf, type comparisonSchema, type Figure } from './figures.ts';

/** The options of `lockstep compare`. */
export interface CompareOptions {
  readonly seeds: number;
  readonly pages?: string;
  readonly force?: true;
  readonly partialNetworks?: true;
  readonly json?: true;
}

/**
 * Two tests that all the compared labs share. We take measurements from the first, and draw the second on the HTML
 * pages.
 */
interface Arena {
  readonly measured: string;
  readonly shown: string;
  readonly legend: string;
}

/** Replicated logs are compared on tests from their shared suite. */
const LOGS: Arena = {
  measured: 'E/costs',
  shown: 'B/rejoin',
  legend: 'A call is a request and its reply. Times are in simulated milliseconds.',
};

/** Stores are compared on the shopping cart demo. */
const STORES: Arena = {
  measured: 'Z/carts',
  shown: 'Z/carts',
  legend:
    'Three clients fill shopping carts, each through its own server. For a third of the time the network ' +
    'is partitioned, with one client on the minority side. A stale read misses an item that was already ' +
    'confirmed to another client.',
};

const NETWORKS_LEGEND =
  'The puts of one client in 20 simulated seconds, after some links between the servers have failed. ' +
  'About 600 is full speed. labs/consensus/README.md describes the networks.';

/** An algorithm to compare. */
interface Contender {
  readonly lab: LabInfo;
  readonly loaded: LoadedImplementation;
}

/** Runs the same tests with the same seeds on several systems, and prints their costs. */
export async function compare(io: Io, ids: readonly string[], options: CompareOptions): Promise<number> {
  const labs = await usableLabs();
  const chosen = ids.map((id) => findLab(labs, id));
  if (options.partialNetworks === true) return compareOnNetworks(io, labs, chosen, options);
  const stores = await loadStores(labs, chosen);
  const arena = stores === undefined ? LOGS : STORES;
  const contenders = stores ?? (await loadLogs(labs, chosen));
  checkPages(contenders, options);
  return interruptible(async (signal) => {
    const columns: Row[][] = [];
    for (const { loaded } of contenders) {
      const test = `${loaded.lab.id}/${arena.measured}`;
      const runs = Array.from({ length: options.seeds }, (_, i) => ({ test, seed: String(i + 1) }));
      const { rows, internalError } = await runMany(engine, jobBase(loaded), runs, { signal });
      if (signal.aborted) return EXIT.interrupted;
      if (internalError !== undefined) throw asInternalError(internalError);
      columns.push([...rows]);
    }
    const titles = contenders.map(({ lab }) => lab.title);
    const figures = figuresOf(columns);
    if (options.json === true) io.out(JSON.stringify(describe(contenders, options, figures), null, 2));
    else show(io, titles, figures, arena.legend);
    if (options.pages !== undefined) await writePages(io, contenders, arena, figures, options, signal);
    const failed = contenders.filter((_, i) => columns[i]?.some(({ verdict }) => verdict.status === 'fail'));
    for (const { lab } of failed)
      io.err(
        localize(io, msg`${lab.title} failed the test. Its figures come only from the runs that passed.`),
      );
    return failed.length === 0 ? EXIT.ok : EXIT.failed;
  });
}

/** Prints what each log achieves on partly connected networks, with and without PreVote. */
async function compareOnNetworks(
  io: Io,
  labs: readonly LabInfo[],
  chosen: readonly LabInfo[],
  options: CompareOptions,
): Promise<number> {
  const contenders = await loadLogs(labs, chosen);
  const hasStore = labs.some(({ id }) => id === 'kv');
  const kv = hasStore ? await new ReferenceCache(engine, labs).bundleIfThere('kv') : undefined;
  if (kv === undefined) throw notHere({ title: 'kv' });
  const logs = contenders.map(({ loaded }) => loaded.bundle);
  const { figuresOfNetworks, measureNetworks, WITH_PRE_VOTE } = await import('./partial-networks.ts');
  return interruptible(async (signal) => {
    const progress = new Progress(io, 'compare');
    const measuring = measureNetworks({ kv, logs }, options.seeds, signal, progress);
    const costs = await measuring.finally(() => progress.end());
    if (costs === undefined) return EXIT.interrupted;
    if (options.json === true) {
      io.out(JSON.stringify(describe(contenders, options, figuresOfNetworks(costs)), null, 2));
      return EXIT.ok;
    }
    const rows = costs.flatMap(({ network, plain, withPreVote }) => [
      { name: network, values: plain },
      { name: `  ${localize(io, WITH_PRE_VOTE)}`, values: withPreVote },
    ]);
    const titles = contenders.map(({ lab }) => lab.title);
    show(io, titles, rows, NETWORKS_LEGEND);
    return EXIT.ok;
  });
}

/** Loads the chosen stores with their demos. Returns `undefined` if one of them has no shopping cart demo. */
async function loadStores(
  labs: readonly LabInfo[],
  chosen: readonly LabInfo[],
): Promise<Contender[] | undefined> {
  const contenders: Contender[] = [];
  for (const lab of chosen) {
    const demos = join(lab.folder, 'src', 'demos.ts');
    if (!existsSync(demos)) return undefined;
    if (!hasReference(lab)) throw notHere(lab);
    const [{ options }] = await chooseCode(labs, lab.id, { suite: [demos] }, { code: 'ours' });
    const loaded = await loadImplementation(labs, lab, options);
    if (!testIds(loaded.lab).includes(`${lab.id}/${STORES.measured}`)) return undefined;
    contenders.push({ lab, loaded });
  }
  return contenders.length === 0 ? undefined : contenders;
}

/** Loads all logs into the same lab, so that they get the same tests, seeds and choices. */
async function loadLogs(labs: readonly LabInfo[], asked: readonly LabInfo[]): Promise<Contender[]> {
  const arena = labs.find((lab) => testIds(lab).includes(`${lab.id}/${LOGS.measured}`));
  if (arena === undefined)
    throw new UsageError('None of the installed labs has the shared tests for replicated logs.');
  const chosen = asked.length === 0 ? labs.filter(({ contract }) => contract === arena.contract) : asked;
  const notALog = chosen.find(({ contract }) => contract !== arena.contract);
  if (notALog !== undefined) throw new UsageError(msg`${notALog.title} isn't a replicated log.`);
  const references = new ReferenceCache(engine, labs);
  return Promise.all(
    chosen.map(async (lab) => {
      const bundle = await references.bundleIfThere(lab.id);
      if (bundle === undefined) throw notHere(lab);
      const source = { kind: 'reference' } as const;
      return { lab, loaded: { lab: arena, source, bundle, layers: {}, suites: [] } };
    }),
  );
}

function notHere({ title }: Pick<LabInfo, 'title'>): UsageError {
  return new UsageError(msg`This copy of Lockstep doesn't include the reference for ${title}.`);
}

/** Builds the output of `--json`. */
function describe(
  contenders: readonly Contender[],
  { seeds }: CompareOptions,
  figures: readonly Figure[],
): z.infer<typeof comparisonSchema> {
  const values = figures.map((figure) => ({
    ...figure,
    values: figure.values.map((value) => value ?? null),
  }));
  return { version: COMPARISON_VERSION, labs: contenders.map(({ lab }) => lab.id), seeds, figures: values };
}

function show(io: Io, titles: readonly string[], figures: readonly Figure[], legend: string): void {
  const columns = [
    { title: '' },
    ...titles.map((title) => ({ title: localize(io, title), align: 'right' as const })),
  ];
  const rows = figures.map(({ name, values }) => [
    localize(io, name),
    ...values.map((value) => value?.toString() ?? '–'),
  ]);
  io.out(renderTable(io, columns, rows));
  for (const line of wrap(localize(io, legend), Math.min(io.columns, 110))) io.out(line);
}

function checkPages(contenders: readonly Contender[], { pages, force }: CompareOptions): void {
  if (pages === undefined) return;
  checkOutputFolder(pages, { isOurs: () => true });
  const isComparison = (path: string): boolean =>
    hasMark(path, / compared<\/title>[^]*<table class="figures">/);
  checkOutput(join(pages, 'index.html'), { isOurs: isComparison, force });
  for (const { lab } of contenders) checkOutput(join(pages, `${lab.id}.html`), { isOurs: isRunPage, force });
}

async function writePages(
  io: Io,
  contenders: readonly Contender[],
  { shown }: Arena,
  figures: readonly Figure[],
  { pages: folder = '', json }: CompareOptions,
  signal: AbortSignal,
): Promise<void> {
  const runs: { title: string; page: string }[] = [];
  let about = '';
  for (const { lab, loaded } of contenders) {
    const id = `${loaded.lab.id}/${shown}`;
    const test = loaded.lab.parts.flatMap(({ tests }) => tests).find((one) => one.id === id);
    const row = test && (await runRecorded(loaded, { test: id, seed: '1' }, signal));
    if (test === undefined || row === undefined) return;
    about = test.about;
    const context = { ...(await failureContext(engine, loaded)), test };
    const view = viewFor(io, row, { context, argument: id }, {});
    const page = `${lab.id}.html`;
    writeWhole(
      resolve(folder, page),
      // All labs share this test, so show its id without a lab.
      await renderRunPage({
        ...view,
        test: { ...view.test, id: shown },
        implementation: lab.title,
        commands: [],
      }),
    );
    runs.push({ title: lab.title, page });
  }
  const index = join(folder, 'index.html');
  writeWhole(resolve(index), renderComparisonPage({ figures, runs, about }));
  const report = json === true ? io.err : io.out;
  report(localize(io, msg`To see the pages, open ${shortPath(resolve(index))}`));
}
