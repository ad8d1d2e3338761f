/* Says how to connect a submission with a student. Each step works for any id, however short. */
import { msg, type Text } from '@lockstep/sentences';
import { show } from '@lockstep/test-harness/load';
import type { RosterEntry } from '../formats/roster-entry.ts';
import type { Submission } from '../formats/submission.ts';
import { plainKey } from '../formats/tables.ts';
import { downloadOf } from '../platforms/platforms.ts';

/**
 * Returns the step that gives a submission to this student.
 *
 * @param added the submission's students who are only in a further list.
 */
export function adviceOnOwner(
  submission: Submission,
  added: readonly RosterEntry[],
  entry: RosterEntry,
): Text {
  const { hasUnlistedIds } = downloadOf(submission.platform);
  const [person] = [...added, ...(hasUnlistedIds ? [] : submission.students)];
  if (person === undefined) return adviceOnName(submission, entry);
  const id = person.email ?? person.id;
  if (!entry.keys.has(plainKey(id))) return adviceOnId(id);
  return msg`If it's theirs, change their name in the class list to ${show(person.name ?? id)}.`;
}

/** Tells the teacher to put a student's id in place of the name that the student chose. */
export function adviceOnPart(name: string, id: string): Text {
  return msg`If it's theirs, replace ${show(name)} with ${show(id)} in its name.`;
}

function adviceOnName({ platform, exportName, students, handin }: Submission, entry: RosterEntry): Text {
  const [person] = students;
  const { renamed } = downloadOf(platform);
  if (renamed === undefined || exportName === undefined || person?.name === undefined)
    return adviceOnPart(handin.name, entry.id);
  const owner = entry.name === undefined ? entry.id : `${entry.name} ${entry.id}`;
  const name = show(renamed(exportName, { id: person.id, name: person.name }, owner));
  return msg`If it's theirs, rename it to ${name}. Do the same for any other name that starts with ${person.id}.`;
}

/** Tells the teacher to add an id that a platform gave. Renaming the submission wouldn't change that id. */
function adviceOnId(id: string): Text {
  return msg`If it's theirs, put ${show(id)} on their line of the class list, in a column "login".`;
}
