import {
  distinctTexts,
  joinTexts,
  msg,
  Sentence,
  textOfError,
  withPhrase,
  type Text,
} from '@lockstep/sentences';
import {
  findCeiling,
  adaptLabToDialect,
  languageOf,
  listAdvice,
  locateEntry,
  misplacedWork,
  otherLanguage,
  roundPoints,
  safeFolderName,
  sum,
  testsOf,
  type LoadedImplementation,
  type LoadedLayer,
  type TestScore,
} from '@lockstep/runs';
import { show } from '@lockstep/test-harness/load';
import type { Sources } from '@lockstep/test-harness/load';
import {
  isOtherEntry,
  type Bundle,
  type Dialect,
  type LabInfo,
  type Language,
  type ReadOutcome,
  type Row,
} from '@lockstep/test-harness/runner';
import { failureFileName, type Failure } from '@lockstep/test-harness/trace';
import { posix, relative } from 'node:path';
import { describeMissing, isMissing } from '../settings/catalogue.ts';
import { classEditions, otherEdition, recognizeIn } from '../run/class-edition.ts';
import { throwIfStopped, scoreLab, type LabTask } from './grade-lab.ts';
import { withRaces } from './grade-races.ts';
import { scoreSearch } from './grade-search.ts';
import { describeTests } from './describe-grading.ts';
import { hold, type Hold } from '../formats/holds.ts';
import type { LabResult, SubmissionResult, TestResult } from '../formats/results.ts';
import { claim } from '../formats/claims.ts';
import { doubtOnDeadline } from '../reconcile/evidence.ts';
import type { Identity } from '../reconcile/match.ts';
import { otherVersions } from '../read/download/other-versions.ts';
import { hashOfCode, hashOfFiles } from '../read/download/plain-code.ts';
import { ROUTINE_NOTES } from '../read/download/routine-notes.ts';
import type { Submission } from '../formats/submission.ts';
import { isShown } from '../read/grading.ts';
import type { LabPlan } from '../settings/plan.ts';
import { cpuBudgetOf, describeOutOfTime, ranOutOfTime } from '../run/cpu-budget.ts';
import {
  doubtOnEmpty,
  emptyFileIn,
  heldResult,
  refusal,
  resultOf,
  unfinished,
  unscored,
  type LabOutcome,
} from './unscored.ts';
import { affectsScore, withAward } from './remedies.ts';
import type { Activity, GradeOptions } from './grade-options.ts';

const NO_TESTS = hold('no-tests', 'None of the graded tests applies.');

/** Go has no rule for a test that no longer exists, and would skip it. But its points are awarded in every language. */
function labInDialect(
  { lab, hidden, search, missing = [], choose }: LabPlan,
  language: Language,
  dialect: Dialect,
): LabInfo {
  const awarded = language.partsOf?.(lab, dialect) === undefined ? missing : [];
  const isAdded = (id: string): boolean => hidden.has(id) || id === search?.test.id || awarded.includes(id);
  return adaptLabToDialect(lab, language, dialect, isAdded, choose);
}

/** Seeds that didn't run for lack of time count as failed, although a slow machine may be the cause. */
function doubtOnTimeLimit({ lab, tests }: LabResult): Hold[] {
  if (!tests.some(({ skipped, failure }) => skipped > 0 && failure?.property === 'bounded time')) return [];
  return [hold('out-of-time', msg`${lab} reached its time limit, so its remaining seeds count as failed.`)];
}

function outOfTime(lab: LabInfo, allowanceMs: number): LabOutcome {
  return heldResult(lab, 'not-graded', hold('out-of-time', describeOutOfTime(allowanceMs)));
}

/** One hold for each reason why a Go solution's failures may not be its fault. */
function doubtsOnFailures(rows: readonly Row[]): Hold[] {
  const doubts = rows.flatMap(({ verdict }) => (verdict.status === 'fail' && verdict.doubt) || []);
  const reasons = distinctTexts(doubts.map(({ message, phrase }) => withPhrase(message, phrase)));
  return reasons.map((reason) => hold('unlike-go', reason));
}

/** A doubt about the files may concern one that wasn't built, so its acceptance covers only exactly these files. */
function withUploadClaim(result: LabOutcome, read: ReadOutcome | Error): LabOutcome {
  if (result.holds === undefined || read instanceof Error) return result;
  const holds = result.holds.map((doubt) => {
    if (doubt.reason !== 'unclear-files' && doubt.reason !== 'unreadable') return doubt;
    const files = read.ok ? hashOfFiles(read.sources.files) : read.code;
    return { ...doubt, claims: [claim('upload', 'download', files)] };
  });
  return { ...result, holds };
}

interface SubmissionTask extends Pick<LabTask, 'engine' | 'references' | 'grading' | 'seedCheck'> {
  readonly allLabs: readonly LabInfo[];
  readonly options: GradeOptions;
  readonly submission: Submission;
  readonly identity: Identity;
  readonly editionOf: ReturnType<typeof classEditions>;
  /** When the grading began, in ms since 1970. */
  readonly nowMs: number;
}

/** Runs and scores the labs of one submission. */
export class SubmissionGrader {
  readonly #task: SubmissionTask;
  /** Notes for the teacher. */
  readonly notes: Text[] = [];
  /** Notes on where the sources were found. */
  readonly routineNotes: Text[] = [];
  /** A hash of each lab's code without comments and white space. */
  readonly code: Record<string, string> = {};
  runs = 0;
  spentMs = 0;

  constructor(task: SubmissionTask) {
    this.#task = task;
  }

  /** Returns the result before ceilings, overrides and lateness. */
  async grade(): Promise<SubmissionResult> {
    const { grading, submission, options } = this.#task;
    const labs: LabOutcome[] = [];
    const read = await this.#read();
    for (const plan of grading.plans) {
      const result = await this.#gradeLab(plan, read);
      labs.push(withUploadClaim(result, read));
      if (result.hash !== undefined && !(read instanceof Error) && read.ok)
        await options.onCode?.(submission.name, plan.lab, result.hash, read.sources);
    }
    return resultOf(submission.name, labs);
  }

  /** Reads the submission once, for all labs. */
  async #read(): Promise<ReadOutcome | Error> {
    const { engine, submission } = this.#task;
    const { problem, handin, sources } = submission;
    if (sources !== undefined) return { ok: true, sources };
    if (problem !== undefined) return { ok: false, code: 'refused-file', message: problem };
    try {
      return await engine.readSubmission(handin);
    } catch (error) {
      return error instanceof Error ? error : new Error(String(error));
    }
  }

  async #gradeLab(plan: LabPlan, read: ReadOutcome | Error): Promise<LabOutcome> {
    const { lab } = plan;
    let hash: string | undefined;
    try {
      throwIfStopped(this.#task.options.signal, undefined);
      if (read instanceof Error) throw read;
      const { hasSeveral = false } = this.#task.submission;
      if (!read.ok)
        return heldResult(
          lab,
          'refused',
          hold(hasSeveral ? 'several-submissions' : 'unreadable', read.message),
        );
      const language = await languageOf(read.sources);
      if (language !== undefined) return await this.#gradeIn(language, plan, read.sources);
      const { sources, folder, spelled, missing = '' } = locateEntry(lab, read.sources);
      if (sources === undefined) {
        const work = misplacedWork(lab, read.sources, this.#task.allLabs);
        const { identity, grading, nowMs } = this.#task;
        const early = doubtOnDeadline(identity.entries, plan.late ?? grading.late, nowMs);
        if (work !== undefined) return heldResult(lab, 'missing', hold('unclear-files', work));
        if (early !== undefined)
          return heldResult(lab, 'missing', { ...early, text: joinTexts([missing, early.text], ' ') });
        return unscored(lab, 'missing', missing);
      }
      if (plan.excludesTypeScript === true) return heldResult(lab, 'not-graded', NO_TESTS);
      const { problem, doubt } = otherVersions(
        lab,
        read.sources,
        spelled ?? posix.join(folder ?? '', lab.entry),
      );
      if (problem !== undefined) return heldResult(lab, 'missing', hold('unclear-files', problem));
      if (spelled !== undefined) this.routineNotes.push(ROUTINE_NOTES.spelled(lab.entry, spelled));
      if (folder !== undefined) this.routineNotes.push(ROUTINE_NOTES.found(lab.entry, folder));
      this.code[lab.id] = hashOfCode(lab.entry, sources.files);
      const built = await this.#task.engine.buildSources(sources, lab);
      if (!built.ok) return refusal(lab, lab, sources, built);
      ({ hash } = built.bundle);
      const layers = await this.#layersOf(plan, read.sources);
      if ('refused' in layers) return { ...layers.refused, hash };
      const result = await this.#score(plan, built.bundle, layers.loaded);
      const empty = result.points === 0 ? emptyFileIn(lab, sources) : undefined;
      const holds = [
        ...(result.holds ?? []),
        ...(doubt === undefined ? [] : [hold('unclear-files', doubt)]),
        ...(empty === undefined || empty === lab.entry ? [] : [doubtOnEmpty(empty)]),
      ];
      return this.#besideGo(lab, read.sources, { ...result, holds });
    } catch (error) {
      const reason = this.#task.options.signal?.aborted === true ? 'interrupted' : 'internal-error';
      return unfinished(lab, reason, textOfError(error), hash);
    }
  }

  /** The TypeScript next to a Raft in Go may be only the course's starter. */
  #besideGo(lab: LabInfo, { ignored = [] }: Sources, result: LabOutcome): LabOutcome {
    const go = ignored.find(isOtherEntry);
    if (go === undefined) return result;
    const note = msg`There is both ${lab.entry} and ${show(go)}. To grade the Go code, delete the TypeScript files.`;
    if (result.points === 0) return heldResult(lab, 'missing', hold('unclear-files', note));
    return { ...result, holds: [...(result.holds ?? []), hold('unclear-files', note)] };
  }

  /** If the compiler is missing or broken, this throws, and the submission stays ungraded. */
  async #gradeIn(language: Language, plan: LabPlan, sources: Sources): Promise<LabOutcome> {
    const common = await this.#task.editionOf(plan.lab, language);
    const dialect = recognizeIn(common, language, plan.lab, sources);
    if (typeof dialect === 'string' || dialect instanceof Sentence) {
      const reason = language.isUntestable?.(plan.lab, sources) === true ? 'no-tests' : 'unclear-files';
      return heldResult(plan.lab, 'refused', hold(reason, dialect));
    }
    const other = otherEdition(dialect, common);
    if (other !== undefined) return { ...heldResult(plan.lab, 'refused', hold('no-tests', other)), dialect };
    const lab = labInDialect(plan, language, dialect);
    if (lab.parts.length === 0) return heldResult(plan.lab, 'not-graded', NO_TESTS);
    // Only now do we know which of Go's own suites applies.
    const missing = testsOf(lab).flatMap((test) =>
      isMissing(test) && affectsScore(plan, test.id) ? test.id : [],
    );
    if (missing.length > 0)
      return heldResult(plan.lab, 'not-graded', hold('no-tests', describeMissing(lab, missing)));
    this.code[lab.id] = hashOfFiles(language.ownFiles(lab, sources));
    const warnings = [...language.warnings(sources, lab)];
    const facts = { dialect, ...(warnings.length === 0 ? {} : { warnings }) };
    const built = await this.#during('compiling', () =>
      language.build(sources, lab, { tests: testsOf(lab).map(({ id }) => id) }),
    );
    if (!built.ok) {
      // Only a compile error is certain to be the student's fault.
      if (built.code === 'syntax') return { ...unscored(plan.lab, 'refused', built.message), ...facts };
      return { ...heldResult(plan.lab, 'refused', hold('unreadable', built.message)), ...facts };
    }
    const skippedTests =
      lab.skipped?.filter(({ id }) => testsOf(plan.lab).some((test) => test.id === id)) ?? [];
    const { search, ...unsearched } = plan;
    const applied = skippedTests.some(({ id }) => id === search?.test.id) ? unsearched : plan;
    const result = await this.#score({ ...applied, lab }, built.bundle, {}, sources);
    const hasOwnTests =
      language.partsOf?.(lab, dialect) !== undefined ||
      (plan.otherTests ?? []).length > 0 ||
      testsOf(lab).some(({ id }) => language.textOf?.(id, dialect) !== undefined);
    const own = hasOwnTests && { ownTests: describeTests({ ...plan, lab }, this.#task.grading.seeds) };
    return { ...result, ...facts, ...own, ...(skippedTests.length === 0 ? {} : { skippedTests }) };
  }

  async #score(
    plan: LabPlan,
    bundle: Bundle,
    layers: LoadedImplementation['layers'],
    inGo?: Sources,
  ): Promise<LabOutcome> {
    const { options, submission, ...rest } = this.#task;
    const { lab, suites } = plan;
    const { progress, signal } = options;
    const wallMs = cpuBudgetOf(plan, rest.grading);
    const holds = new Map<string, Hold>();
    const task = {
      ...rest,
      grading: { ...rest.grading, limits: { ...rest.grading.limits, wallMs } },
      seedCheck: plan.replacesUnfairSeeds === true ? rest.seedCheck : undefined,
      keepsPrivateRuns: options.keepsPrivateRuns,
      onNote: (note: Text) => void this.notes.push(note),
      onHold: (doubt: Hold) => void holds.set(String(doubt.text), doubt),
      plan,
      loaded: { lab, source: { kind: 'folder', path: this.#path }, bundle, layers, suites },
      signal,
      known: (row: Row) => this.#earlierFailure(plan, bundle.hash, row),
      onPlanned: (runs: number) => progress?.planned(runs, submission.name),
      onRun: () => progress?.ran(submission.name),
      whileRecording: (record) => this.#during('recording', record),
    } satisfies LabTask;
    const tested = await scoreLab(task);
    const searched = await scoreSearch(task, tested);
    this.spentMs += sum([tested, searched].map(({ spentMs, recordingMs }) => spentMs + recordingMs));
    this.runs += tested.runs + searched.runs;
    const rows = [...tested.rows, ...searched.rows];
    if (ranOutOfTime(rows)) return { ...outOfTime(lab, wallMs), hash: bundle.hash };
    const failures = [...tested.failures, ...searched.failures];
    const tests: TestResult[] = [];
    const scores = [...tested.scores, ...searched.scores].map((score) => withAward(plan, score));
    for (const score of scores) tests.push(await this.#testResult(plan, score, failures));
    const own = Object.entries(layers).flatMap(([id, { bundle: below, path }]) =>
      path === undefined ? [] : [[id, below.hash] as const],
    );
    const points = sum(tests.map((test) => test.points));
    const counts = ({ test }: Row): boolean => affectsScore(plan, test);
    const ceiling = findCeiling(plan, scores, rows.filter(counts));
    const advice = listAdvice(
      tested.rows,
      (id) => isShown(id, plan, task.grading),
      lab.dialect && (await otherLanguage()),
    );
    const result: LabResult = {
      lab: lab.id,
      status: 'graded',
      hash: bundle.hash,
      points,
      possible: sum(tests.map(({ possible }) => possible)),
      ...(ceiling === undefined ? {} : { ceiling: { ...ceiling, before: points } }),
      tests,
      ...(advice.length === 0 ? {} : { advice }),
      ...(own.length === 0 ? {} : { below: Object.fromEntries(own) }),
      ...(own.length > 0 && lab.standIns && { standIns: lab.standIns }),
    };
    const raced = plan.raceCeiling === undefined ? tested.rows : tested.rows.filter(counts);
    const checked =
      inGo === undefined
        ? result
        : await this.#during('checking-races', () => withRaces(result, task, inGo, raced));
    const doubts = [...doubtOnTimeLimit(result), ...doubtsOnFailures(rows.filter(counts))];
    return { ...checked, holds: [...holds.values(), ...doubts] };
  }

  async #during<T>(activity: Activity, work: () => Promise<T>): Promise<T> {
    const { options, submission } = this.#task;
    options.progress?.busy?.(submission.name, activity);
    try {
      return await work();
    } finally {
      options.progress?.busy?.(submission.name, undefined);
    }
  }

  /** The submission's path relative to the working directory. */
  get #path(): string {
    return relative(process.cwd(), this.#task.submission.handin.path) || '.';
  }

  /** Returns the lower layers, or the lab's result if the submission's own are missing or don't build. */
  async #layersOf(
    plan: LabPlan,
    everything: Sources,
  ): Promise<{ loaded: LoadedImplementation['layers'] } | { refused: LabOutcome }> {
    const { engine, references, allLabs } = this.#task;
    if (plan.layers !== 'own') return { loaded: await references.layersOf(plan.lab) };
    const layers: Record<string, LoadedLayer> = {};
    for (const id of plan.lab.layers) {
      const below = references.lab(plan.lab.standIns?.[id] ?? id);
      const { sources, folder = '', spelled, missing = '' } = locateEntry(below, everything);
      const doubt =
        sources === undefined
          ? misplacedWork(below, everything, allLabs)
          : otherVersions(below, everything, spelled ?? posix.join(folder, below.entry)).problem;
      const why = msg`${plan.lab.title} is graded on top of the student's own implementation.`;
      // The student may have written the layer, and only left it out of the upload.
      if (doubt !== undefined || sources === undefined)
        return {
          refused: heldResult(
            plan.lab,
            'refused',
            hold('unclear-files', joinTexts([doubt ?? missing, why], ' ')),
          ),
        };
      const built = await engine.buildSources(sources, below);
      if (!built.ok) return { refused: refusal(plan.lab, below, sources, built) };
      const reference = await references.bundleIfThere(id);
      layers[id] = { bundle: built.bundle, path: this.#path, ...(reference && { reference }) };
    }
    return { loaded: layers };
  }

  /** `results.json` has this path, so it mustn't contain a hidden seed. */
  #artefact(plan: LabPlan, test: string, seed: string): string {
    const file = failureFileName(test, isShown(test, plan, this.#task.grading) ? seed : 'private');
    return `failures/${safeFolderName(this.#task.submission.name)}/${file}`;
  }

  /** Finds an earlier recording with the same trace hash. */
  #earlierFailure(plan: LabPlan, hash: string, { test, seed, traceHash, verdict }: Row): Failure | undefined {
    const earlier = this.#task.options.earlierFailure?.(this.#artefact(plan, test, seed));
    const isSame =
      earlier?.implementation.hash === hash &&
      earlier.test.id === test &&
      earlier.seed === seed &&
      earlier.traceHash === traceHash &&
      verdict.status === 'fail' &&
      earlier.verdict.message === verdict.message;
    return isSame ? earlier : undefined;
  }

  /** Converts a score for the results, and emits its failure file if there is one. */
  async #testResult(
    plan: LabPlan,
    { failure, interval: { low, high }, ...score }: TestScore,
    failures: readonly Failure[],
  ): Promise<TestResult> {
    const { grading, options } = this.#task;
    const whole = { ...score, interval: { low: roundPoints(low), high: roundPoints(high) } };
    if (failure === undefined) return whole;
    // A failure found by a search has the test id of the scenario that it came from.
    const recorded = failures.find(({ test: { id } }) => id === score.id || id.startsWith(`${score.id}/`));
    const { seed: _, ...hidden } = failure;
    const isPublic = isShown(score.id, plan, grading);
    if (recorded === undefined) return { ...whole, failure: isPublic ? { ...failure } : hidden };
    const artefact = this.#artefact(plan, recorded.test.id, recorded.seed);
    await options.onFailure?.(artefact, recorded);
    const { explanation } = recorded.verdict;
    const run = { ...(explanation && { explanation }), artefact };
    const shown = { ...failure, traceHash: recorded.traceHash, ...run };
    return { ...whole, failure: isPublic ? shown : { ...hidden, privateRun: run } };
  }
}
