/* Adds the files that an update needs, and that the editions of earlier releases lack. */
import { toJson } from '@lockstep/runs';
import { COURSE_TERMS, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { STOCK_CATALOGUE } from '../../../grading/course-terms.ts';
import { catalogueOfEdition } from '../../../grading/migrations/numbered-terms.ts';
import { COURSE_STARTER, FIRST_STARTER } from '../../../labs/starter.ts';
import { ORIGINALS } from '../../../system/installation.ts';
import { handoutText, isLimitsPage, isOfHandout } from '../handouts.ts';
import type { Texts } from '../merge.ts';
import { projectTexts, SITE_WORKFLOW_PATH } from '../texts.ts';

/** Returns the files of a course's edition in today's format. */
export function upgradeEdition(course: string, stored: Texts, all: readonly LabInfo[]): Texts {
  if (stored.size === 0) return stored;
  const files = new Map(stored);
  if (!stored.keys().some((path) => path.startsWith(ORIGINALS)))
    for (const [path, text] of originalsOf(course, stored, all)) files.set(ORIGINALS + path, text);
  for (const { id } of all.filter((lab) => files.has(`${ORIGINALS}labs/${lab.id}/README.md`))) {
    const has = (name: string): boolean => stored.has(`labs/${id}/${name}`);
    const first = has(FIRST_STARTER) ? [] : firstStarterOf(id, stored);
    if (first.length > 0) files.set(`labs/${id}/${FIRST_STARTER}`, toJson(Object.fromEntries(first)));
    if (!has(COURSE_TERMS) && !has(STOCK_CATALOGUE))
      files.set(`labs/${id}/${STOCK_CATALOGUE}`, toJson(catalogueOfEdition(id, stored)));
  }
  return files;
}

/** The first releases left out the end of a handout from this heading on. */
const QUESTIONS = /^## (Questions|问题)\n[^]*/m;

/** They kept no originals, but their editions have the handouts that the course's were made from. */
function originalsOf(course: string, files: Texts, all: readonly LabInfo[]): Texts {
  const has = (path: string): boolean => existsSync(join(course, path));
  const labs = all.filter(
    ({ id }) => has(`labs/${id}/README.md`) || (files.has(`labs/${id}/README.md`) && has(`work/${id}`)),
  );
  const texts = projectTexts(labs);
  // Their README was only in English.
  texts.delete('README.zh-CN.md');
  // An edition has the code of the release that wrote the course. The very first wrote no such workflow.
  if (!files.values().some((text) => text.includes(SITE_WORKFLOW_PATH))) texts.delete(SITE_WORKFLOW_PATH);
  // A lab belongs to the course if its handout has an original.
  for (const { id } of labs) texts.set(`labs/${id}/README.md`, '');
  for (const [path, text] of files) {
    const [, id, name = ''] = /^labs\/([^/]+)\/([^/]+)$/.exec(path) ?? [];
    const lab = labs.find((one) => one.id === id);
    if (isLimitsPage(name)) texts.set(path, text);
    else if (lab !== undefined && isOfHandout(name))
      texts.set(path, name.endsWith('.md') ? handoutText(text.replace(QUESTIONS, ''), lab, labs) : text);
  }
  return texts;
}

/** 1.6.0 added these files to its starters, but withheld them from the courses that it updated. */
const WITHHELD: Readonly<Record<string, readonly string[]>> = {
  dynamo: ['hash.ts', 'journal.ts'],
  mapreduce: ['files.ts', 'partition.ts'],
  'primary-backup': ['server.ts', 'signal.ts'],
};

/** Up to 1.6.0, an edition had only its own release's starter. */
function firstStarterOf(lab: string, files: Texts): (readonly [name: string, text: string])[] {
  const folder = `labs/${lab}/starter/`;
  const shipped = [...files].flatMap(([path, text]) =>
    path.startsWith(folder) ? [[path.slice(folder.length), text] as const] : [],
  );
  const [edited, newer = []] = [files.get(`labs/${lab}/${COURSE_STARTER}`), WITHHELD[lab]];
  const lacksNewer = edited !== undefined && newer.every((name) => !(name in (JSON.parse(edited) as object)));
  return lacksNewer ? shipped.filter(([name]) => !newer.includes(name)) : shipped;
}
