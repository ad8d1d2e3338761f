import { isText, joinTexts, msg } from '@lockstep/sentences';
import { digestSources, mapWithSources, type Sources } from '@lockstep/test-harness/load';
import type { BuildOutcome, Bundle } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { Supply } from '../files/supply.ts';
import type { Year } from '../years.ts';
import { reasonToDoubtErrors, forOtherSystems } from '../source/blame.ts';
import { describeDraft } from '../source/drafts.ts';
import { excludedFile, isInFallbacks, nextFallbacks } from '../source/fallbacks.ts';
import { ownFilesOf, supplyOf } from '../source/own-files.ts';
import { stubsIn } from '../source/skeleton.ts';
import { isCompiled, programsOf, type Files, type Solution } from '../source/solution.ts';
import {
  IncompleteSubmissionError,
  makeWorkspace,
  NO_FALLBACKS,
  placeOf,
  UnbuildableError,
  UnsupportedFeatureError,
  type Fallbacks,
} from '../source/workspace.ts';
import { builderDigest } from './builder.ts';
import { CompilerStopped } from './compile.ts';
import { buildProgram, type BuildOptions } from './program.ts';
import { findToolchain } from './toolchain.ts';

type Refusal = Extract<BuildOutcome, { ok: false }>;

/** What {@link buildBundle} needs besides the code. */
export interface BundleOptions extends BuildOptions {
  readonly year: Year;
  /** The tests that will run. They decide which errors matter, but never what the bundle contains. */
  readonly tests: readonly string[] | undefined;
}

/** Compiles each of a solution's programs. */
export async function buildBundle(
  sources: Sources,
  whole: Solution,
  options: BundleOptions,
): Promise<BuildOutcome> {
  const exports: Record<string, string> = { year: options.year.name };
  const compiled = new Set<string>();
  let [refusal, absence]: (Refusal | undefined)[] = [];
  let canRun = false;
  for (const { name, serves, solution, isAbsent, partOf } of programsOf(whole, options.year)) {
    const isWanted = options.tests?.some(serves) ?? true;
    if (partOf !== undefined && partOf in exports) {
      exports[name] = '';
      canRun ||= isWanted;
      continue;
    }
    try {
      if (isText(solution)) throw new IncompleteSubmissionError(solution);
      const { program, workspace } = await buildWithFallbacks(sources, solution, options);
      exports[name] = program;
      for (const path of workspace.keys()) compiled.add(path);
      canRun ||= isWanted;
    } catch (error) {
      const own = refusalOf(error, sources.files, (isText(solution) ? whole : solution).packages);
      if (isWanted && isAbsent === true) absence ??= own;
      else if (isWanted) refusal ??= own;
    }
  }
  // The part that compiles may deserve its points, so this goes to review.
  if (refusal !== undefined && canRun) {
    const message = joinTexts(
      [refusal.message, 'Another part of this lab compiles. Run it with lockstep test --part.'],
      '\n',
    );
    return { ok: false, code: 'refused-file', message };
  }
  const own = ownFilesOf(sources, whole, options.year);
  const supply = own && supplyOf(own, whole);
  return (
    refusal ?? (canRun ? undefined : absence) ?? bundleOf(sources, exports, compiled, options.env, supply)
  );
}

/** False for a saved bundle that another version of Lockstep has built. */
export function canRun({ js }: Bundle): boolean {
  return js.startsWith(header());
}

function header(): string {
  return `// Built by ${builderDigest()}\n`;
}

interface Built {
  readonly program: string;
  readonly workspace: Files;
}

async function buildWithFallbacks(
  sources: Sources,
  solution: Solution,
  options: BundleOptions,
  fallbacks = NO_FALLBACKS,
): Promise<Built> {
  try {
    return await buildOne(sources, solution, options, fallbacks);
  } catch (error) {
    const next = isOfCompiler(error) ? nextFallbacks(error.message, sources.files, fallbacks) : undefined;
    if (next === undefined) throw error;
    return buildWithFallbacks(sources, solution, options, next).catch((later: unknown) => {
      // If a fallback doesn't compile itself, the student needs to know what it was for.
      throw isOfCompiler(later) && isInFallbacks(later.message, next) ? error : later;
    });
  }
}

function isOfCompiler(error: unknown): error is Error {
  return error instanceof UnbuildableError || error instanceof CompilerStopped;
}

async function buildOne(
  { files, unread }: Sources,
  solution: Solution,
  { year, ...options }: BundleOptions,
  fallbacks: Fallbacks,
): Promise<Built> {
  const toolchain = findToolchain();
  const isStandard = (path: string): boolean =>
    /^[a-z]\w*(?:\/\w+)*$/.test(path) && existsSync(join(toolchain.root, 'src', path));
  const workspace = makeWorkspace(files, solution, { year, minor: toolchain.minor, isStandard, fallbacks });
  const isUsed = inPackagesOf(workspace.keys());
  for (const [path, reason] of unread)
    if (isUsed(path) && isCompiled(path)) throw new IncompleteSubmissionError(msg`${path} ${reason}.`);
  return { program: await buildProgram(workspace, toolchain, options), workspace };
}

/** Returns a function that tells whether a submission's file is in one of a workspace's packages. */
function inPackagesOf(compiled: Iterable<string>): (path: string) => boolean {
  const places = new Set(
    [...compiled].filter((path) => path.endsWith('.go')).map((path) => posix.dirname(path)),
  );
  return (path) => path.endsWith('.go') && places.has(placeOf(posix.dirname(path)));
}

function bundleOf(
  { name, files }: Sources,
  exports: object,
  compiled: ReadonlySet<string>,
  env: readonly string[],
  supply: Supply | undefined,
): BuildOutcome {
  const sources = [...files.keys()].filter(
    (path) => path.endsWith('.go') && compiled.has(`solution/${path}`),
  );
  const blanks = stubsIn(new Map(files.entries().filter(([path]) => sources.includes(path))));
  const data = JSON.stringify({ ...exports, ...(blanks.length > 0 && { blanks }), files: supply });
  const js = `${header()}var __lockstepExports = ${data};`;
  const isUsed = inPackagesOf(compiled);
  const own = [...files].filter(([path]) => isUsed(path) || /(?:^|\/)(?:go\.mod|modules\.txt)$/.test(path));
  if (env.length > 0) own.push(['', env.join('\0')]);
  // Only the files that a run can see count, or each new debug log would outdate the stored runs.
  if (supply !== undefined && supply.files.length + supply.folders.length > 0)
    own.push(['/', JSON.stringify([supply.folders, supply.files])]);
  const map = mapWithSources(JSON.stringify({ version: 3, sources, names: [], mappings: '' }), files);
  return { ok: true, bundle: { name, hash: digestSources(own), js, map } };
}

/** Throws the error again if the submission isn't its cause. */
function refusalOf(error: unknown, files: Files, packages: readonly string[]): Refusal {
  const excluded = error instanceof Error ? excludedFile(error.message, files) : undefined;
  if (excluded !== undefined) return { ok: false, code: 'refused-file', message: forOtherSystems(excluded) };
  if (error instanceof CompilerStopped) return { ok: false, code: 'build-crashed', message: error.text };
  if (!(error instanceof UnbuildableError)) throw error;
  if (error instanceof UnsupportedFeatureError)
    return { ok: false, code: 'refused-file', message: error.text };
  const draft = describeDraft(files, packages);
  if (error instanceof IncompleteSubmissionError)
    return {
      ok: false,
      code: draft === undefined ? 'refused-import' : 'refused-file',
      message: draft ?? error.text,
    };
  const doubt = reasonToDoubtErrors(error.message, files);
  if (doubt === undefined) return { ok: false, code: 'syntax', message: error.text };
  return { ok: false, code: 'refused-file', message: draft ?? joinTexts([error.text, doubt], '\n') };
}
