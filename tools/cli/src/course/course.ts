import { toJson } from '@lockstep/grader';
import { IS_CHECKOUT, REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { importedLabs } from '../shared/imported-labs.ts';
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { findLab } from '../shared/choose.ts';
import { EXIT, UsageError } from '../shared/exit.ts';
import { engine, ownCommand, shortPath } from '../shared/harness.ts';
import { said, type Io } from '../shared/io.ts';
import { wordsOf } from '../shared/options.ts';
import { refreshTypes, writeWork } from '../new/new.ts';
import { isEditionFile, packEdition, place } from './edition.ts';
import { chooseParts, releasedDiffs, type ReleasedParts } from './solutions.ts';
import {
  GIT_IGNORE,
  handoutText,
  isLimitsPage,
  isOfHandout,
  manifestText,
  readmeText,
  SITE_WORKFLOW,
  workflowText,
} from './texts.ts';

/** The options of `lockstep course`. */
export interface CourseOptions {
  /** Ids, separated by commas. */
  readonly labs?: string;
  readonly reference?: string;
  readonly solutions?: string;
  readonly update?: true;
}

/** Creates a course repository, or updates an existing one. */
export async function makeCourse(io: Io, folder: string, options: CourseOptions): Promise<number> {
  const target = resolve(folder);
  const all = await engine.discoverLabs();
  const labs = chooseLabs(all, target, options);
  checkFolder(target, options.update === true);
  const given = givenReferences(target, options).map((id) => findLab(all, id));
  const own = labs.filter((lab) => !given.includes(lab));
  const below = [...new Set([...given, ...labs.flatMap((lab) => lab.layers.map((id) => findLab(all, id)))])];
  const solutions = {
    ...readManifest(target).lockstep?.solutions,
    ...chooseParts(all, labs, options.solutions ?? ''),
  };
  if (IS_CHECKOUT) makePrograms(io);
  const packages = join(target, 'lockstep');
  const before = existsSync(packages) ? readdirSync(packages).filter(isEditionFile) : [];
  const edition = {
    own,
    below: below.filter((lab) => !own.includes(lab)),
    released: releasedDiffs(labs, solutions),
  };
  const tarball = await packEdition(REPO_ROOT, edition, packages);
  for (const name of before) if (name !== tarball) rmSync(join(packages, name));
  const added = labs.filter(({ id }) => !hasLab(target, id));
  writeOurs(target, labs, tarball, given, solutions);
  if (options.update !== true) writeTheirs(target, labs);
  // A course from an earlier release doesn't have this workflow yet.
  const site = join(target, '.github/workflows/site.yml');
  if (!existsSync(site)) place(site, SITE_WORKFLOW);
  for (const lab of labs) {
    const work = join(target, 'work', lab.id);
    if (added.includes(lab)) writeWork(io, work, lab);
    else if (existsSync(work)) refreshTypes(io, work);
  }
  for (const [id, part] of Object.entries(solutions))
    io.out(said(io, `Students can read the worked solution of ${id} up to the end of part ${part}.`));
  if (options.update === true) reportUpdate(io, target, added);
  else report(io, target, labs);
  return EXIT.ok;
}

/** The fields of the course's package.json that an update reads. */
interface CourseManifest {
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly lockstep?: { readonly references?: readonly string[]; readonly solutions?: ReleasedParts };
}

function readManifest(target: string): CourseManifest {
  const path = join(target, 'package.json');
  return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as CourseManifest) : {};
}

/** Lists the labs whose references are given to students, including those added by earlier commands. */
function givenReferences(target: string, { reference }: CourseOptions): string[] {
  return [...new Set([...(readManifest(target).lockstep?.references ?? []), ...wordsOf(reference ?? '')])];
}

/** Writes the files that every update replaces: package.json and the handouts. */
function writeOurs(
  target: string,
  labs: readonly LabInfo[],
  tarball: string,
  given: readonly LabInfo[],
  solutions: ReleasedParts,
): void {
  const path = join(target, 'package.json');
  if (!existsSync(path)) place(path, manifestText(tarball, '>=20.20'));
  const manifest = readManifest(target);
  const dependencies = { ...manifest.dependencies, lockstep: `file:lockstep/${tarball}` };
  const references = given.map(({ id }) => id);
  const released = {
    ...(references.length > 0 && { references }),
    ...(Object.keys(solutions).length > 0 && { solutions }),
  };
  const lockstep =
    Object.keys(released).length === 0 ? {} : { lockstep: { ...manifest.lockstep, ...released } };
  place(path, toJson({ ...manifest, dependencies, ...lockstep }));
  for (const lab of labs) {
    for (const name of readdirSync(lab.folder).filter(isOfHandout)) {
      const text = readFileSync(join(lab.folder, name), 'utf8');
      place(join(target, 'labs', lab.id, name), name.endsWith('.md') ? handoutText(text, lab, labs) : text);
    }
  }
  // Paxos and Zab have Raft's limits, even in a course without Raft.
  for (const id of importedLabs(REPO_ROOT, labs)) {
    const folder = join(REPO_ROOT, 'labs', id);
    for (const name of readdirSync(folder).filter(isLimitsPage))
      place(join(target, 'labs', id, name), readFileSync(join(folder, name)));
  }
}

/** Writes the files that belong to the teacher. Updates leave them alone. */
function writeTheirs(target: string, labs: readonly LabInfo[]): void {
  place(join(target, 'README.md'), readmeText(labs));
  place(join(target, '.gitignore'), GIT_IGNORE);
  place(join(target, '.github/workflows/labs.yml'), workflowText(labs));
}

/**
 * Returns the named labs, or all labs. An update keeps the course's existing labs, because dropping one could publish
 * its reference.
 */
function chooseLabs(all: readonly LabInfo[], target: string, { labs, update }: CourseOptions): LabInfo[] {
  const named = wordsOf(labs ?? '').map((id) => findLab(all, id));
  if (update !== true) return named.length > 0 ? named : [...all];
  return all.filter((lab) => named.includes(lab) || hasLab(target, lab.id));
}

function hasLab(target: string, id: string): boolean {
  return existsSync(join(target, 'labs', id, 'README.md'));
}

function checkFolder(target: string, isUpdate: boolean): void {
  const names = existsSync(target) ? readdirSync(target).filter((name) => name !== '.git') : [];
  const isCourse = names.includes('lockstep') && names.includes('labs');
  if (isUpdate && !isCourse) {
    throw new UsageError(`${shortPath(target)} isn't a course created by "lockstep course".`);
  }
  if (!isUpdate && isCourse) {
    throw new UsageError(`${shortPath(target)} already contains a course. Use --update to update it.`);
  }
  if (!isUpdate && names.length > 0) {
    throw new UsageError(`${shortPath(target)} is not empty. Choose a new or empty folder for the course.`);
  }
}

/** A checkout has no prebuilt programs, so build them now. */
function makePrograms(io: Io): void {
  io.err(`lockstep: ${said(io, "building the programs for the students' edition")}`);
  const script = join(REPO_ROOT, 'tools/editions/src/prepare.ts');
  const { status, stderr } = spawnSync(process.execPath, ['--import', 'tsx', script], {
    cwd: REPO_ROOT,
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  if (status !== 0) throw new Error(`can't build the programs: ${stderr}`);
}

function reportUpdate(io: Io, target: string, added: readonly LabInfo[]): void {
  io.out(
    said(
      io,
      `Updated Lockstep, the suites and the handouts in ${shortPath(target)}. Existing work is unchanged.`,
    ),
  );
  for (const { id, title } of added) {
    io.out(
      said(
        io,
        `Added ${title}, with its starter in work/${id}. List it in README.md and .github/workflows/labs.yml.`,
      ),
    );
  }
  io.out(said(io, 'Commit and push the changes. Students then pull and run "npm install".'));
}

function report(io: Io, target: string, labs: readonly LabInfo[]): void {
  const path = shortPath(target);
  const layered = labs.filter(({ layers }) => layers.some((id) => labs.some((lab) => lab.id === id)));
  io.out(said(io, `Wrote the course to ${path}: ${labs.map(({ title }) => said(io, title)).join(', ')}.`));
  for (const { title, layers } of layered) {
    io.out(said(io, `${title} runs on the student's own ${layers.join(', ')}.`));
  }
  io.out('');
  io.out(said(io, 'Next: publish the folder as your own repository. To grade the submissions, run'));
  io.out(`  ${ownCommand()} grade CLASS --lab ${labs[0]?.id ?? 'raft'}`);
  if (layered.length > 0) {
    const [id = 'raft'] = layered[0]?.layers ?? [];
    const command = `${ownCommand()} course ${path} --update --reference ${id}`;
    io.out(said(io, `After the deadline for ${id}, run "${command}" to add our compiled reference.`));
  }
}
