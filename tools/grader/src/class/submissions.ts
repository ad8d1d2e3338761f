import { byName } from '../files.ts';
import { existsSync, lstatSync, readdirSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { ARCHIVE_NAME } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import type { Engine } from '../runs/engine.ts';
import { platformOfArchive } from './class-archive.ts';
import { classItems, archiveWithin, ClassFolder, type ClassItem } from './class-folder.ts';
import { locateEntry, workFolder } from './entry.ts';
import { exportNameOf, readExportNames, type ExportName } from './export-names.ts';
import { METADATA, readGradescope, readAutograder } from './gradescope.ts';
import { importsOf } from './renamed-files.ts';
import type { Person, Submission } from './submission.ts';

export type { Person, Submission };

/** The submissions to grade, and the labs. */
export interface ClassList {
  readonly submissions: readonly Submission[];
  readonly labs: readonly LabInfo[];
}

/** Thrown when there is nothing to grade; the message is one sentence for the user. */
export class NothingToGrade extends Error {
  override readonly name = 'NothingToGrade';
}

/**
 * Finds the submissions that these paths name. An archive is one. A folder that holds an entry file of a lab is one;
 * otherwise each folder and each archive in it is, and the names that learning platforms give them are read.
 *
 * @param chosen the labs to grade; `undefined`: those of which any submission has an entry file.
 * @throws {@link NothingToGrade}
 */
export async function findSubmissions(
  engine: Pick<Engine, 'readSubmission'>,
  paths: readonly string[],
  labs: readonly LabInfo[],
  chosen: readonly LabInfo[] | undefined,
): Promise<ClassList> {
  const wanted = chosen ?? labs;
  const submissions = named(paths.flatMap((path) => submissionsIn(path, wanted)));
  const graded = chosen ?? (await labsHandedIn(engine, submissions, labs));
  if (graded.length === 0 || submissions.length === 0) {
    const entries = wanted.map(({ entry }) => entry).join(' or ');
    throw new NothingToGrade(
      `There is no submission in ${paths.join(', ')}: no folder or archive there holds ${entries}.`,
    );
  }
  return { submissions, labs: graded };
}

async function labsHandedIn(
  engine: Pick<Engine, 'readSubmission'>,
  submissions: readonly Submission[],
  labs: readonly LabInfo[],
): Promise<LabInfo[]> {
  const found = new Set<LabInfo>();
  for (const { handin } of submissions) {
    const read = await engine.readSubmission(handin);
    if (!read.ok) continue;
    for (const lab of labs) if (locateEntry(lab, read.sources).sources !== undefined) found.add(lab);
  }
  return labs.filter((lab) => found.has(lab));
}

function submissionsIn(path: string, labs: readonly LabInfo[]): Submission[] {
  const absolute = resolve(path);
  const stats = lstatSync(absolute, { throwIfNoEntry: false });
  if (stats === undefined) throw new NothingToGrade(`There is no folder or archive ${path}.`);
  if (stats.isFile() && ARCHIVE_NAME.test(path)) {
    const platform = platformOfArchive(absolute);
    if (platform === undefined) return [alone(absolute)];
    throw new NothingToGrade(
      `${path} holds a whole class, as ${platform} exports it: unpack it, and name the folder.`,
    );
  }
  if (stats.isFile() && /\.m?ts$/i.test(path)) return [singleFile(absolute, labs)];
  if (!stats.isDirectory()) {
    throw new NothingToGrade(`${path} is neither a folder nor an archive: name what the submission is in.`);
  }
  if (labs.some((lab) => holdsWork(absolute, lab)) || readAutograder(absolute) !== undefined)
    return [alone(absolute)];
  if (isOfOneStudent(absolute)) return [alone(absolute, archiveWithin(absolute))];
  return new ClassFolder(classWithin(absolute, labs), labs).submissions();
}

/** The work that a single file belongs to: what its student has in the class's folder, or what the file imports. */
function singleFile(path: string, labs: readonly LabInfo[]): Submission {
  const folder = dirname(path);
  const isEntry = labs.some(({ entry }) => entry.toLowerCase() === basename(path).toLowerCase());
  const all = isEntry ? [] : new ClassFolder(folder, labs).submissions();
  const own = all.find(({ handin }) => [...(handin.files?.values() ?? [])].includes(path));
  const name = own?.name ?? basename(folder);
  const files = new Map([...importsOf(path), ...(own?.handin.files ?? [[basename(path), path] as const])]);
  return {
    students: [],
    ...own,
    name,
    handin: { name, path: folder, files },
    strays: [],
    isNamedAlone: true,
  };
}

function holdsWork(folder: string, { entry, id }: LabInfo): boolean {
  return [folder, join(folder, workFolder({ id }))].some(
    (place) =>
      existsSync(join(place, entry)) ||
      (existsSync(place) && readdirSync(place).some((name) => name.toLowerCase() === entry.toLowerCase())),
  );
}

/** True if a platform has made this folder for one student, wherever in it the work may lie. */
function isOfOneStudent(folder: string): boolean {
  const own = basename(folder);
  const platform = readExportNames([own]).get(own)?.platform;
  if (platform !== 'Canvas') return platform === 'Moodle' || readGradescope(dirname(folder)).has(own);
  // Canvas makes archives, which were unpacked by hand. A class's folder may have numbers in its name, too.
  const [only, ...others] = classItems(folder);
  return only !== undefined && others.length === 0 && only.known === undefined;
}

/**
 * The class's own folder: teachers keep it in another one, beside its lists, and Gradescope packs its export in one.
 * A folder that might as well be the work of one student has to be named.
 */
function classWithin(folder: string, labs: readonly LabInfo[]): string {
  const items = classItems(folder);
  const [only, ...others] = items.filter(({ item }) => item.isDirectory() || ARCHIVE_NAME.test(item.name));
  if (items.some(({ known }) => known !== undefined)) return folder;
  if (only?.item.isDirectory() !== true || others.length > 0) return folder;
  const inner = join(folder, only.item.name);
  const within = classItems(inner);
  const ids = new Set(within.flatMap(({ known }) => known?.id ?? []));
  if (existsSync(join(inner, METADATA)) || ids.size > 1) return inner;
  const isWork = ({ item }: ClassItem, lab: LabInfo): boolean =>
    item.isDirectory() ? holdsWork(join(inner, item.name), lab) : ARCHIVE_NAME.test(item.name);
  if (labs.every((lab) => within.filter((item) => isWork(item, lab)).length < 2)) return folder;
  throw new NothingToGrade(
    `${relative(process.cwd(), folder) || '.'} holds but one folder, with several submissions in it: ` +
      `name ${relative(process.cwd(), inner)} if that is the class, or leave the one that counts.`,
  );
}

/** A submission that was named itself; what a platform says of it holds all the same. */
function alone(path: string, work = path): Submission {
  const own = basename(path);
  const exported = readExportNames([own]).get(own);
  const gradescope = readGradescope(dirname(path)).get(own) ?? readAutograder(path);
  const isKnown = exported !== undefined && exported.platform !== 'Gradescope';
  const person = isKnown ? [{ id: exported.id, ...nameOf(exported) }] : [];
  const students = gradescope?.students ?? person;
  const name = students.map(({ id }) => id).join('+') || own.replace(ARCHIVE_NAME, '');
  return {
    name,
    handin: { name, path: work },
    students,
    isNamedAlone: true,
    ...(isKnown ? { platform: exported.platform, exportName: exportNameOf(path) } : {}),
    ...(exported?.isLate === true ? { isMarkedLate: true as const } : {}),
    ...(gradescope?.extendedTo === undefined ? {} : { extendedTo: gradescope.extendedTo }),
    ...(gradescope?.handedInAt === undefined ? {} : { handedInAt: gradescope.handedInAt }),
  };
}

function nameOf({ person }: ExportName): Pick<Person, 'name'> {
  return person === undefined ? {} : { name: person };
}

/** Makes names unique, and puts the class in their order. */
function named(submissions: readonly Submission[]): Submission[] {
  const distinct = [...new Map(submissions.map((one) => [keyOf(one), one])).values()];
  const counts = new Map<string, number>();
  for (const { name } of distinct) counts.set(name, (counts.get(name) ?? 0) + 1);
  return distinct
    .map((submission) => {
      if (counts.get(submission.name) === 1) return submission;
      const { path: whole, files } = submission.handin;
      const [path = whole] = files?.values() ?? [];
      const name = relative(process.cwd(), path) || path;
      return { ...submission, name };
    })
    .sort(byName);
}

/** The identity of a submission: a folder that is named twice is one. */
function keyOf({ handin: { path, files } }: Submission): string {
  return [path, ...(files?.values() ?? [])].join('\n');
}
