import type { LabInfo } from '@lockstep/test-harness/runner';
import { visibleLines } from '@lockstep/test-harness/text';
import { join } from 'node:path';
import { ownCommand, shellWord, shortPath } from '../shared/harness.ts';
import { said, type Io } from '../shared/io.ts';
import { readFiles } from '../shared/read-files.ts';
import type { Edition } from './edition.ts';
import { CONFLICT, type Update } from './merge.ts';
import type { Previous } from './previous.ts';

/**
 * Warns about our code that gives away a lab: code that this command ships, and code that students already have.
 *
 * @param given the labs whose references the teacher has asked for.
 */
export function warnOfReferences(
  io: Io,
  { own, below }: Edition,
  given: readonly LabInfo[],
  previous: Previous,
): void {
  const warn = (text: string): void => io.err(io.errColors.yellow(said(io, text)));
  for (const lab of below.filter((one) => !previous.references.includes(one))) {
    if (!given.includes(lab))
      warn(
        `Warning: this course needs our ${lab.id}, so students get its reference as readable JavaScript. It stays ` +
          `in your Git history. If they will ever write ${lab.id}, add it with --labs before you commit.`,
      );
    for (const other of own.filter((one) => sharesCode(lab, one)))
      warn(`Warning: the reference of ${lab.id} contains part of our solution to ${other.id}.`);
  }
  const added = own.filter((one) => !previous.labs.includes(one));
  for (const lab of added.filter((one) => previous.references.some((shipped) => sharesCode(shipped, one))))
    warn(
      `Warning: an earlier version of this course contained reference code that solves some or all of ${lab.id}. ` +
        'If you have committed that version, students can find the code in your Git history.',
    );
}

function sharesCode(one: LabInfo, other: LabInfo): boolean {
  const foldersOf = ({ reference, libraries }: LabInfo): string[] =>
    [reference, ...Object.values(libraries)].map((path) => path.replace(/(.*)[\\/]src[\\/].*/, '$1'));
  return foldersOf(one).some((folder) => foldersOf(other).includes(folder));
}

/** Says what an update did, and shows its conflicts. */
export function reportUpdate(
  io: Io,
  target: string,
  labs: readonly LabInfo[],
  previous: Previous,
  { merged, conflicts }: Update,
): void {
  const say = (text: string): void => io.out(said(io, text));
  say(`Updated Lockstep, the suites and the handouts in ${shortPath(target)}.`);
  if (merged.length > 0) say(`Kept your edits in ${merged.join(', ')}.`);
  for (const lab of labs) {
    if (!previous.labs.includes(lab)) say(`Added ${lab.title}, with its starter in work/${lab.id}.`);
    else if (hasNewStarter(lab, previous))
      say(
        `Our starter of ${lab.id} has changed, but work/${lab.id} is unchanged. "lockstep new" writes the new one.`,
      );
  }
  for (const [path, passages] of conflicts) {
    io.out('');
    say(`Conflict: you and this update changed the same lines of ${path}, so that file is unchanged.`);
    if (passages !== '') io.out(visibleLines(passages));
    say(
      `${path}${CONFLICT} has both versions. Edit it and rename it to ${path}, or delete it to keep your version.`,
    );
  }
  if (conflicts.size > 0) io.out('');
  say(
    conflicts.size > 0
      ? 'Resolve the conflicts before you commit.'
      : 'Commit and push the changes. Students then pull and run "npm install".',
  );
}

function hasNewStarter({ id, folder }: LabInfo, { files }: Previous): boolean {
  return Object.entries(readFiles(join(folder, 'starter'))).some(
    ([path, text]) => files.has(`labs/${id}/lab.ts`) && files.get(`labs/${id}/starter/${path}`) !== text,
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
): void {
  const path = shortPath(target);
  const layered = labs.filter(({ layers }) => own.some(({ id }) => layers.includes(id)));
  io.out(said(io, `Wrote the course to ${path}: ${labs.map(({ title }) => said(io, title)).join(', ')}.`));
  for (const { title, layers } of layered) {
    io.out(said(io, `${title} runs on the student's own ${layers.join(', ')}.`));
  }
  io.out('');
  io.out(said(io, 'Next: publish the folder as your own repository. To grade the submissions, run'));
  const settings = config === undefined ? '' : ` --config ${shellWord(config)}`;
  io.out(`  ${ownCommand()} grade CLASS --lab ${labs[0]?.id ?? 'raft'}${settings}`);
  if (layered.length > 0) {
    const [id = 'raft'] = layered[0]?.layers ?? [];
    const command = `${ownCommand()} course ${path} --update --reference ${id}`;
    io.out(said(io, `After the deadline for ${id}, run "${command}" to add our compiled reference.`));
  }
}
