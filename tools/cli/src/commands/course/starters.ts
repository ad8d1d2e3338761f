import { msg } from '@lockstep/sentences';
import { toJson } from '@lockstep/runs';
import type { Files } from '@lockstep/handouts/files';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { COURSE_STARTER, editedStarter, FIRST_STARTER } from '../../labs/starter.ts';
import { readFiles } from '../../system/read-files.ts';
import { localize, type Io } from '../../terminal/io.ts';
import type { Texts } from './merge.ts';
import type { PreviousCourse } from './previous.ts';

/** Returns the teacher's starters for the edition, by path. In a student's copy, `work` holds their solutions. */
export function startersOf(
  io: Io,
  target: string,
  labs: readonly LabInfo[],
  previous: PreviousCourse,
): Texts {
  const texts = new Map<string, string>();
  for (const lab of labs) {
    const [path, work] = [`labs/${lab.id}/${COURSE_STARTER}`, join(target, 'work', lab.id)];
    const [ours, first] = [readFiles(join(lab.folder, 'starter')), firstStarter(lab, previous)];
    const [edited, before] = [editedStarter(target, lab, first), previous.files.get(path)];
    const text = existsSync(work) ? edited && toJson(edited) : before;
    texts.set(`labs/${lab.id}/${FIRST_STARTER}`, toJson(first));
    if (text !== undefined) texts.set(path, text);
    if (text !== undefined && text !== before)
      io.out(
        localize(
          io,
          msg`The site and "lockstep new" now give students the code in work/${lab.id} as their starter.`,
        ),
      );
    const added = Object.keys(ours).filter((name) => !(name in first) && !existsSync(join(work, name)));
    if (added.length > 0)
      io.out(
        localize(
          io,
          msg`Students add the starter's newer files with "npx lockstep new ${lab.id}": ${added.join(', ')}.`,
        ),
      );
  }
  return texts;
}

function firstStarter(lab: LabInfo, { labs, files }: PreviousCourse): Files {
  const stored = labs.includes(lab) ? files.get(`labs/${lab.id}/${FIRST_STARTER}`) : undefined;
  return stored === undefined ? readFiles(join(lab.folder, 'starter')) : (JSON.parse(stored) as Files);
}
