import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildReference } from '../bundle/build.ts';
import { builtOrThrow, labById, layerBundles } from '../bundle/reference-bundles.ts';
import type { RequestedRun, Job, Row } from '../protocol/job.ts';
import { discoverLabs } from '../run/labs.ts';
import { runJob } from '../run/run-job.ts';
import { inThisTurn } from './turns.ts';

/** See {@link checkBehaviors}. */
export interface BehaviorsOptions {
  /** A file whose default export is `{ behaviors }`. Default: the lab's `test/behaviors.ts`. */
  readonly list?: string;
  /** The page with the excuses. Default: the lab's `suite/README.md`. */
  readonly readme?: string;
  /** The heading of their table, in which each row starts with a behavior. Default: `What never happens`. */
  readonly heading?: string;
  /** The runs to look at first, such as `C/worlds 2` for seed 2. If they show everything, CI needs no others. */
  readonly first?: readonly string[];
}

/** The lab, and the correct code whose runs are counted. */
type Code = Omit<Job, 'runs'>;

/** As many as `lockstep test` uses. */
const DEFAULT_SEEDS = 5;

/** A record needs room, and makes events slow. */
const LIMITS = { heapMb: 1024, sliceMs: 60_000 };

/**
 * Checks that everything in a list of behaviors happens in the default seeds of the graded tests, unless the suite's
 * README says why it can't matter. An excuse for something that does happen, or isn't listed, is an error too.
 *
 * It stops once it has seen everything. A full run looks at the first seed of its turn's tests at least.
 * LOCKSTEP_SEEDS looks at that many seeds of every test, and prints the counts.
 *
 * @param subject the id of a lab, for its reference.
 */
export async function checkBehaviors(subject: string | Code, options: BehaviorsOptions = {}): Promise<void> {
  const code = typeof subject === 'string' ? await referenceOf(subject) : subject;
  const { folder, parts, id } = code.lab;
  const { list = join(folder, 'test', 'behaviors.ts'), readme = join(folder, 'suite', 'README.md') } =
    options;
  const excused = exemptionsIn(readFileSync(readme, 'utf8'), options.heading ?? 'What never happens');
  const tests = parts.flatMap((part) => part.tests);
  const asked = Number(process.env['LOCKSTEP_SEEDS'] || 0);
  const seeds = Array.from({ length: asked || DEFAULT_SEEDS }, (_, index) => String(index + 1));
  const all = seeds.flatMap((seed) => tests.map((test) => ({ test: test.id, seed })));
  const first = (asked > 0 ? [] : (options.first ?? [])).map((name) => {
    const run = all.find((one) => nameOf(one) === name);
    if (run === undefined) throw new Error(`"${name}" isn't a default run of ${id}`);
    return run;
  });
  const sample = process.env['LOCKSTEP_FULL'] === '1' ? inThisTurn(all.slice(0, tests.length)) : [];
  const runs = [...new Set([...first, ...sample, ...all])];
  const atLeast = asked > 0 ? runs.length : first.length + sample.length;
  const rows: Row[] = [];
  const enough = new AbortController();
  const onRow = (row: Row): void => {
    if (rows.push(row) >= atLeast && missingIn(rows, excused).length === 0) enough.abort();
  };
  const job = { limits: LIMITS, ...code, suites: [list], runs, untilFailure: true };
  const { internalError } = await runJob(job, onRow, { signal: enough.signal });
  if (internalError !== undefined) throw new Error(internalError);
  if (asked > 0) process.stdout.write(tableOf(id, rows));
  const complaints = coverageProblems(rows, excused);
  if (complaints.length > 0) throw new Error([...complaints, `The excuses are in ${readme}.`].join('\n'));
}

async function referenceOf(id: string): Promise<Code> {
  const labs = await discoverLabs(id);
  const lab = labById(labs, id);
  return {
    lab,
    implementation: builtOrThrow(await buildReference(lab)),
    layers: await layerBundles(labs, lab),
  };
}

/** Returns the first cell of each row below a heading. A row without a reason is no excuse. */
export function exemptionsIn(page: string, heading: string): string[] {
  const section = page.split(/^#+ /m).find((text) => text.startsWith(`${heading}\n`)) ?? '';
  return [...section.matchAll(/^\| ([^|]+) \| [^|]*\w.*\|$/gm)].slice(1).map(([, name = '']) => name);
}

function nameOf({ test, seed }: RequestedRun): string {
  return `${test.slice(test.indexOf('/') + 1)} ${seed}`;
}

function listedIn(rows: readonly Row[]): string[] {
  return Object.keys(rows[0]?.behaviors ?? {});
}

function rowsWith(rows: readonly Row[], name: string): Row[] {
  return rows.filter(({ behaviors }) => (behaviors?.[name] ?? 0) > 0);
}

function missingIn(rows: readonly Row[], excused: readonly string[]): string[] {
  return listedIn(rows).filter((name) => !excused.includes(name) && rowsWith(rows, name).length === 0);
}

/** Lists what is wrong with the counts of these runs. */
export function coverageProblems(rows: readonly Row[], excused: readonly string[]): string[] {
  const failed = rows.find(({ verdict }) => verdict.status === 'fail');
  if (failed !== undefined) return [`The run ${nameOf(failed)} failed, so its record is incomplete.`];
  if (listedIn(rows).length === 0) return ['Nothing was counted: there are no runs, or the list is empty.'];
  const stale = excused.flatMap((name) => {
    const [row] = rowsWith(rows, name);
    if (row !== undefined) return `"${name}" is excused, but happens in ${nameOf(row)}.`;
    return listedIn(rows).includes(name) ? [] : `"${name}" is excused, but isn't in the list.`;
  });
  return [
    ...missingIn(rows, excused).map((name) => `"${name}" never happens in ${rows.length} runs.`),
    ...stale,
  ];
}

/** For each behavior: how often it happened, in how many runs, and the quickest of those runs. */
function tableOf(lab: string, rows: readonly Row[]): string {
  const lines = listedIn(rows).map((name) => {
    const found = rowsWith(rows, name).toSorted((a, b) => a.counters.events - b.counters.events);
    const times = found.reduce((sum, { behaviors }) => sum + (behaviors?.[name] ?? 0), 0);
    return [lab, times, found.length, name, found.slice(0, 2).map(nameOf).join(', ')].join('\t');
  });
  return `lab\ttimes\truns\tbehavior\tshortest runs\n${lines.join('\n')}\n`;
}
