import type { Loaded } from '@lockstep/grader/runs/implementation';
import { inDialect, languageOf } from '@lockstep/grader/runs/languages';
import type { Sources } from '@lockstep/test-harness/load';
import { MissingCompiler, readSubmission, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { testIds } from './choose.ts';
import { BrokenWork, UsageError } from './exit.ts';

/** A submission in another language, ready to run. */
export interface OtherLanguage extends Pick<Loaded, 'lab' | 'bundle'> {
  readonly sources: Sources;
  /** Sentences about what was recognized. */
  readonly found: readonly string[];
}

/** A Go package needs its module, so `src/raft` stands for `src`. */
export function withModule(impl: string): string {
  const [path, above] = [resolve(impl), dirname(resolve(impl))];
  const isPackage = existsSync(join(path, 'raft.go')) && !existsSync(join(path, 'go.mod'));
  return isPackage && ['go.mod', 'labrpc'].some((name) => existsSync(join(above, name))) ? above : path;
}

/**
 * Compiles a folder or an archive, unless it's in TypeScript.
 *
 * @param whole the lab with the tests of extra suites.
 */
export async function loadOtherLanguage(
  lab: LabInfo,
  whole: LabInfo,
  impl: string,
): Promise<OtherLanguage | undefined> {
  if (existsSync(join(impl, lab.entry))) return undefined;
  const path = withModule(impl);
  const read = await readSubmission({ name: basename(path), path }, { isOwn: true });
  const language = read.ok ? await languageOf(read.sources) : undefined;
  if (!read.ok || language === undefined) return undefined;
  try {
    const dialect = language.recognize(lab, read.sources);
    if (typeof dialect === 'string') throw new BrokenWork(dialect);
    const built = await language.build(read.sources, lab);
    if (!built.ok) throw Object.assign(new BrokenWork(''), { message: visibleLines(built.message) });
    const own = new Set(testIds(lab));
    const adapted = inDialect(whole, language, dialect, (id) => !own.has(id));
    return {
      lab: adapted,
      bundle: built.bundle,
      sources: read.sources,
      found: language.describe(dialect, read.sources),
    };
  } catch (error) {
    throw error instanceof MissingCompiler ? new UsageError(error.message) : error;
  }
}

/** A compiler's messages keep their line breaks. */
function visibleLines(text: string): string {
  return text
    .replaceAll('\t', '  ')
    .split('\n')
    .map((line) => new UsageError(line).message)
    .join('\n');
}
