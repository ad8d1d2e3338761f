import type { Step } from '@lockstep/handouts/steps';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { changedFiles } from '@lockstep/handouts/worked-solution';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readText } from '../system/read-files.ts';
import type { Io } from '../terminal/io.ts';
import { shortPath } from '../terminal/shell.ts';
import { diffPath } from './stored.ts';

/**
 * Names the files of a work folder that these steps change, with the lab's entry first. Our solution decides, if this
 * edition has it. A learner who lacks one of its files has that code in the entry.
 */
export function filesToEdit(io: Io, lab: LabInfo, steps: readonly Step[], folder: string): string {
  const ours = steps
    .map(({ id }) => diffPath(lab.folder, id))
    .flatMap((path) => (existsSync(path) ? changedFiles(readText(path)) : []));
  const others = ours.filter((file) => file !== lab.entry && existsSync(join(folder, file)));
  const hasEntry = ours.length === 0 || others.length < ours.length;
  const files = new Set(hasEntry ? [lab.entry, ...others] : others);
  const paths = [...files].map((file) => shortPath(join(folder, file)));
  const parts = new Intl.ListFormat(io.page?.tag ?? 'en').formatToParts(paths);
  // A conjunction in Chinese comes without the spaces that it needs between Latin names.
  return parts
    .map(({ type, value }) => (type === 'literal' ? value.replace(/^\p{Letter}+$/u, ' $& ') : value))
    .join('');
}
