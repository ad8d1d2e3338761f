/**
 * Lets Lockstep test Go solutions of MIT's labs. This is the parent process's side. The run child loads a lab's
 * adapt.ts.
 *
 * @packageDocumentation
 */
import { isText, msg } from '@lockstep/sentences';
import type { Sources } from '@lockstep/test-harness/load';
import type { Language } from '@lockstep/test-harness/runner';
import { adviceFor } from './advice.ts';
import { buildBundle, canRun } from './build/bundle.ts';
import { withCachedModules } from './build/modules.ts';
import { findToolchain } from './build/toolchain.ts';
import { courseTests } from './course-tests.ts';
import { yearNamed, YEARS, findYear, LATEST, type Year } from './years.ts';
import { LABS, solutionFor } from './labs/index.ts';
import { UNLISTED, type Rule } from './rules.ts';
import { describeChanges, ownFiles } from './source/course-files.ts';
import { filesToHandIn, ownFilesOf } from './source/own-files.ts';
import { isLabStarted } from './source/skeleton.ts';
import { programsOf, type Solution } from './source/solution.ts';

/** Go, as a language of submissions. */
export const go: Language = {
  yearNamed: (name) => findYear(name)?.name,
  hasBegun: ({ id }, { files }) => isLabStarted(id, files),
  isUntestable: ({ id }, { files }) => LABS.get(id)?.isUntestable?.(files) ?? false,
  yearsOf({ id }, { files }) {
    const solution = solutionFor(id, files);
    return isText(solution) ? [] : solution.years.map(({ name }) => name);
  },
  recognize(lab, { files }, wanted) {
    const solution = solutionFor(lab.id, files);
    if (isText(solution)) return solution;
    return { id: 'go', edition: yearFor(solution, wanted).name, compiler: findToolchain().version };
  },
  partsOf: ({ id }, { edition: year }) => LABS.get(id)?.parts?.(yearNamed(year)),
  labWithDesign: ({ id }, { edition: year }) => LABS.get(id)?.labWithDesign?.(yearNamed(year)),
  suitesOf({ id }, name) {
    const parts = LABS.get(id)?.parts;
    const year = findYear(name);
    return parts === undefined ? [] : (year === undefined ? YEARS.toReversed() : [year]).map(parts);
  },
  extraPartOf({ id }, name) {
    const extra = LABS.get(id)?.extra;
    const year = findYear(name) ?? LATEST;
    return extra?.part.tests.some((test) => ruleOf(test.id, year.name).use !== 'skipped') ? extra : undefined;
  },
  whySkipped(test, { edition: year }) {
    const rule = ruleOf(test, year);
    return rule.use === 'skipped' ? rule.why : undefined;
  },
  textOf(test, { edition: year }) {
    const rule = ruleOf(test, year);
    return 'text' in rule ? rule.text : undefined;
  },
  courseTests: ({ id }, { edition: year }, { files }) => courseTests(id, yearNamed(year), files),
  canRun,
  vendored,
  filesToHandIn(sources) {
    // One archive may be graded for several labs.
    const labs = [...LABS.keys()].flatMap((id) => {
      const solution = solutionFor(id, sources.files);
      return isText(solution) ? [] : (ownFilesOf(sources, solution, yearFor(solution, undefined)) ?? []);
    });
    return filesToHandIn(sources, labs);
  },
  adviceFor,
  seesSituations: (test, { edition: year }) => !('hidesSituations' in ruleOf(test, year)),
  describe: ({ edition: year, compiler }) => [
    msg`Found Go code with MIT's interface of ${year}. Compiling it with ${compiler}.`,
  ],
  warnings: ({ files }, lab) =>
    lab && LABS.get(lab.id)?.isSelfContained === true ? [] : describeChanges(files),
  ownFiles({ id }, { files }) {
    const solution = solutionFor(id, files);
    const programs = isText(solution) ? [] : programsOf(solution, yearFor(solution, undefined));
    return new Map(programs.flatMap(({ solution: one }) => (isText(one) ? [] : [...ownFiles(files, one)])));
  },
  async build(sources, lab, { isOwn = false, env = [], tests, announce } = {}) {
    const solution = solutionFor(lab.id, sources.files);
    if (isText(solution)) return { ok: false, code: 'syntax', message: solution };
    const year = yearFor(solution, lab.dialect?.edition);
    return buildBundle(isOwn ? vendored(sources) : sources, solution, { year, env, tests, announce });
  },
};

function vendored(sources: Sources): Sources {
  return withCachedModules(sources, findToolchain());
}

function yearFor({ buildable, years }: Solution, wanted: string | undefined): Year {
  return buildable.find(({ name }) => name === wanted) ?? yearNamed(years[0]?.name);
}

function ruleOf(test: string, year: string): Rule {
  return LABS.get(test.slice(0, test.indexOf('/')))?.rules?.(test, yearNamed(year)) ?? UNLISTED;
}
