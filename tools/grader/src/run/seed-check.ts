import { MessageError, msg, type Text } from '@lockstep/sentences';
import { jobBase, keyOf, runMany, spareIndex, type Engine, type ReferenceCache } from '@lockstep/runs';
import type { RequestedRun, Bundle, LabInfo, Row } from '@lockstep/test-harness/runner';
import { headline } from '@lockstep/test-harness/trace';
import type { LabPlan } from '../settings/plan.ts';

/*
 * A seed is unfair if our own solution fails it. Everyone who misses a limit on that seed gets the same replacement.
 * Other verdicts on it stand, so a student's points never depend on classmates or on the order of gradings.
 */

/** A solution that follows the handout. */
export interface WorkedCode {
  readonly lab: LabInfo;
  readonly bundle: Bundle;
  /** False for a test that this solution can't run, such as one of another edition. */
  readonly takes: (test: string) => boolean;
}

/** Builds our solution of a lab, in the lab's language. */
export type BuildWorked = (engine: Engine, plan: LabPlan) => Promise<WorkedCode>;

/** What our solution shows about a seed on which a student missed a limit. */
export interface SeedFinding {
  /** For the teacher. It never contains a seed. */
  readonly note: Text;
  /** A seed that our solution passes. If absent, the student's failure counts. */
  readonly replacement?: string;
  /** True if our solution fails every seed that was tried, so the test itself may be unfair. */
  readonly isUnfairTest?: true;
}

/** If our solution also fails this many replacements, the problem isn't the seed. */
export const MAX_SEED_REPLACEMENTS = 3;

/** True if a run missed a deadline or exceeded a bound. */
export function missesLimit({ verdict, notRun }: Row): boolean {
  return (
    verdict.status === 'fail' &&
    notRun !== true &&
    verdict.notImplemented !== true &&
    ['liveness', 'budget'].includes(verdict.kind)
  );
}

/** Runs our solutions for a class. It builds and runs nothing before it's asked, and nothing twice. */
export class SeedCheck {
  readonly #engine: Engine;
  readonly #references: ReferenceCache;
  readonly #build: BuildWorked;
  readonly #signal: AbortSignal | undefined;
  readonly #solutions = new Map<string, Promise<WorkedCode>>();
  /** For each run, the rows of the job that it was part of. */
  readonly #jobs = new Map<string, Promise<readonly Row[]>>();

  constructor(engine: Engine, references: ReferenceCache, build: BuildWorked, signal?: AbortSignal) {
    this.#engine = engine;
    this.#references = references;
    this.#build = build;
    this.#signal = signal;
  }

  /** Checks the seeds of a student's runs that missed a limit. A fair seed has no finding. */
  async findings(plan: LabPlan, rows: readonly Row[]): Promise<Map<Row, SeedFinding>> {
    const missed = rows.filter(missesLimit);
    const verdicts = await this.verdicts(
      plan,
      missed.map(({ test, seed }) => ({ test, seed })),
    );
    const findings = new Map<Row, SeedFinding>();
    for (const [i, row] of missed.entries()) {
      const verdict = verdicts[i];
      if (verdict === undefined)
        findings.set(row, {
          note: msg`Our solution can't run some tests of ${plan.lab.id}, so their seeds weren't checked.`,
        });
      else if (verdict.status === 'fail')
        findings.set(row, await this.#replace(plan, row, headline(verdict)));
    }
    return findings;
  }

  /** Returns our solution's verdict for each run that it could finish. */
  async verdicts(plan: LabPlan, runs: readonly RequestedRun[]): Promise<(Row['verdict'] | undefined)[]> {
    if (runs.length === 0) return [];
    const name = JSON.stringify([plan.lab.id, plan.lab.dialect]);
    const solution = this.#solutions.getOrInsertComputed(name, () => this.#build(this.#engine, plan));
    const idOf = (run: RequestedRun): string => name + JSON.stringify(run);
    const missing = runs.filter((run) => !this.#jobs.has(idOf(run)));
    if (missing.length > 0) {
      const job = solution.then((code) => this.#run(code, plan, missing));
      for (const run of missing) this.#jobs.set(idOf(run), job);
    }
    return Promise.all(
      runs.map(
        async (run) => (await this.#jobs.get(idOf(run)))?.find((row) => keyOf(row) === keyOf(run))?.verdict,
      ),
    );
  }

  async #replace(plan: LabPlan, { test, seed }: Row, why: Text): Promise<SeedFinding> {
    for (let attempt = 0; attempt < MAX_SEED_REPLACEMENTS; attempt++) {
      const replacement = plan.seedAt(test, spareIndex(seed, attempt));
      const [verdict] = await this.verdicts(plan, [{ test, seed: replacement }]);
      if (verdict?.status === 'pass') return { replacement, note: noteOnReplaced(test, why) };
    }
    return {
      note: msg`Our own solution fails ${test} with seed after seed.`,
      isUnfairTest: true,
    };
  }

  async #run(
    { lab, bundle, takes }: WorkedCode,
    { suites }: LabPlan,
    runs: readonly RequestedRun[],
  ): Promise<Row[]> {
    const taken = runs.filter(({ test }) => takes(test));
    if (taken.length === 0) return [];
    // A solution in another language includes its lower layers.
    const layers = lab.dialect === undefined ? await this.#references.layersOf(lab) : {};
    const base = jobBase({ lab, bundle, layers, suites, source: { kind: 'reference' } });
    const { rows, internalError, isFromTestScript } = await runMany(this.#engine, base, taken, {
      signal: this.#signal,
    });
    if (this.#signal?.aborted === true) throw new Error('Interrupted.');
    if (internalError !== undefined && isFromTestScript !== true) throw new MessageError(internalError);
    return rows.filter(({ traceHash }) => traceHash !== '');
  }
}

/** Tells the teacher why a seed was replaced. */
export function noteOnReplaced(test: string, why: Text): Text {
  return msg`A seed of ${test} was replaced, because our own solution fails it too (${why}).`;
}
