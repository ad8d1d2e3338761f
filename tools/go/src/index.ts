/**
 * Lets Lockstep test Go solutions of MIT's Raft and key/value labs. This is the parent process's side. The run child
 * loads raft.ts or kv.ts.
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
import { ruleOf } from './rules.ts';
import { describeChanges, ownFiles, withAdditions } from './source/course-files.ts';
import { withCachedModules } from './source/modules.ts';
import { findSolution, type Solution } from './source/solution.ts';
import { withStore } from './source/store.ts';
import { makeWorkspace, Unbuildable } from './source/workspace.ts';

/** Go, as a language of submissions. */
export const go: Language = {
  recognize(lab, { files }) {
    const solution = solutionFor(lab.id, files);
    if (typeof solution === 'string') return solution;
    return { id: 'go', edition: solution.edition, compiler: findToolchain().version };
  },
  whySkipped(test, { edition }) {
    const { use, why } = ruleOf(test, edition);
    return use === 'skipped' ? why : undefined;
  },
  describe: ({ edition, compiler }) => [
    `Found Go code with MIT's interface of ${edition}. Compiling it with ${compiler}.`,
  ],
  warnings: ({ files }) => describeChanges(files),
  ownFiles: ({ id }, { files }) => ownFiles(files, id),
  async build(sources, lab, { isOwn = false, env = [] } = {}) {
    const solution = solutionFor(lab.id, sources.files);
    try {
      if (typeof solution === 'string') throw new Unbuildable(solution);
      const { moduleCache } = findToolchain();
      const files =
        isOwn && moduleCache !== '' ? withCachedModules(sources.files, moduleCache) : sources.files;
      return await build({ ...sources, files }, solution, env);
    } catch (error) {
      if (error instanceof CompilerStopped)
        return { ok: false, code: 'build-crashed', message: error.message };
      if (!(error instanceof Unbuildable)) throw error;
      return { ok: false, code: 'syntax', message: withAdditions(sources.files, error.message) };
    }
  },
};

function solutionFor(lab: string, files: Sources['files']): Solution | string {
  if (lab !== 'raft' && lab !== 'kv') return `The ${lab} lab doesn't accept Go yet. Only raft and kv do.`;
  const raft = findSolution(files);
  return typeof raft === 'string' || lab === 'raft' ? raft : withStore(files, raft);
}

async function build(
  { name, files, unread }: Sources,
  solution: Solution,
  env: readonly string[],
): Promise<BuildOutcome> {
  for (const [path, reason] of unread)
    if ([solution.folder, solution.store].includes(posix.dirname(path)) && path.endsWith('.go'))
      throw new Unbuildable(`${path} ${reason}.`);
  const toolchain = findToolchain();
  const isStandard = (path: string): boolean =>
    /^[a-z]\w*(?:\/\w+)*$/.test(path) && existsSync(join(toolchain.root, 'src', path));
  const workspace = makeWorkspace(files, solution, { minor: toolchain.minor, isStandard });
  const program = await buildProgram(workspace, toolchain, env);
  const js = `var __lockstepExports = ${JSON.stringify({ edition: solution.edition, program })};`;
  const sources = [...files.keys()].filter(
    (path) => path.endsWith('.go') && workspace.has(`solution/${path}`),
  );
  const own = [...files].filter(([path]) => sources.includes(path) || posix.basename(path) === 'go.mod');
  if (env.length > 0) own.push(['', env.join('\0')]);
  const map = mapWithSources(JSON.stringify({ version: 3, sources, names: [], mappings: '' }), files);
  return { ok: true, bundle: { name, hash: digestSources(own), js, map } };
}
