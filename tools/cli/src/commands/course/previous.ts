import type { Catalogue } from '@lockstep/grader/terms';
import { ownLayersOf } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  publicationsIn,
  STOCK_CATALOGUE,
  termsIn,
  type Publication,
  type RecordedCourseTerms,
} from '../../grading/course-terms.ts';
import { ownTarballsOf, readEdition } from '../../labs/course-edition.ts';
import { ORIGINALS } from '../../system/installation.ts';
import { referencePath } from './edition.ts';
import type { Texts } from './merge.ts';
import { upgradeEdition } from './migrations/edition.ts';

/** What the last `lockstep course` put into a course. */
export interface PreviousCourse {
  /** The names of the tarballs. */
  readonly tarballs: readonly string[];
  readonly labs: readonly LabInfo[];
  /** The labs whose folders the teacher has deleted since. They aren't among {@link labs}. */
  readonly removed: readonly LabInfo[];
  /** The labs whose references the students have. */
  readonly references: readonly LabInfo[];
  readonly terms: ReadonlyMap<string, RecordedCourseTerms>;
  readonly texts: Texts;
  /** All text files of the edition's labs. */
  readonly files: Texts;
}

/** Reads a course's edition. For a new course, everything is empty. */
export async function readPrevious(target: string, all: readonly LabInfo[]): Promise<PreviousCourse> {
  const files = upgradeEdition(target, await readEdition(target), all);
  const terms = termsIn(files);
  const originals = new Map(
    [...files].flatMap(([path, text]) =>
      path.startsWith(ORIGINALS) ? [[path.slice(ORIGINALS.length), text]] : [],
    ),
  );
  const has = (path: string): boolean => existsSync(join(target, path));
  // If the teacher has lost the tarball, the course's folders still show its labs.
  const isShipped = (path: string): boolean => (files.size > 0 ? originals.has(path) : has(path));
  const shipped = all.filter(({ id }) => isShipped(`labs/${id}/README.md`));
  const present = shipped.filter(({ id }) => has(`labs/${id}`) || has(`work/${id}`));
  // Without a lower layer as a lab, the course would need our solution to it.
  const layers = present.flatMap((lab) => ownLayersOf(lab, terms.get(lab.id)?.standIns));
  const labs = shipped.filter((lab) => present.includes(lab) || layers.includes(lab.id));
  const removed = shipped.filter((lab) => !labs.includes(lab));
  return {
    tarballs: await ownTarballsOf(target),
    labs,
    removed,
    references: all.filter((lab) => files.has(referencePath(lab))),
    terms: new Map(terms.entries().filter(([id]) => labs.some((lab) => lab.id === id))),
    texts: new Map(
      originals.entries().filter(([path]) => !removed.some(({ id }) => path.startsWith(`labs/${id}/`))),
    ),
    files,
  };
}

/** Returns the tests that students have for a lab without terms. */
export function stockCatalogue({ files }: PreviousCourse, lab: string): Catalogue | undefined {
  const text = files.get(`labs/${lab}/${STOCK_CATALOGUE}`);
  return text === undefined ? undefined : (JSON.parse(text) as Catalogue);
}

/** Lists what a course has published. A lab without terms has the stock tests of its edition. */
export function publishedIn(previous: PreviousCourse): Publication[] {
  const stock = previous.labs.flatMap(({ id }) => {
    const catalogue = stockCatalogue(previous, id);
    return catalogue === undefined ? [] : { lab: id, catalogue, points: catalogue.tests ?? {} };
  });
  return [...publicationsIn(previous.terms), ...stock];
}
