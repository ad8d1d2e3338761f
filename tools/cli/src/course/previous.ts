import { COURSE_TERMS, type CourseTerms, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { list } from 'tar';
import { UsageError } from '../shared/exit.ts';
import { shortPath } from '../shared/harness.ts';
import { isEditionFile, referencePath } from './edition.ts';
import { handoutText, isLimitsPage, isOfHandout } from './handouts.ts';
import type { Texts } from './merge.ts';
import { projectTexts } from './texts.ts';

/** The folder of the students' edition with our unedited texts, from which the next update merges. */
export const ORIGINALS = 'originals/';

/** What the last `lockstep course` put into a course. */
export interface Previous {
  /** The names of the tarballs. */
  readonly tarballs: readonly string[];
  readonly labs: readonly LabInfo[];
  /** The labs whose references the students have. */
  readonly references: readonly LabInfo[];
  readonly terms: ReadonlyMap<string, CourseTerms>;
  readonly texts: Texts;
  /** All text files of the edition's labs. */
  readonly files: Texts;
}

/**
 * Reads a course's edition. For a new course, everything is empty.
 *
 * @param current the tarball that the course's package.json names.
 */
export async function readPrevious(target: string, all: readonly LabInfo[], current = ''): Promise<Previous> {
  const folder = join(target, 'lockstep');
  const tarballs = existsSync(folder) ? readdirSync(folder).filter(isEditionFile) : [];
  const name = tarballs.find((one) => current.endsWith(one)) ?? tarballs[0];
  const files = name === undefined ? new Map<string, string>() : await unpack(join(folder, name));
  const originals = new Map(
    [...files].flatMap(([path, text]) =>
      path.startsWith(ORIGINALS) ? [[path.slice(ORIGINALS.length), text]] : [],
    ),
  );
  const labs = all.filter(
    ({ id }) => originals.has(`labs/${id}/README.md`) || existsSync(join(target, 'labs', id, 'README.md')),
  );
  const terms = labs.flatMap(({ id }) => {
    const text = files.get(`labs/${id}/${COURSE_TERMS}`);
    return text === undefined ? [] : [[id, JSON.parse(text) as CourseTerms] as const];
  });
  return {
    tarballs,
    labs,
    references: all.filter((lab) => files.has(referencePath(lab))),
    terms: new Map(terms),
    texts: originals.size > 0 ? originals : releasedTexts(target, files, labs),
    files,
  };
}

/** Earlier releases kept no originals, but their editions have the handouts that the course's were made from. */
function releasedTexts(target: string, files: Texts, labs: readonly LabInfo[]): Texts {
  const texts = projectTexts(labs);
  for (const [path, text] of files) {
    const [, id, name = ''] = /^labs\/([^/]+)\/([^/]+)$/.exec(path) ?? [];
    const lab = labs.find((one) => one.id === id);
    if (isLimitsPage(name)) texts.set(path, text);
    else if (lab !== undefined && isOfHandout(name))
      texts.set(path, name.endsWith('.md') ? handoutText(text, lab, labs) : text);
  }
  return new Map([...texts].filter(([path]) => existsSync(join(target, path))));
}

async function unpack(file: string): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  try {
    await list({
      file,
      strict: true,
      onReadEntry(entry) {
        const chunks: Buffer[] = [];
        entry.on('data', (chunk) => chunks.push(chunk));
        entry.on('end', () =>
          files.set(entry.path.replace(/^package\//, ''), Buffer.concat(chunks).toString()),
        );
      },
    });
  } catch (error) {
    throw new UsageError(
      `Can't read ${shortPath(file)}: ${(error as Error).message}. Restore it from Git, because the update needs ` +
        'it to find your edits.',
    );
  }
  return files;
}
