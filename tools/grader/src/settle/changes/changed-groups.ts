/* Teams change during a term, but the work that they have handed in stays that of its authors. */
import { msg, type Text } from '@lockstep/sentences';
import { linesAbout, listDigests } from '../../reconcile/list-digests.ts';
import { fullName } from '../../formats/row-names.ts';
import type { Grading } from '../../read/grading.ts';
import type { SubmissionResult } from '../../formats/results.ts';
import type { RosterEntry } from '../../formats/roster-entry.ts';

/** Returns a line for each student who has left or joined a group since its work was graded. */
export function changedGroups(rows: readonly SubmissionResult[], now: Grading): Text[] {
  if (now.roster.every(({ group }) => group === undefined)) return [];
  const isEdited = (row: SubmissionResult): boolean =>
    row.lists !== undefined && row.lists.roster !== listDigests(row, now).roster;
  const edited = new Set(rows.filter(isEdited).flatMap((row) => linesAbout(row, now).entries));
  return rows.flatMap((row) => {
    if (edited.size === 0 || (row.students?.length ?? 0) < 2 || row.status !== 'graded') return [];
    const authors = linesAbout(row, now).entries;
    const groups = new Set(authors.map(({ group }) => group));
    const members = now.roster.filter(({ group }) => group !== undefined && groups.has(group));
    const joined = members.filter((one) => !authors.includes(one) && edited.has(one));
    if (groups.size > 1 && isEdited(row)) return msg`${fullName(row)}: one group → several`;
    return joined.map((one) => msg`${fullName(row)}: without ${labelOf(one)} → with them`);
  });
}

function labelOf({ id, name }: RosterEntry): string {
  return name === undefined ? id : `${name} (${id})`;
}
