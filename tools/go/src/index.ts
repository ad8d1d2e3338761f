/**
 * Lets Lockstep test Go solutions of MIT's labs. This is the parent process's side. The run child loads a lab's
 * adapt.ts.
 *
 * @packageDocumentation
 */
import type { Sources } from '@lockstep/test-harness/load';
import type { Language } from '@lockstep/test-harness/runner';
import { adviceFor } from './advice.ts';
import { buildBundle } from './build/bundle.ts';
import { withCachedModules } from './build/modules.ts';
import { findToolchain } from './build/toolchain.ts';
import { courseTests } from './course-tests.ts';
import { editionNamed, EDITIONS, findEdition, LATEST, type Edition } from './editions.ts';
import { LABS, solutionFor } from './labs/index.ts';
import { UNLISTED, type Rule } from './rules.ts';
import { describeChanges, ownFiles } from './source/course-files.ts';
import { hasBegun } from './source/skeleton.ts';
import { programsOf, type Solution } from './source/solution.ts';

/** Go, as a language of submissions. */
export const go: Language = {
  editionNamed: (name) => findEdition(name)?.name,
  hasBegun: ({ id }, { files }) => hasBegun(id, files),
  editionsOf({ id }, { files }) {
    const solution = solutionFor(id, files);
    return typeof solution === 'string' ? [] : solution.editions.map(({ name }) => name);
  },
  recognize(lab, { files }, wanted) {
    const solution = solutionFor(lab.id, files);
    if (typeof solution === 'string') return solution;
    return { id: 'go', edition: editionFor(solution, wanted).name, compiler: findToolchain().version };
  },
  partsOf: ({ id }, { edition }) => LABS.get(id)?.parts?.(editionNamed(edition)),
  suitesOf({ id }, name) {
    const parts = LABS.get(id)?.parts;
    const edition = findEdition(name);
    return parts === undefined ? [] : (edition === undefined ? EDITIONS.toReversed() : [edition]).map(parts);
  },
  extraPartOf({ id }, name) {
    const extra = LABS.get(id)?.extra;
    const edition = findEdition(name) ?? LATEST;
    return extra?.part.tests.some((test) => ruleOf(test.id, edition.name).use !== 'skipped')
      ? extra
      : undefined;
  },
  whySkipped(test, { edition }) {
    const rule = ruleOf(test, edition);
    return rule.use === 'skipped' ? rule.why : undefined;
  },
  textOf(test, { edition }) {
    const rule = ruleOf(test, edition);
    return 'text' in rule ? rule.text : undefined;
  },
  courseTests: ({ id }, { edition }, { files }) => courseTests(id, editionNamed(edition), files),
  vendored,
  adviceFor,
  seesSituations: (test, { edition }) => !('hidesSituations' in ruleOf(test, edition)),
  describe: ({ edition, compiler }) => [
    `Found Go code with MIT's interface of ${edition}. Compiling it with ${compiler}.`,
  ],
  warnings: ({ files }, lab) =>
    lab && LABS.get(lab.id)?.isSelfContained === true ? [] : describeChanges(files),
  ownFiles({ id }, { files }) {
    const solution = solutionFor(id, files);
    const programs =
      typeof solution === 'string' ? [] : programsOf(solution, editionFor(solution, undefined));
    return new Map(
      programs.flatMap(({ solution: one }) => (typeof one === 'string' ? [] : [...ownFiles(files, one)])),
    );
  },
  async build(sources, lab, { isOwn = false, env = [], tests, announce } = {}) {
    const solution = solutionFor(lab.id, sources.files);
    if (typeof solution === 'string') return { ok: false, code: 'syntax', message: solution };
    const edition = editionFor(solution, lab.dialect?.edition);
    return buildBundle(isOwn ? vendored(sources) : sources, solution, { edition, env, tests, announce });
  },
};

function vendored(sources: Sources): Sources {
  return withCachedModules(sources, findToolchain());
}

function editionFor({ buildable, editions }: Solution, wanted: string | undefined): Edition {
  return buildable.find(({ name }) => name === wanted) ?? editionNamed(editions[0]?.name);
}

function ruleOf(test: string, edition: string): Rule {
  return LABS.get(test.slice(0, test.indexOf('/')))?.rules?.(test, editionNamed(edition)) ?? UNLISTED;
}
