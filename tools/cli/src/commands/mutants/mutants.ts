import { checkOutput, hasMark, readLimited } from '@lockstep/files';
import {
  classifyOutcomes,
  explains,
  findMutants,
  testMutants,
  keyOf,
  MalformedMutantListError,
  OPERATOR_NAMES,
  parseExplained,
  sample,
  solutionSources,
  UnusableSuiteError,
  type OutcomeClassification,
  type ExplainedGroup,
  type MutationTestOptions,
  type Mutant,
  type Outcome,
} from '@lockstep/mutants';
import { localSeed, readJson, RESULTS_LIMIT, toJson } from '@lockstep/runs';
import {
  buildSources,
  readReference,
  readSubmission,
  runIdentity,
  type LabInfo,
  type ReferenceSources,
} from '@lockstep/test-harness/runner';
import { fit, visibleText } from '@lockstep/test-harness/text';
import { existsSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { basename, join, resolve } from 'node:path';
import * as z from 'zod';
import { messageWithPaths } from '../../code/cited-files.ts';
import { chooseCode } from '../../code/choose-code.ts';
import { loadLayers } from '../../code/layers.ts';
import { chooseTests, generalOf, usableLabs } from '../../labs/choose.ts';
import { writeOutput } from '../../system/write-output.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { asInternalError } from '../../terminal/internal-error.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { suggest } from '../../terminal/nearest.ts';
import { defaultJobs } from '../../terminal/options.ts';
import { Progress } from '../../terminal/progress.ts';
import { shortPath } from '../../terminal/shell.ts';
import { renderTable } from '../../terminal/table.ts';
import { msg, pluralize, textOfError } from '@lockstep/sentences';

/** The format version of `lockstep mutants --json`. */
export const MUTANTS_VERSION = 'lockstep-mutants/1';

const mutantReport = z.strictObject({
  file: z.string(),
  line: z.int(),
  operator: z.string().describe('The kind of change.'),
  before: z.string().describe('The original lines, with white space collapsed.'),
  after: z.string(),
  occurrence: z.int().describe('Which occurrence is meant, if the file has several identical lines.'),
  fate: z
    .enum(['killed', 'survived', 'unreached', 'unbuilt'])
    .describe(
      'What happened to the mutant. `unreached`: no run executes the changed statement. `unbuilt`: the mutant ' +
        "doesn't build, or its bundle is unchanged.",
    ),
  runs: z.int(),
  changed: z
    .int()
    .describe('The number of runs in which the mutant produced a different trace from the original.'),
  killer: z
    .strictObject({
      test: z.string(),
      seed: z.string().exactOptional(),
      kind: z.string(),
      property: z.string(),
      message: z.string(),
    })
    .exactOptional(),
  explanation: z
    .string()
    .exactOptional()
    .describe('Why this mutant is allowed to survive, from the lab’s mutants.json.'),
});

/** The format of `lockstep mutants --json`. */
export const mutantsSchema = z.strictObject({
  version: z.literal(MUTANTS_VERSION),
  lab: z.string(),
  seeds: z.array(z.string()),
  mutants: z.array(mutantReport),
});

/** The options of `lockstep mutants`. */
export interface MutantsOptions {
  /** A folder. Default: the reference. */
  readonly impl?: string;
  /** The list of explained mutants. */
  readonly explained?: string;
  readonly seeds: number;
  readonly sample?: number;
  readonly skip?: number;
  readonly file?: readonly string[];
  readonly operator?: readonly string[];
  /** The `--json` file of an earlier run. Only its unexplained survivors are tested. */
  readonly again?: string;
  readonly part?: string;
  readonly test?: string;
  readonly general?: true;
  readonly jobs?: number;
  readonly json?: string;
  readonly force?: true;
}

/** Runs the suite on mutants of a solution or the reference, and prints the survivors. */
export async function mutants(io: Io, labId: string, options: MutantsOptions): Promise<number> {
  const labs = await usableLabs();
  const [{ lab, options: code }] = await chooseCode(labs, labId, options, { code: 'ours' });
  const { impl } = code;
  const list = options.explained ?? join(impl ?? lab.folder, 'mutants.json');
  checkReportFile(options, [impl, list]);
  const sources = impl === undefined ? readReference(lab) : await readSolution(impl, lab);
  const groups = options.explained === undefined && !existsSync(list) ? [] : readList(list);
  const survivors = options.again === undefined ? undefined : readSurvivors(options.again);
  checkNames(sources, options);
  const all = await findMutants(sources);
  const chosen = choose(all, options, survivors);
  const known = new Set(all.map(keyOf));
  const gone = [...(survivors ?? [])].filter((key) => !known.has(key)).length;
  if (gone > 0)
    io.err(localize(io, msg`Survivors that the code no longer has, and so weren't tested: ${gone}.`));
  if (chosen.length === 0)
    throw new UsageError('No mutant matches these options, so there is nothing to test.');
  const layers = await loadLayers(labs, lab, {});
  const below = Object.fromEntries(Object.entries(layers).map(([id, { bundle }]) => [id, bundle]));
  const inParts = chooseTests(lab, {
    ...options,
    ...(options.test === undefined ? {} : { pattern: options.test }),
  });
  const tests = options.general === true ? generalOf(lab, inParts) : inParts;
  const seeds = Array.from({ length: options.seeds }, (_, i) => localSeed(i));
  const progress = new Progress(io, 'mutants', 'mutants');
  const size = msg`${pluralize(chosen.length, 'mutant')} of ${all.length}, ${pluralize(seeds.length, 'seed')} per test`;
  progress.line(`${lab.id} on ${visibleText(impl ?? 'reference')}: ${localize(io, size)}`);
  progress.planned(chosen.length);
  const { found, isInterrupted } = await interruptible(async (signal) => {
    const given = { sources, tests, seeds, jobs: options.jobs ?? defaultJobs(), signal };
    const outcomes = await huntOrExplain(chosen, impl, {
      ...given,
      base: { lab, layers: below },
      journal: await journalOf(lab, [[...sources.files], Object.values(below), tests.map(({ id }) => id)]),
      isExpected: explains(groups),
      onOutcome: (outcome) => reportOutcome(progress, outcome),
    });
    return { found: outcomes, isInterrupted: signal.aborted };
  });
  progress.end();
  if (isInterrupted) io.err(localize(io, 'Interrupted. Run the same command again to continue.'));
  const outcomes = found.filter(({ isFinal }) => isFinal);
  const result = classifyOutcomes(outcomes, all, groups);
  if (options.json !== undefined) writeJson(options.json, lab, seeds, outcomes, result);
  show(io, outcomes, result, shortPath(list));
  if (isInterrupted) return EXIT.interrupted;
  if (outcomes.every(({ fate }) => fate === 'unbuilt'))
    throw new UsageError('None of these mutants builds and changes the program, so nothing was tested.');
  return result.unexplained.length + result.refuted.length === 0 ? EXIT.ok : EXIT.failed;
}

async function readSolution(impl: string, lab: LabInfo): Promise<ReferenceSources> {
  const read = await readSubmission({ name: basename(resolve(impl)), path: impl }, { isOwn: true });
  if (!read.ok) throw new UsageError(read.message);
  const built = await buildSources(read.sources, lab);
  if (!built.ok) throw new UsageError(messageWithPaths(built.message, [impl]));
  return solutionSources(read.sources, lab);
}

/** Names the file that keeps the finished work. Any change to the code or the suite starts a new one. */
async function journalOf(lab: LabInfo, inputs: unknown): Promise<string> {
  const hash = createHash('sha256').update(JSON.stringify([await runIdentity(lab, []), inputs]));
  return resolve('.lockstep/mutants', `${lab.id}-${hash.digest('hex').slice(0, 16)}.ndjson`);
}

/**
 * Reports a mutant once its outcome is final. A mutant that survives the first seed still has to be run on the
 * others.
 */
function reportOutcome(progress: Progress, { mutant, fate, isFinal }: Outcome): void {
  if (!isFinal) return;
  progress.tick(`${mutant.file}:${mutant.line}`);
  if (fate === 'survived' || fate === 'unreached')
    progress.line(`${fate}: ${mutant.file}:${mutant.line} [${mutant.operator}] ${mutant.after}`);
}

async function huntOrExplain(
  chosen: readonly Mutant[],
  impl: string | undefined,
  options: MutationTestOptions,
): Promise<Outcome[]> {
  try {
    return await testMutants(chosen, options);
  } catch (error) {
    if (!(error instanceof UnusableSuiteError)) throw error;
    if (impl === undefined || error.cause === undefined) throw asInternalError(error.message);
    throw new UsageError(msg`Mutants need a solution that passes, but ${textOfError(error)}`);
  }
}

/** Our longest list has 140 KiB. */
export const EXPLAINED_LIMIT = { mib: 16, name: 'the limit for a list of explained mutants' } as const;

function readList(file: string): readonly ExplainedGroup[] {
  if (!existsSync(file)) throw new UsageError(msg`There is no file ${shortPath(file)}.`);
  try {
    return parseExplained(readLimited(file, EXPLAINED_LIMIT).toString(), shortPath(file));
  } catch (error) {
    if (error instanceof MalformedMutantListError) throw new UsageError(textOfError(error));
    throw error;
  }
}

function checkNames(sources: ReferenceSources, { file: files, operator: operators }: MutantsOptions): void {
  const unknownFile = files?.find((file) => !sources.files.has(file));
  if (unknownFile !== undefined) {
    throw new UsageError(
      msg`The code has no file "${unknownFile}". ${suggest(unknownFile, [...sources.files.keys()])}`,
    );
  }
  const unknownOperator = operators?.find((name) => !OPERATOR_NAMES.includes(name));
  if (unknownOperator !== undefined) {
    throw new UsageError(
      msg`There is no operator "${unknownOperator}". ${suggest(unknownOperator, OPERATOR_NAMES)}`,
    );
  }
}

function choose(
  all: readonly Mutant[],
  { file: files, operator: operators, sample: size, skip = 0 }: MutantsOptions,
  survivors: ReadonlySet<string> | undefined,
): readonly Mutant[] {
  const own = all.filter(
    (mutant) =>
      (files?.includes(mutant.file) ?? true) &&
      (operators?.includes(mutant.operator) ?? true) &&
      (survivors?.has(keyOf(mutant)) ?? true),
  );
  const skipped = new Set(sample(own, skip));
  return sample(own, skip + (size ?? own.length)).filter((mutant) => !skipped.has(mutant));
}

/** Reads the unexplained survivors of an earlier run. */
function readSurvivors(file: string): ReadonlySet<string> {
  let data: unknown;
  try {
    data = readJson(resolve(file), RESULTS_LIMIT);
  } catch (error) {
    throw new UsageError(msg`--again: can't read ${file}: ${textOfError(error)}.`);
  }
  const parsed = mutantsSchema.safeParse(data);
  if (!parsed.success) {
    throw new UsageError(
      msg`--again: ${file} isn't the output of "lockstep mutants --json" (${MUTANTS_VERSION}).`,
    );
  }
  const alive = parsed.data.mutants.filter(
    ({ fate, explanation }) => (fate === 'survived' || fate === 'unreached') && explanation === undefined,
  );
  return new Set(alive.map(keyOf));
}

function writeJson(
  file: string,
  lab: LabInfo,
  seeds: readonly string[],
  outcomes: readonly Outcome[],
  { explained }: OutcomeClassification,
): void {
  const reasons = new Map(explained.map(({ outcome, group }) => [outcome, group.reason]));
  const report: z.infer<typeof mutantsSchema> = {
    version: MUTANTS_VERSION,
    lab: lab.id,
    seeds: [...seeds],
    mutants: outcomes.map((outcome) => {
      const { fate, runs, changed, killer } = outcome;
      const { file: path, line, operator, before, after, occurrence } = outcome.mutant;
      const explanation = reasons.get(outcome);
      return {
        file: path,
        line,
        operator,
        before,
        after,
        occurrence,
        fate,
        runs,
        changed,
        ...(killer === undefined ? {} : { killer }),
        ...(explanation === undefined ? {} : { explanation }),
      };
    }),
  };
  writeOutput(file, toJson(report));
}

function checkReportFile(
  { json, again, force }: MutantsOptions,
  inputs: readonly (string | undefined)[],
): void {
  const isOurs = (path: string): boolean => hasMark(path, /^\{\s*"version":\s*"lockstep-mutants\//);
  if (json !== undefined) checkOutput(json, { inputs: [...inputs, again], isOurs, force });
}

function show(io: Io, outcomes: readonly Outcome[], result: OutcomeClassification, list: string): void {
  const { unexplained, explained, refuted, stale } = result;
  if (unexplained.length > 0) io.out(survivorTable(io, unexplained));
  for (const { mutant, killer } of refuted) {
    const [where, why] = [`${mutant.file}:${mutant.line}`, `${killer?.test ?? ''}: ${killer?.message ?? ''}`];
    const by = fit(visibleText(why), 80);
    io.out(
      localize(io, msg`${io.colors.red(where)} is listed as equivalent in ${list}, but was caught by ${by}`),
    );
    io.out(`  ${mutant.before}\n  ${mutant.after}`);
  }
  for (const { file, after } of stale)
    io.err(localize(io, msg`${list} lists a mutant that no longer exists: ${file}: ${after}`));
  const counted = outcomes.filter(({ fate }) => fate !== 'unbuilt').length;
  const killed = outcomes.filter(({ fate }) => fate === 'killed').length;
  const [all, survivors] = [pluralize(counted, 'mutant'), pluralize(explained.length, 'survivor')];
  const living = unexplained.length;
  io.out(
    io.colors.bold(localize(io, msg`${killed} of ${all} killed, ${survivors} explained, ${living} not.`)),
  );
}

function survivorTable(io: Io, unexplained: readonly Outcome[]): string {
  const room = Math.max(30, io.columns - 48);
  const rows = unexplained.flatMap(({ mutant, fate, runs, changed }) => [
    [
      io.colors.bold(`${mutant.file}:${mutant.line}`),
      mutant.operator,
      fate === 'unreached' ? 'never executed' : `${changed} of ${runs}`,
      fit(visibleText(mutant.before), room),
    ],
    ['', '', '', io.colors.red(fit(visibleText(mutant.after), room))],
  ]);
  const columns = [
    { title: 'survivor' },
    { title: 'change' },
    { title: 'runs that differ' },
    { title: 'before, after' },
  ];
  return renderTable(io, columns, rows);
}
