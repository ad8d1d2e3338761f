import type { Sources } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { locateEntry } from '../class/entry.ts';
import { followImports } from '../class/plain-code.ts';
import { languageOf } from '../runs/languages.ts';
import type { Files } from './tokens.ts';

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
  const files = locateEntry(lab, sources).sources?.files ?? new Map<string, string>();
  const reachedFrom = ({ entry }: LabInfo): readonly string[] => followImports(entry, files).reached;
  const own = new Set(reachedFrom(lab));
  const ofOthers = new Set(labs.flatMap(reachedFrom));
  // A file counts even if we find no import of it, because an import is easy to disguise.
  const isOwn = (path: string): boolean =>
    own.has(path) || !(ofOthers.has(path) || /\.(d|test)\.m?ts$/.test(path));
  return new Map([...files].filter(([path]) => /\.m?ts$/.test(path) && isOwn(path)));
}
