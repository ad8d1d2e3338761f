import { COURSE, isInOtherLanguage, languageOf, locateEntry, misplacedWork } from '@lockstep/runs';
import type { Sources } from '@lockstep/test-harness/load';
import { readSubmission, type LabInfo } from '@lockstep/test-harness/runner';
import { followImports } from '../read/download/plain-code.ts';
import type { Submission } from '../formats/submission.ts';
import type { Files } from './tokens.ts';

const SCRIPT = /\.[cm]?[jt]sx?$/i;

/**
 * Returns the source files that a student wrote for a lab, without those of other labs.
 *
 * @param labs all labs.
 */
export async function ownCode(lab: LabInfo, labs: readonly LabInfo[], sources: Sources): Promise<Files> {
  const language = await languageOf(sources);
  if (language !== undefined) {
    const below = new Set(lab.layers.flatMap((id) => [...language.ownFiles({ id }, sources).keys()]));
    return new Map([...language.ownFiles(lab, sources)].filter(([path]) => !below.has(path)));
  }
  const located = locateEntry(lab, sources).sources;
  const files = located?.files ?? misplacedFiles(lab, labs, sources);
  // If a file is too large to read, the others mustn't pass for the whole solution.
  if ([lab.entry, ...followImports(lab.entry, files).missing].some((path) => located?.unread.has(path)))
    return new Map();
  const reachedFrom = ({ entry }: LabInfo): readonly string[] => followImports(entry, files).reached;
  const own = new Set(reachedFrom(lab));
  const ofOthers = new Set(labs.flatMap(reachedFrom));
  // A file counts even if we find no import of it, because an import is easy to disguise.
  const isOwn = (path: string): boolean =>
    own.has(path) || !(ofOthers.has(path) || /\.(d|test|config)\.\w+$/.test(path));
  return new Map(files.entries().filter(([path]) => SCRIPT.test(path) && isOwn(path)));
}

/** Reads a submission, including the JavaScript that the grader doesn't build. Returns nothing if that fails. */
export async function readWithJavaScript({
  handin,
  problem,
  sources,
}: Submission): Promise<Sources | undefined> {
  if (sources !== undefined || problem !== undefined) return sources;
  const read = async (options: { wanted?: RegExp }): Promise<Sources | undefined> => {
    const outcome = await readSubmission(handin, options).catch(() => undefined);
    return outcome?.ok === true ? outcome.sources : undefined;
  };
  const usual = await read({});
  if (usual === undefined || isInOtherLanguage(usual) || !usual.ignored?.some((path) => SCRIPT.test(path)))
    return usual;
  return (await read({ wanted: SCRIPT })) ?? usual;
}

/** Without exactly one entry file, the work may be in any file that isn't the course's or another lab's. */
function misplacedFiles(lab: LabInfo, labs: readonly LabInfo[], sources: Sources): Files {
  if (misplacedWork(lab, sources, labs) === undefined) return new Map();
  const folders = labs.flatMap((other) => locateEntry(other, sources).folder ?? []);
  const isElsewhere = (path: string): boolean =>
    COURSE.test(path) || folders.some((one) => path.startsWith(`${one}/`));
  return new Map(sources.files.entries().filter(([path]) => !isElsewhere(path)));
}
