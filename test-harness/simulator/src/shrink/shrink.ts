import type { RunResult } from '../suite/run.ts';
import type { Violation } from '../suite/verdict.ts';
import { cutFamily } from '../world/cuts.ts';
import type { Cut } from '../world/cuts.ts';
import { reduceList } from './reduce-list.ts';
import { reducePlan } from './reduce-plan.ts';
import { reduceRounds, shortRoundsOf } from './reduce-rounds.ts';
import { sizeOf, weightOf } from './size.ts';
import type { RunSize } from './size.ts';

/** The choices that determine a run, besides the code and the test. */
export interface ShrunkRun {
  readonly seed: string;
  /** With `null`, the test draws its own plan. */
  readonly plan: unknown;
  readonly overrides: Readonly<Record<string, number>>;
}

/** A run to try. */
export interface Candidate extends ShrunkRun {
  /** A run that exceeds this many events is too large to be useful, and may be aborted. */
  readonly maxEvents: number;
}

/** The options of {@link shrink}. */
export interface ShrinkOptions {
  readonly start: ShrunkRun;
  /** The kind and property of the failure to preserve. A crash must also stay at the same place in the code. */
  readonly violation: Pick<Violation, 'kind' | 'property'>;
  /**
   * Runs the test once for each candidate, with `recordChoices`. Returns the results in the same order, with
   * `undefined` for a candidate that couldn't run, such as one with an invalid plan.
   */
  readonly run: (candidates: readonly Candidate[]) => Promise<readonly (RunResult | undefined)[]>;
  /**
   * Runs a candidate on a correct implementation. If the correct implementation fails too, we drop the candidate,
   * because no code could pass it. This check is skipped if the correct implementation also fails the original run.
   */
  readonly control?: (candidate: Candidate) => Promise<RunResult | undefined>;
  /** The number of candidates that are tried together. It affects the result. Default: 16. */
  readonly batch?: number;
  /** The maximum number of runs. */
  readonly maxRuns: number;
  /** Called before each batch. Once it returns true, the best run so far is the result. */
  readonly isStopped?: () => boolean;
  readonly onProgress?: (progress: ShrinkProgress) => void;
}

/** The progress of shrinking. */
export interface ShrinkProgress {
  readonly runs: number;
  /** The current step. */
  readonly step: string;
  readonly before: RunSize;
  readonly now: RunSize;
}

/** A smaller run with the same failure. */
export interface ShrinkResult {
  readonly run: ShrunkRun;
  readonly result: RunResult;
  readonly before: RunSize;
  readonly after: RunSize;
  readonly runs: number;
}

/**
 * Shrinks a failing run while the same property still breaks.
 *
 * It first removes things in bulk: whole families of faults, whole nodes, and stretches of time. Then it repeats
 * these steps: try other seeds, remove network and disk faults, cut parts of the script, and shrink the plan. A
 * candidate's run is aborted as soon as it grows larger than the best run so far.
 *
 * The same failure always shrinks to the same run. Returns `undefined` if the original run doesn't fail as expected.
 */
export async function shrink(options: ShrinkOptions): Promise<ShrinkResult | undefined> {
  const shrinking = new Shrinking(options);
  return shrinking.start();
}

/**
 * The choices for which 0 means no fault, such as "not lost". Nodes' random numbers and tie-breakers have no such
 * value.
 */
const CALMABLE = /^(message|disk):/;
/**
 * The number of seeds to try for each variant in a turn. We aim for a total of `events` events, within these limits.
 */
const SEEDS = { atLeast: 4, atMost: 128, events: 300_000 };
/** The maximum number of turns. Shrinking stops early after a turn without progress. */
const MAX_TURNS = 6;
/** The percentages by which all pauses are shortened together. The first one that works is used. */
const SHORTER = [90, 75, 50, 25];

class Shrinking {
  readonly #options: ShrinkOptions;
  #run: ShrunkRun;
  #result: RunResult | undefined;
  #before: RunSize = { events: 0, faults: 0, simulatedMs: 0 };
  #runs = 0;
  #seeds = 0;
  #step = '';
  /** Where in the current code the crash's exception is thrown. */
  #place: string | undefined;
  /** Whether we may cut parts out of the script. If we do, only failures that a judge reports count. */
  #mayCut = false;
  #control: ShrinkOptions['control'];

  constructor(options: ShrinkOptions) {
    this.#options = options;
    this.#run = options.start;
  }

  async start(): Promise<ShrinkResult | undefined> {
    const [first] = await this.#options.run([{ ...this.#run, maxEvents: Infinity }]);
    if (first === undefined || !this.#isSame(first)) return undefined;
    this.#result = first;
    // All crashes violate the same property, so we tell them apart by where they were thrown.
    if (first.verdict.status === 'fail' && first.verdict.kind === 'crash')
      this.#place = placeOf(first.verdict.stack);
    this.#before = sizeOf(first);
    this.#step = 'cutting the script';
    this.#control = this.#options.control;
    if (!(await this.#isFair(this.#run))) this.#control = undefined;
    // A report lists the faults of each short round, so only the plan may remove them.
    this.#mayCut =
      !this.#isTimed &&
      shortRoundsOf(first.plan) === undefined &&
      (await this.#findFirst([this.#with({ [cutFamily('fault')]: 0 })])) >= 0;
    // Start with the steps that shrink the run fastest, so that trying other seeds is cheaper.
    await this.#shortenRounds();
    await this.#calmFamilies();
    await this.#cutScript();
    for (let turn = 0; turn < MAX_TURNS && !this.#isSpent; turn++) {
      const before = this.#weight;
      const length = JSON.stringify(this.#run).length;
      await this.#reseed();
      await this.#shortenRounds();
      await this.#calmFamilies();
      await this.#cutScript();
      await this.#shortenPauses();
      await this.#shortenPlan();
      await this.#calmChoices();
      if (this.#weight >= before && JSON.stringify(this.#run).length >= length) break;
    }
    const after = sizeOf(this.#result);
    return { run: this.#run, result: this.#result, before: this.#before, after, runs: this.#runs };
  }

  get #isSpent(): boolean {
    return this.#runs >= this.#options.maxRuns || this.#options.isStopped?.() === true;
  }

  /**
   * True if the failure is a missed deadline or an exceeded bound. Those limits are valid only if the script is
   * unchanged.
   */
  get #isTimed(): boolean {
    return ['liveness', 'budget'].includes(this.#options.violation.kind);
  }

  /** False if a correct implementation fails this run too. */
  async #isFair(run: ShrunkRun | undefined): Promise<boolean> {
    if (run === undefined || this.#control === undefined) return true;
    return (await this.#control({ ...run, maxEvents: Infinity }))?.verdict.status === 'pass';
  }

  get #weight(): number {
    return this.#result === undefined ? Infinity : weightOf(this.#result);
  }

  /** Tries other seeds, which change every choice. The first time, it also lets the test draw new plans. */
  async #reseed(): Promise<void> {
    this.#step = 'other seeds';
    const variants = this.#variants();
    const fitting = Math.floor(SEEDS.events / (this.#weight * variants.length));
    const seeds = Math.max(SEEDS.atLeast, Math.min(SEEDS.atMost, fitting));
    for (let tried = 0; tried < seeds; tried++) {
      const seed = `shrink-${++this.#seeds}`;
      await this.#findBest(variants.map((variant) => ({ ...variant, seed })));
    }
  }

  /**
   * Returns the current run, plus versions with fewer nodes, no faults or no calls. Those versions may need a
   * different seed to fail.
   */
  #variants(): ShrunkRun[] {
    const now = this.#run;
    const isFirst = now.seed === this.#options.start.seed && now.plan !== null;
    const variants = isFirst ? [now, { ...now, plan: null }] : [now];
    if (!this.#mayCut) return variants;
    const nodes = this.#sites('node');
    const fewer = nodes.slice(1).map((_, i) => nodes.slice(i + 1));
    const without = fewer.map((sites) => this.#with(Object.fromEntries(sites.map((site) => [site, 1]))));
    const calm = this.#withFamily(cutFamily('fault'), 1, new Map());
    const still = { ...calm, overrides: { ...calm.overrides, [cutFamily('call')]: 1 } };
    return [...variants, ...without, calm, still];
  }

  async #calmFamilies(): Promise<void> {
    for (const family of [...new Set(this.#faultySites().map(familyOf))].sort()) {
      if (this.#run.overrides[family] === 0) continue;
      this.#step = `calming ${family}`;
      await this.#findFirst([this.#with({ [family]: 0 })]);
    }
  }

  /** If a family of faults can't be removed as a whole, removes as many of its individual faults as possible. */
  async #calmChoices(): Promise<void> {
    for (const family of [...new Set(this.#faultySites().map(familyOf))].sort()) {
      const exceptions = this.#faultySites().filter((site) => familyOf(site) === family);
      const values = new Map((this.#result?.choices ?? []).map(({ site, value }) => [site, value]));
      this.#step = `calming single choices of ${family}`;
      const withOnly = (sites: readonly string[]): ShrunkRun =>
        this.#withFamily(family, 0, new Map(sites.map((site) => [site, values.get(site) ?? 0])));
      if ((await this.#findFirst([withOnly(exceptions)])) < 0) continue;
      await reduceList(exceptions, (candidates) => this.#findFirst(candidates.map(withOnly)));
    }
  }

  async #cutScript(): Promise<void> {
    if (!this.#mayCut) return;
    this.#step = 'shortening pauses';
    for (const percent of SHORTER) {
      const isShort = (this.#run.overrides[cutFamily('sleep')] ?? 0) >= percent;
      if (!isShort && (await this.#findFirst([this.#with({ [cutFamily('sleep')]: percent })])) >= 0) break;
    }
    this.#step = 'leaving out nodes';
    for (const site of this.#sites('node')) await this.#findFirst([this.#with({ [site]: 1 })]);
    for (const cut of ['fault', 'call'] as const) {
      this.#step = `leaving out ${cut}s`;
      const withOnly = (sites: readonly string[]): ShrunkRun =>
        this.#withFamily(cutFamily(cut), 1, new Map(sites.map((site) => [site, 0])));
      const kept = this.#sites(cut);
      if ((await this.#findFirst([withOnly(kept)])) < 0) continue;
      await reduceList(kept, (candidates) => this.#findFirst(candidates.map(withOnly)));
    }
  }

  async #shortenPauses(): Promise<void> {
    if (!this.#mayCut) return;
    this.#step = 'shortening single pauses';
    const isPause = this.#sites('sleep', () => true);
    for (const site of isPause) await this.#findFirst([this.#with({ [site]: 99 })]);
  }

  async #shortenRounds(): Promise<void> {
    const plan = this.#run.plan ?? this.#result?.plan;
    const rounds = shortRoundsOf(plan);
    if (rounds === undefined) return;
    this.#step = 'shortening the plan';
    const findWith =
      (others: number) =>
      async (lists: readonly (readonly unknown[])[]): Promise<number> => {
        const seeds = [this.#run.seed, ...Array.from({ length: others }, () => `shrink-${++this.#seeds}`)];
        const runs = lists.flatMap((shortRounds) =>
          seeds.map((seed) => ({ ...this.#run, seed, plan: { ...(plan as object), shortRounds } })),
        );
        return Math.floor((await this.#findFirst(runs)) / seeds.length);
      };
    await reduceRounds(rounds, findWith(0), findWith(SEEDS.atLeast));
  }

  async #shortenPlan(): Promise<void> {
    const plan = this.#run.plan ?? this.#result?.plan;
    this.#step = 'shortening the plan';
    await reducePlan(plan, (plans) => this.#findFirst(plans.map((one) => ({ ...this.#run, plan: one }))), {
      keepsNumbers: this.#isTimed,
    });
  }

  #with(overrides: Readonly<Record<string, number>>): ShrunkRun {
    return { ...this.#run, overrides: { ...this.#run.overrides, ...overrides } };
  }

  /** Sets a whole family to one value, except for these sites. */
  #withFamily(family: string, value: number, exceptions: ReadonlyMap<string, number>): ShrunkRun {
    const others = Object.entries(this.#run.overrides).filter(([site]) => familyOf(site) !== family);
    return { ...this.#run, overrides: Object.fromEntries([...others, [family, value], ...exceptions]) };
  }

  /** Returns the sites at which the current run chose a fault. */
  #faultySites(): string[] {
    const choices = this.#result?.choices ?? [];
    return choices.filter(({ site, value }) => value !== 0 && CALMABLE.test(site)).map(({ site }) => site);
  }

  /** Returns the sites in the current run that could still be cut. */
  #sites(cut: Cut, isWanted = (value: number): boolean => value === 0): string[] {
    const choices = this.#result?.choices ?? [];
    const own = choices.filter(({ site, value }) => familyOf(site) === cutFamily(cut) && isWanted(value));
    return [...new Set(own.map(({ site }) => site))];
  }

  /** Adopts the first candidate that fails in the same way and isn't larger. Returns its index, or -1. */
  async #findFirst(candidates: readonly ShrunkRun[]): Promise<number> {
    const size = this.#options.batch ?? 16;
    for (let start = 0; start < candidates.length && !this.#isSpent; start += size) {
      const batch = candidates.slice(start, start + size);
      const results = await this.#try(batch);
      for (const [i, result] of results.entries()) {
        if (result === undefined || weightOf(result) > this.#weight || !(await this.#isFair(batch[i])))
          continue;
        this.#take(batch[i], result);
        return start + i;
      }
    }
    return -1;
  }

  /** Adopts the smallest candidate that fails in the same way, if it is smaller than the current run. */
  async #findBest(candidates: readonly ShrunkRun[]): Promise<void> {
    if (this.#isSpent) return;
    const results = await this.#try(candidates);
    const weights = results.map((result) => (result === undefined ? Infinity : weightOf(result)));
    const least = Math.min(...weights);
    const found = weights.indexOf(least);
    if (least < this.#weight && (await this.#isFair(candidates[found])))
      this.#take(candidates[found], results[found]);
  }

  /** Runs the candidates, and returns the results of those that fail in the same way. */
  async #try(batch: readonly ShrunkRun[]): Promise<(RunResult | undefined)[]> {
    const runs = batch.slice(0, this.#options.maxRuns - this.#runs);
    const maxEvents = Math.min(this.#weight, Number.MAX_SAFE_INTEGER);
    const results = await this.#options.run(runs.map((one) => ({ ...one, maxEvents })));
    this.#runs += runs.length;
    this.#tell();
    return results.map((result) => (result !== undefined && this.#isSame(result) ? result : undefined));
  }

  #take(run: ShrunkRun | undefined, result: RunResult | undefined): void {
    if (run === undefined || result === undefined) return;
    this.#run = run;
    this.#result = result;
  }

  #tell(): void {
    if (this.#result === undefined) return;
    const now = sizeOf(this.#result);
    this.#options.onProgress?.({ runs: this.#runs, step: this.#step, before: this.#before, now });
  }

  #isSame({ verdict }: RunResult): boolean {
    const { kind, property } = this.#options.violation;
    if (verdict.status !== 'fail' || verdict.kind !== kind || verdict.property !== property) return false;
    return this.#place === undefined || placeOf(verdict.stack) === this.#place;
  }
}

/** Returns the innermost frame of a stack. */
function placeOf(stack: string | undefined): string | undefined {
  return stack?.trim().split('\n')[0];
}

/** Returns the family of a site: `message:*:*:2` for `message:65:3:2`. */
function familyOf(site: string): string {
  const parts = site.split(':');
  return `${parts[0] ?? ''}:*:*:${parts[3] ?? ''}`;
}
