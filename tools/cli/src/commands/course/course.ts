import { msg, type Text } from '@lockstep/sentences';
import { checkOutputFolder, isTemporaryName } from '@lockstep/files';
import { readGradingConfig, type ReadConfig } from '@lockstep/grader';
import type { Catalogue } from '@lockstep/grader/terms';
import { engine, ownLayersOf, toJson } from '@lockstep/runs';
import {
  COURSE_TERMS,
  IS_CHECKOUT,
  REPO_ROOT,
  type CourseTerms,
  type LabInfo,
} from '@lockstep/test-harness/runner';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import ownManifest from '../../../../../package.json' with { type: 'json' };
import { checkAssignments } from '../../grading/assignments.ts';
import { STOCK_CATALOGUE, type Publication, type RecordedCourseTerms } from '../../grading/course-terms.ts';
import { readLock } from '../../grading/lock-file.ts';
import { withStandIns } from '../../grading/own-layers.ts';
import { withUsageErrors } from '../../grading/usage-errors.ts';
import { findLab } from '../../labs/choose.ts';
import { isLabInGo } from '../../labs/go-course.ts';
import { importedLabs } from '../../labs/imported-labs.ts';
import { COURSE_MISTAKES, readMistakes } from '../../labs/mistakes.ts';
import { chooseParts, releasedDiffs, releasedIn, type ReleasedParts } from '../../labs/solutions.ts';
import { isOutdatedSettings } from '../../labs/migrations/work-folder.ts';
import { starterFiles } from '../../labs/starter.ts';
import { vitestFiles } from '../../labs/vitest-files.ts';
import { refreshTypes, withSettings } from '../../labs/work-settings.ts';
import { languageNamed } from '../../language/language.ts';
import { translate } from '../../language/translate.ts';
import { LACKING_COMMANDS } from '../../system/edition.ts';
import { makePrograms } from '../../system/package-files.ts';
import { readText } from '../../system/read-files.ts';
import { ORIGINALS } from '../../system/installation.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { wordsOf } from '../../terminal/options.ts';
import { shortPath } from '../../terminal/shell.ts';
import { commandsLackingIn, packEdition, type Edition } from './edition.ts';
import {
  courseHandout,
  handoutText,
  isLimitsPage,
  isOfHandout,
  STUDENT_PAGES,
  studentPage,
} from './handouts.ts';
import { finishWrites, writeTogether } from './journal.ts';
import { planUpdate, type Texts } from './merge.ts';
import { publishedIn, readPrevious, type PreviousCourse } from './previous.ts';
import { recordCourse } from './record.ts';
import {
  reportCatalogues,
  reportCourse,
  reportTerms,
  reportUpdate,
  sharesCode,
  warnOfReferences,
} from './report.ts';
import { startersOf } from './starters.ts';
import {
  courseFileOf,
  refuseMissingTests,
  refuseNewCatalogues,
  refusePrivateFiles,
  stockCatalogues,
  termsOf,
} from './terms.ts';
import { courseTexts, manifestText } from './texts.ts';
import { withUngradedTests } from './whole-lab.ts';

/** The options of `lockstep course`. */
export interface CourseOptions {
  readonly config?: string;
  /** Ids, separated by commas. */
  readonly labs?: string;
  readonly reference?: string;
  readonly solutions?: string;
  readonly withSharedCode?: true;
  readonly update?: true;
  readonly confirmChanges?: true;
}

/** Creates a course repository, or updates an existing one. */
export function makeCourse(io: Io, folder: string, options: CourseOptions): Promise<number> {
  return withUsageErrors(() => writeCourse(io, resolve(folder), options));
}

async function writeCourse(io: Io, target: string, options: CourseOptions): Promise<number> {
  checkOutputFolder(shortPath(target), { isOurs: () => true });
  const read = readConfig(target, options);
  const all = withStandIns(await engine.discoverLabs(), read);
  const finished = finishWrites(target);
  if (finished !== undefined && finished.length > 0)
    io.out(
      localize(io, msg`Finished an interrupted command, which had yet to write ${finished.join(', ')}.`),
    );
  if (finished === undefined || options.update === true) checkFolder(target, options.update === true);
  const previous = await readPrevious(target, all);
  const { config } = options;
  const isNew = previous.labs.length === 0;
  const published = config !== undefined && isNew ? readLock(config)?.published : publishedIn(previous);
  if (read !== undefined) await checkAssignments(read, all, published);
  const labs = chooseLabs(all, previous, options, read);
  const given = givenReferences(target, options, labs, previous).map((id) => findLab(all, id));
  const own = labs.filter((lab) => !given.includes(lab));
  const released = Object.entries(releasedIn(target)).filter(([id]) => labs.some((lab) => lab.id === id));
  const solutions = { ...Object.fromEntries(released), ...chooseParts(all, labs, options.solutions ?? '') };
  const today = await stockCatalogues(labs);
  const terms = await nextTerms(read, labs, previous, published, today);
  if (options.confirmChanges !== true) refuseNewCatalogues(previous, terms, today);
  const layers = labs.flatMap((lab) => ownLayersOf(lab, terms.get(lab.id)?.standIns));
  const needed = new Set([...given, ...layers.map((id) => findLab(all, id))]);
  const below = [...needed].filter((lab) => !own.includes(lab));
  const edition = { own, below, released: releasedDiffs(labs, solutions) };
  refuseUnaskedReferences(edition, given, previous);
  if (options.withSharedCode !== true) refuseSharedCode(edition, previous);
  warnOfReferences(io, edition, previous);
  const handouts = handoutsOf(labs, edition, terms);
  const update = planUpdate(target, previous.texts, courseTexts(labs, terms, handouts, previous.texts));
  const texts = new Map([
    ...handouts,
    ...startersOf(io, target, labs, previous),
    ...[...update.bases].map(([path, text]) => [ORIGINALS + path, text] as const),
    ...[...terms].map(([id, one]) => [`labs/${id}/${COURSE_TERMS}`, courseFileOf(one)] as const),
    ...[...today]
      .filter(([id]) => !terms.has(id))
      .map(([id, catalogue]) => [`labs/${id}/${STOCK_CATALOGUE}`, toJson(catalogue)] as const),
    ...labs.map(({ id, folder }) => {
      const titles = readMistakes(folder).map((mistake) => ({ ...mistake, why: '' }));
      return [`labs/${id}/${COURSE_MISTAKES}`, toJson(titles)] as const;
    }),
    [LACKING_COMMANDS, toJson(commandsLackingIn(edition))],
  ]);
  if (IS_CHECKOUT) makePrograms(io);
  const tarball = await packEdition(REPO_ROOT, { ...edition, texts }, join(target, 'lockstep'));
  const writes = new Map(update.writes);
  for (const lab of labs.filter(({ id }) => !isLabInGo(id, terms.values())))
    for (const [name, text] of workFilesToWrite(io, target, lab, !previous.labs.includes(lab)))
      writes.set(`work/${lab.id}/${name}`, Buffer.from(text));
  writeTogether(
    target,
    writes.set('package.json', Buffer.from(newManifest(target, tarball, given, solutions))),
  );
  if (config !== undefined) recordCourse(io, config, target, previous.terms, terms);
  for (const work of labs.map(({ id }) => join(target, 'work', id)))
    if (existsSync(work)) refreshTypes(io, work);
  for (const name of previous.tarballs) if (name !== tarball) rmSync(join(target, 'lockstep', name));
  for (const [id, part] of Object.entries(solutions))
    io.out(localize(io, msg`Students can read the worked solution of ${id} up to the end of part ${part}.`));
  reportTerms(io, labs, terms, read, options.update === true);
  reportCatalogues(io, terms, today, config !== undefined);
  if (options.update === true) reportUpdate(io, target, labs, previous, update);
  else reportCourse(io, target, edition, labs, options.config, read?.assignments?.[0]?.name);
  return EXIT.ok;
}

/** Returns the files that a new lab's work folder lacks, and the settings that are outdated and unedited. */
function workFilesToWrite(io: Io, course: string, lab: LabInfo, isNew: boolean): [string, string][] {
  const work = join(course, 'work', lab.id);
  const files = { ...withSettings(isNew ? starterFiles(io, lab) : {}), ...vitestFiles(lab) };
  return Object.entries(files).filter(([name]) =>
    existsSync(join(work, name)) ? isOutdatedSettings(work, name) : isNew,
  );
}

/** Applies the settings, if there are any. A lab that they don't list keeps its terms. */
async function nextTerms(
  read: ReadConfig | undefined,
  labs: readonly LabInfo[],
  previous: PreviousCourse,
  published: readonly Publication[] | undefined,
  today: ReadonlyMap<string, Catalogue>,
): Promise<Map<string, RecordedCourseTerms>> {
  const planned = read && (await termsOf(read, labs, published, previous.labs.length === 0));
  const terms = new Map([...previous.terms, ...(planned ?? [])]);
  for (const [id, one] of terms) {
    if (planned?.has(id) !== true) refuseMissingTests(one, id, today.get(id));
    terms.set(id, withUngradedTests(one, findLab(labs, id), previous));
  }
  return terms;
}

function readConfig(target: string, { config }: CourseOptions): ReadConfig | undefined {
  if (config === undefined) return undefined;
  const read = readGradingConfig(config);
  refusePrivateFiles(config, read, target);
  return read;
}

/** The fields of the course's package.json that an update reads. */
interface CourseManifest {
  readonly engines?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly lockstep?: { readonly references?: readonly string[]; readonly solutions?: ReleasedParts };
}

function readManifest(target: string, otherwise = '{}'): CourseManifest {
  const path = join(target, 'package.json');
  return JSON.parse(existsSync(path) ? readText(path) : otherwise) as CourseManifest;
}

/**
 * Lists the labs whose references are given to students, including those added by earlier commands. A lab that joins
 * the course now is for students to write, so its reference goes.
 */
function givenReferences(
  target: string,
  { reference }: CourseOptions,
  labs: readonly LabInfo[],
  previous: PreviousCourse,
): string[] {
  const added = labs.filter((lab) => !previous.labs.includes(lab)).map(({ id }) => id);
  const earlier = (readManifest(target).lockstep?.references ?? []).filter((id) => !added.includes(id));
  return [...new Set([...earlier, ...wordsOf(reference ?? '')])];
}

/** A reference stays in the course's Git history, so the teacher must ask for it. Students may have it already. */
function refuseUnaskedReferences(
  { own, below }: Edition,
  given: readonly LabInfo[],
  previous: PreviousCourse,
): void {
  const unasked = below.filter((lab) => !given.includes(lab) && !previous.references.includes(lab));
  if (unasked.length === 0) return;
  const ids = unasked.map(({ id }) => id).join(',');
  const advice = msg`This course's labs build on ${ids}. If students will ever write such a lab, add it to the course
      with --labs, or as an assignment, which may have "released: false". To give them our solution as readable
      JavaScript instead, add --reference ${ids}.`;
  const revealed = own.filter((lab) => unasked.some((other) => sharesCode(other, lab))).map(({ id }) => id);
  if (revealed.length === 0) throw new UsageError(advice);
  throw new UsageError(
    msg`${advice} That code contains part of our solution to ${revealed.join(', ')}, so it also needs
        --with-shared-code.`,
  );
}

/** A reference may contain part of the solution to another lab, which the teacher hasn't asked to give away. */
function refuseSharedCode({ own, below }: Edition, previous: PreviousCourse): void {
  const added = below.filter((lab) => !previous.references.includes(lab));
  for (const lab of added) {
    const ids = own.flatMap((other) => (sharesCode(lab, other) ? other.id : [])).join(', ');
    if (ids !== '')
      throw new UsageError(
        msg`The reference of ${lab.id} contains part of our solution to ${ids}, which students also write. To
            give it to them anyway, add --with-shared-code.`,
      );
  }
}

function newManifest(
  target: string,
  tarball: string,
  given: readonly LabInfo[],
  solutions: ReleasedParts,
): string {
  const manifest = readManifest(target, manifestText());
  const dependencies = { ...manifest.dependencies, lockstep: `file:lockstep/${tarball}` };
  const references = given.map(({ id }) => id);
  const { references: _, solutions: __, ...others } = manifest.lockstep ?? {};
  const lockstep = {
    ...others,
    ...(references.length > 0 && { references }),
    ...(Object.keys(solutions).length > 0 && { solutions }),
  };
  return toJson({
    ...manifest,
    engines: { ...manifest.engines, ...ownManifest.engines },
    dependencies,
    lockstep: Object.keys(lockstep).length > 0 ? lockstep : undefined,
  });
}

/** Returns the handouts with their pictures and the pages that they link to, by path. */
export function handoutsOf(
  labs: readonly LabInfo[],
  edition: Edition,
  terms: ReadonlyMap<string, CourseTerms>,
): Texts {
  const texts = new Map<string, string>();
  const setting = { labs, references: edition.below.map(({ id }) => id), lacks: commandsLackingIn(edition) };
  for (const lab of labs) {
    for (const name of readdirSync(lab.folder).filter(isOfHandout)) {
      const text = readText(join(lab.folder, name));
      const language = languageNamed(name.split('.')[1] ?? '') ?? 'en';
      const own = {
        ...setting,
        terms: terms.get(lab.id),
        translate: (one: Text) => translate(one, language),
      };
      texts.set(`labs/${lab.id}/${name}`, name.endsWith('.md') ? courseHandout(text, lab, own) : text);
    }
  }
  for (const page of STUDENT_PAGES.filter((one) => existsSync(join(REPO_ROOT, one))))
    texts.set(page, studentPage(readText(join(REPO_ROOT, page))));
  // Paxos and Zab have Raft's limits, even in a course without Raft.
  const isNeeded = (id: string): boolean =>
    labs.some((lab) => lab.id === id) || texts.values().some((text) => text.includes(`../${id}/limits`));
  for (const id of importedLabs(REPO_ROOT, labs).filter(isNeeded)) {
    const folder = join(REPO_ROOT, 'labs', id);
    for (const name of readdirSync(folder).filter(isLimitsPage))
      texts.set(`labs/${id}/${name}`, handoutText(readText(join(folder, name)), { id }, labs));
  }
  return texts;
}

/**
 * Returns the named labs, or all that reveal no other's solution.
 * An update keeps the course's existing labs, because dropping one could publish its reference.
 * It adds only those of `--labs`, because the settings may have labs for later in the term.
 * Settings with assignments say which labs are released.
 */
function chooseLabs(
  all: readonly LabInfo[],
  previous: PreviousCourse,
  { labs, update }: CourseOptions,
  read: ReadConfig | undefined,
): LabInfo[] {
  const configured = Object.keys(read?.config.labs ?? {}).map((id) => findLab(all, id));
  const isNew = update !== true && previous.labs.length === 0;
  const named = labs === undefined && isNew ? configured : wordsOf(labs ?? '').map((id) => findLab(all, id));
  if (read?.assignments !== undefined) named.push(...releasedLabs(all, read.assignments));
  if (isNew && named.length === 0) return all.filter(({ reveals }) => reveals === undefined);
  // The order stays the same, so that an update only appends to the README's table.
  const order = [...(previous.texts.get('README.md') ?? '').matchAll(/\(labs\/([\w-]+)\/(?:README|go)/g)];
  const listed = order.flatMap(([, id]) => previous.labs.filter((lab) => lab.id === id));
  return [...new Set([...listed, ...previous.labs, ...named])];
}

/** A lower layer that students write later comes along, because they would otherwise get our solution to it. */
function releasedLabs(
  all: readonly LabInfo[],
  assignments: NonNullable<ReadConfig['assignments']>,
): LabInfo[] {
  const released = assignments.flatMap(({ lab, isReleased }) => (isReleased ? findLab(all, lab) : []));
  if (released.length === 0) throw new UsageError('Every assignment has "released: false". Release one.');
  const below = assignments.filter(({ lab }) => released.some((one) => ownLayersOf(one).includes(lab)));
  return [...released, ...below.map(({ lab }) => findLab(all, lab))];
}

function checkFolder(target: string, isUpdate: boolean): void {
  const names = existsSync(target) ? readdirSync(target).filter((name) => name !== '.git') : [];
  const isCourse = names.includes('lockstep') && names.includes('labs');
  if (isUpdate && !isCourse) {
    throw new UsageError(msg`${shortPath(target)} isn't a course created by "lockstep course".`);
  }
  if (!isUpdate && isCourse) {
    throw new UsageError(msg`${shortPath(target)} already contains a course. Use --update to update it.`);
  }
  // An interrupted command may have left only its tarball.
  const isStarted =
    names.join() === 'lockstep' &&
    readdirSync(join(target, 'lockstep')).every(
      (name) => /^(lockstep-students-|unfinished-)/.test(name) || isTemporaryName(name),
    );
  if (!isUpdate && names.length > 0 && !isStarted) {
    throw new UsageError(
      msg`${shortPath(target)} is not empty. Choose a new or empty folder for the course.`,
    );
  }
}
