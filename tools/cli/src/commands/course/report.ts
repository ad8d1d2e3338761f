import { mapText, msg, type Text } from '@lockstep/sentences';
import { ownLayersOf } from '@lockstep/runs';
import type { ReadConfig } from '@lockstep/grader';
import { lockstepVersion, type Catalogue } from '@lockstep/grader/terms';
import type { CourseTerms, LabInfo } from '@lockstep/test-harness/runner';
import { visibleLines } from '@lockstep/test-harness/text';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { publicationsIn, type RecordedCourseTerms } from '../../grading/course-terms.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { ownCommand, shellWord, shortPath } from '../../terminal/shell.ts';
import type { Edition } from './edition.ts';
import { CONFLICT, type Update } from './merge.ts';
import type { PreviousCourse } from './previous.ts';
import { isCurrent } from './terms.ts';

/** Warns if students already have code of ours that gives away a new lab. */
export function warnOfReferences(io: Io, { own }: Edition, previous: PreviousCourse): void {
  const warn = (text: Text): void => io.err(io.errColors.yellow(localize(io, text)));
  const added = own.filter((one) => !previous.labs.includes(one));
  for (const lab of added.filter((one) => previous.references.some((shipped) => sharesCode(shipped, one))))
    warn(
      msg`Warning: an earlier version of this course contained reference code that solves some or all of
          ${lab.id}. If you have committed that version, students can find the code in your Git history.`,
    );
}

/** True if two labs' references are built from a common library. */
export function sharesCode(one: LabInfo, other: LabInfo): boolean {
  const foldersOf = ({ reference, libraries }: LabInfo): string[] =>
    [reference, ...Object.values(libraries)].map((path) => dirname(path));
  return foldersOf(one).some((folder) => foldersOf(other).includes(folder));
}

/** Names the labs that the settings didn't apply to, and those of the settings that students don't get. */
export function reportTerms(
  io: Io,
  labs: readonly LabInfo[],
  terms: ReadonlyMap<string, CourseTerms>,
  read: ReadConfig | undefined,
  isUpdate: boolean,
): void {
  const print = (text: Text): void => io.out(localize(io, text));
  const listed = read?.config.labs;
  if (read === undefined && terms.size > 0)
    print('The graded tests, points and due dates are unchanged. To change them, use --config.');
  for (const { id } of labs) {
    const names = terms.get(id)?.assignments?.map(({ assignment }) => assignment);
    if (names !== undefined) print(msg`Students see these assignments of ${id}: ${names.join(', ')}.`);
    else if (read?.assignments !== undefined)
      print(msg`${id} is in the course with the points that it had, but has no released assignment.`);
    else if (!terms.has(id) && (terms.size > 0 || read !== undefined))
      print(
        msg`${id} has our points and no due date. To set yours, list it in grading.yaml and use --config.`,
      );
    else if (listed !== undefined && !(id in listed))
      print(
        msg`The settings don't list ${id}, so it keeps its points and due date. To remove it, delete
            labs/${id} and work/${id}, and update again.`,
      );
  }
  for (const id of Object.keys(listed ?? {}).filter((one) => isUpdate && !labs.some((lab) => lab.id === one)))
    print(msg`The settings list ${id}, but the course doesn't have it yet. To release it, add --labs ${id}.`);
}

/**
 * Says which assignments keep another version's tests.
 *
 * @param today the stock catalogue of each lab.
 */
export function reportCatalogues(
  io: Io,
  terms: ReadonlyMap<string, RecordedCourseTerms>,
  today: ReadonlyMap<string, Catalogue>,
  hasSettings: boolean,
): void {
  const print = (text: Text): void => io.out(localize(io, text));
  const published = publicationsIn(terms);
  const outdated = published.filter(({ lab, catalogue }) => !isCurrent(catalogue, today.get(lab)));
  const names = outdated.map(({ lab, assignment = lab }) => assignment).join(', ');
  if (outdated.length > 0)
    print(
      msg`These keep the tests that they were published with, and newer tests are ungraded: ${names}. To
          grade one on the newer tests, add "testsFrom: ${lockstepVersion()}" to its settings.`,
    );
  for (const id of terms.keys()) {
    const [first, ...others] = published.flatMap(({ lab, catalogue }) => (lab === id ? catalogue : []));
    if (others.some(({ version }) => version !== first?.version))
      print(
        msg`The assignments of ${id} use different versions. A test that has changed its part may count
            twice, or never.`,
      );
  }
  if (!hasSettings && outdated.length > 0)
    print(
      'If there is no lock file beside your settings yet, update once with --config. The grader needs that file.',
    );
}

/** Says what an update did, and shows its conflicts. */
export function reportUpdate(
  io: Io,
  target: string,
  labs: readonly LabInfo[],
  previous: PreviousCourse,
  { added, deleted, merged, conflicts, misstated }: Update,
): void {
  const print = (text: Text): void => io.out(localize(io, text));
  print(msg`Updated Lockstep, the suites and the handouts in ${shortPath(target)}.`);
  if (merged.length > 0) print(msg`Kept your edits in ${merged.join(', ')}.`);
  if (deleted.length > 0) print(msg`These files have changed, but stay deleted: ${deleted.join(', ')}.`);
  const isOfNewLab = (path: string): boolean =>
    labs.some((lab) => !previous.labs.includes(lab) && path.startsWith(`labs/${lab.id}/`));
  const others = added.filter((path) => !isOfNewLab(path));
  if (others.length > 0) print(msg`Added these files: ${others.join(', ')}.`);
  for (const { id } of previous.removed.filter((lab) => !labs.includes(lab)))
    print(msg`Removed ${id} from the course, because you deleted its folders.`);
  for (const lab of labs) {
    if (!previous.labs.includes(lab)) print(msg`Added ${lab.title}, with its starter in work/${lab.id}.`);
    else if (!existsSync(join(target, 'labs', lab.id, 'README.md')))
      print(
        msg`labs/${lab.id}/README.md is deleted, but the course still has that lab, so its site shows our
            handout.`,
      );
  }
  for (const { path, theirs, ours } of misstated)
    print(mapText(msg`${path} says "${theirs}", but the grader goes by "${ours}".`, visibleLines));
  for (const [path, passages] of conflicts) {
    io.out('');
    if (!existsSync(join(target, path + CONFLICT))) {
      print(msg`${path} still has the markers of a conflict.`);
      continue;
    }
    print(
      msg`Conflict: you and an update changed the same lines of ${path}. It has your version of those lines,
          and all other changes.`,
    );
    if (passages !== '') io.out(visibleLines(passages));
    print(
      msg`${path}${CONFLICT} shows both versions. Correct ${path} if you need to, and then delete
          ${path}${CONFLICT}.`,
    );
  }
  if (conflicts.size > 0) io.out('');
  print(
    conflicts.size > 0
      ? 'Resolve the conflicts before you commit.'
      : 'Commit and push the changes. Students then pull and run "npm install".',
  );
}

/**
 * Says what a new course has, and what to do next.
 *
 * @param config the path of `grading.yaml`, if the teacher gave one.
 */
export function reportCourse(
  io: Io,
  target: string,
  { own }: Edition,
  labs: readonly LabInfo[],
  config?: string,
  assignment?: string,
): void {
  const path = shortPath(target);
  const layered = labs.filter((lab) => own.some(({ id }) => ownLayersOf(lab).includes(id)));
  io.out(
    localize(
      io,
      msg`Wrote the course to ${path}: ${labs.map(({ title }) => localize(io, title)).join(', ')}.`,
    ),
  );
  for (const lab of layered) {
    io.out(localize(io, msg`${lab.title} runs on the student's own ${ownLayersOf(lab).join(', ')}.`));
  }
  io.out('');
  io.out(localize(io, 'Next: publish the folder as your own repository. To grade the submissions, run'));
  const settings = config === undefined ? '' : ` --config ${shellWord(config)}`;
  const work = assignment === undefined ? `--lab ${labs[0]?.id ?? 'raft'}` : `--assignment ${assignment}`;
  io.out(`  ${ownCommand()} grade CLASS ${work}${settings}`);
  if (layered.length > 0) {
    const [id = 'raft'] = layered[0]?.layers ?? [];
    const command = `${ownCommand()} course ${shellWord(path)} --update --reference ${id}`;
    const assigned = layered[0]?.standIns?.[id] ?? id;
    io.out(
      localize(io, msg`After the deadline for ${assigned}, run "${command}" to add our compiled reference.`),
    );
  }
}
