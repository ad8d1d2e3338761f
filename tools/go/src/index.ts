/**
 * Lets Lockstep test Go solutions of MIT's Raft and key/value labs. This is the parent process's side. The run child
 * loads a lab's adapt.ts.
 *
 * @packageDocumentation
 */
import { digestSources, mapWithSources, type Sources } from '@lockstep/test-harness/load';
import type { BuildOutcome, Language } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { CompilerStopped } from './build/compile.ts';
import { buildProgram } from './build/program.ts';
import { findToolchain } from './build/toolchain.ts';
import { editionNamed, findEdition, type Edition } from './editions.ts';
import { LABS, solutionFor } from './labs/index.ts';
import { UNLISTED, type Rule } from './rules.ts';
import { doubtAbout } from './source/blame.ts';
import { describeChanges, ownFiles } from './source/course-files.ts';
import { withCachedModules } from './source/modules.ts';
import type { Solution } from './source/solution.ts';
import { Incomplete, makeWorkspace, placeOf, Unbuildable } from './source/workspace.ts';

/** Go, as a language of submissions. */
export const go: Language = {
  editionNamed: (name) => findEdition(name)?.name,
  editionsOf({ id }, { files }) {
    const solution = solutionFor(id, files);
    return typeof solution === 'string' ? [] : solution.editions.map(({ name }) => name);
  },
  recognize(lab, { files }, wanted) {
    const solution = solutionFor(lab.id, files);
    if (typeof solution === 'string') return solution;
    return { id: 'go', edition: editionFor(solution, wanted).name, compiler: findToolchain().version };
  },
  whySkipped(test, { edition }) {
    const rule = ruleOf(test, edition);
    return rule.use === 'skipped' ? rule.why : undefined;
  },
  seesSituations: (test, { edition }) => !('hidesSituations' in ruleOf(test, edition)),
  describe: ({ edition, compiler }) => [
    `Found Go code with MIT's interface of ${edition}. Compiling it with ${compiler}.`,
  ],
  warnings: ({ files }) => describeChanges(files),
  ownFiles({ id }, { files }) {
    const solution = solutionFor(id, files);
    return typeof solution === 'string' ? new Map() : ownFiles(files, solution);
  },
  async build(sources, lab, { isOwn = false, env = [] } = {}) {
    const solution = solutionFor(lab.id, sources.files);
    try {
      if (typeof solution === 'string') throw new Unbuildable(solution);
      const { moduleCache } = findToolchain();
      const files =
        isOwn && moduleCache !== '' ? withCachedModules(sources.files, moduleCache) : sources.files;
      return await build({ ...sources, files }, solution, editionFor(solution, lab.dialect?.edition), env);
    } catch (error) {
      if (error instanceof CompilerStopped)
        return { ok: false, code: 'build-crashed', message: error.message };
      if (!(error instanceof Unbuildable)) throw error;
      const doubt = doubtAbout(error.message, sources.files);
      if (doubt !== undefined)
        return { ok: false, code: 'refused-file', message: `${error.message}\n${doubt}` };
      return {
        ok: false,
        code: error instanceof Incomplete ? 'refused-import' : 'syntax',
        message: error.message,
      };
    }
  },
};

function editionFor({ buildable, editions }: Solution, wanted: string | undefined): Edition {
  return buildable.find(({ name }) => name === wanted) ?? editionNamed(editions[0]?.name);
}

function ruleOf(test: string, edition: string): Rule {
  return LABS.get(test.slice(0, test.indexOf('/')))?.rules(test, editionNamed(edition)) ?? UNLISTED;
}

async function build(
  { name, files, unread }: Sources,
  solution: Solution,
  edition: Edition,
  env: readonly string[],
): Promise<BuildOutcome> {
  const toolchain = findToolchain();
  const isStandard = (path: string): boolean =>
    /^[a-z]\w*(?:\/\w+)*$/.test(path) && existsSync(join(toolchain.root, 'src', path));
  const workspace = makeWorkspace(files, solution, { edition, minor: toolchain.minor, isStandard });
  const places = new Set(
    [...workspace.keys()].filter((path) => path.endsWith('.go')).map((path) => posix.dirname(path)),
  );
  const isUsed = (path: string): boolean => path.endsWith('.go') && places.has(placeOf(posix.dirname(path)));
  for (const [path, reason] of unread)
    if (isUsed(path) && !path.endsWith('_test.go')) throw new Incomplete(`${path} ${reason}.`);
  const program = await buildProgram(workspace, toolchain, env);
  const js = `var __lockstepExports = ${JSON.stringify({ edition: edition.name, program })};`;
  const sources = [...files.keys()].filter(
    (path) => path.endsWith('.go') && workspace.has(`solution/${path}`),
  );
  const own = [...files].filter(([path]) => isUsed(path) || posix.basename(path) === 'go.mod');
  if (env.length > 0) own.push(['', env.join('\0')]);
  const map = mapWithSources(JSON.stringify({ version: 3, sources, names: [], mappings: '' }), files);
  return { ok: true, bundle: { name, hash: digestSources(own), js, map } };
}
