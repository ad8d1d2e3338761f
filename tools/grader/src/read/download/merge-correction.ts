import { eitherOf, msg, textOfError, type Text } from '@lockstep/sentences';
import { isInOtherLanguage, locateEntry, ownLayersOf } from '@lockstep/runs';
import { basename, posix } from 'node:path';
import { othersAfter, overlayFiles, Refusal, show, type Sources } from '@lockstep/test-harness/load';
import { LANGUAGE_FILES, type SubmissionLocation, type LabInfo } from '@lockstep/test-harness/runner';
import type { LabPlan } from '../../settings/plan.ts';
import { followImports } from './plain-code.ts';
import { earlierName } from './renamed-files.ts';

/*
 * Students often send only the file that they fixed. We merge such a correction into their earlier submission, so
 * that their other files and labs still count.
 */

/** The sources to grade, or a sentence that explains why the correction can't be applied. */
export type MergeResult = { readonly sources: Sources } | { readonly problem: Text };

/**
 * Merges a correction into a student's earlier sources. A complete correction replaces them.
 *
 * @param earlier `undefined` if the student had no sources, or they can no longer be read.
 */
export function mergeCorrection(
  earlier: Sources | undefined,
  correction: Sources,
  plans: readonly LabPlan[],
): MergeResult {
  const labs = plans.map(({ lab }) => lab);
  if (isInOtherLanguage(correction)) return mergeGo(earlier, correction, labs);
  const corrected = labs.filter((lab) => hasEntry(lab, correction));
  if (corrected.length === 0) return replaceHelpers(earlier, correction, labs);
  if (
    earlier === undefined ||
    isInOtherLanguage(earlier) ||
    plans.every((plan) => isComplete(plan, correction, earlier))
  )
    return { sources: correction };
  const files = new Map(earlier.files);
  for (const lab of corrected) {
    const { sources, folder = '' } = locateEntry(lab, correction);
    const target = hasEntry(lab, earlier) ? (locateEntry(lab, earlier).folder ?? '') : folder;
    for (const [path, text] of sources?.files ?? []) files.set(posix.join(target, path), text);
  }
  return { sources: { ...correction, files } };
}

/** Single files in Go replace their namesakes. A folder of packages replaces everything. */
function mergeGo(earlier: Sources | undefined, correction: Sources, labs: readonly LabInfo[]): MergeResult {
  const paths = [...correction.files.keys()];
  const isWhole = paths.some(
    (path) => path === LANGUAGE_FILES.manifest || (path.includes('/') && correction.wasFlat !== true),
  );
  if (isWhole || earlier === undefined || !isInOtherLanguage(earlier)) return { sources: correction };
  const known = new Set(earlier.files.keys().map((path) => posix.basename(path)));
  const later = { ...correction, others: othersAfter(earlier, correction) };
  if (!paths.some((path) => known.has(posix.basename(path)))) return replaceHelpers(earlier, later, labs);
  try {
    return { sources: { ...later, files: overlayFiles(earlier.files, correction.files) } };
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return { problem: textOfError(error) };
  }
}

/** True if the sources contain the lab's entry file. Other languages don't have one. */
export function hasEntry(lab: LabInfo, sources: Sources): boolean {
  return isInOtherLanguage(sources) || locateEntry(lab, sources).sources !== undefined;
}

/** True if the correction has everything that is needed to grade this lab. */
function isComplete({ lab, layers }: LabPlan, correction: Sources, earlier: Sources): boolean {
  const { sources } = locateEntry(lab, correction);
  if (sources === undefined) return !hasEntry(lab, earlier);
  const names = [...correction.files.keys()].map((path) => posix.basename(path, '.ts'));
  const hasLayers = layers === 'reference' || ownLayersOf(lab).every((id) => names.includes(id));
  return hasLayers && followImports(lab.entry, sources.files).missing.length === 0;
}

/** Applies a correction without an entry file: each of its files replaces the earlier file of that name. */
function replaceHelpers(
  earlier: Sources | undefined,
  correction: Sources,
  labs: readonly LabInfo[],
): MergeResult {
  const files = new Map(earlier?.files);
  const known = earlier === undefined ? [] : [...files.keys(), ...missingImports(earlier, labs)];
  const unplaced: [path: string, text: string][] = [];
  let folder: string | undefined;
  for (const [path, text] of correction.files) {
    const [target, other] = counterparts(path, known);
    if (target === undefined) unplaced.push([path, text]);
    else if (other !== undefined) {
      const candidates = `${show(target)} or ${show(other)}`;
      return { problem: msg`${show(path)} could replace ${candidates}. Ask for the whole submission.` };
    } else {
      files.set(target, text);
      folder ??= posix.dirname(target);
    }
  }
  if (folder === undefined) {
    const entries = eitherOf(labs.map(({ entry }) => entry));
    const names = unplaced.slice(0, 3).map(([path]) => show(path));
    return {
      problem: msg`There is no ${entries} in the correction, and the student's submission has no file like
            ${names.join(', ')}. Ask for the whole submission.`,
    };
  }
  for (const [path, text] of unplaced) files.set(posix.join(folder, path), text);
  return { sources: { ...correction, files } };
}

/** Lists the files that are imported but missing. The student may have forgotten to upload them. */
function missingImports(sources: Sources, labs: readonly LabInfo[]): string[] {
  return labs.flatMap((lab) => {
    const { sources: own, folder = '' } = locateEntry(lab, sources);
    const missing = own === undefined ? [] : followImports(lab.entry, own.files).missing;
    return missing.map((path) => posix.join(folder, path));
  });
}

/**
 * Lists the earlier files that a corrected file might replace. For example, `log (1).ts`, `Log.ts` and `ann_log.ts`
 * all match `log.ts`.
 */
function counterparts(path: string, known: readonly string[]): string[] {
  const names = [path, earlierName(path) ?? path].map((name) => posix.basename(name).toLowerCase());
  const nameOf = (one: string): string => posix.basename(one).toLowerCase();
  const isSuffix = (own: string): boolean =>
    names.some((name) => name.endsWith(own) && /[-_. ]$/.test(name.slice(0, -own.length)));
  const candidates = [
    known.filter((one) => `/${one}`.endsWith(`/${path}`)),
    ...names.map((name) => known.filter((one) => nameOf(one) === name)),
    known.filter((one) => isSuffix(nameOf(one))),
  ];
  return [...new Set(candidates.find(({ length }) => length > 0))];
}

const DEFAULT_EXPORT = /\bexport\s+default\b|\bexport\s*\{[^{}]{0,1000}\bdefault\b/;

/**
 * A single file such as `ann.ts` is normally treated as the entry file. This function restores its original name if
 * it's really a helper. A file counts as a helper if it has no default export, or if the earlier sources have a file
 * with the same name.
 */
export function withHelperNames(
  { files: paths }: SubmissionLocation,
  correction: Sources,
  earlier: Sources | undefined,
  labs: readonly LabInfo[],
): Sources {
  const files = [...correction.files].map(([name, text]) => {
    const own = basename(paths?.get(name) ?? name);
    const isNamed = (earlierName(own) ?? own).toLowerCase().endsWith(name.toLowerCase());
    if (isNamed || !labs.some(({ entry }) => entry === name)) return [name, text] as const;
    const isKnown = counterparts(own, [...(earlier?.files.keys() ?? [])]).length > 0;
    return [isKnown || !DEFAULT_EXPORT.test(text) ? own : name, text] as const;
  });
  return { ...correction, files: new Map(files) };
}
