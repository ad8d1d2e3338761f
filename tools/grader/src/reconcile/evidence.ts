import { msg } from '@lockstep/sentences';
import { compactName, tokensOf, withoutZeros, wordsOf } from '@lockstep/runs';
import { show } from '@lockstep/test-harness/load';
import type { RosterEntry } from '../formats/roster-entry.ts';
import { hold, type Hold } from '../formats/holds.ts';
import { claim, type Presence } from '../formats/claims.ts';
import type { Submission } from '../formats/submission.ts';
import { deadlineOf, type LatePolicy } from '../time/late.ts';
import { formatTime } from '../time/date-times.ts';
import { downloadOf } from '../platforms/platforms.ts';

/* Compares the lists' claims about whether a student has handed in with what the class's folder has. */

const FIND_WORK =
  "Check that the class list is this assignment's. Put the work into the class's folder, with the student's id in " +
  'its name. If there is none, override the total with 0.';
const FIND_ATTEMPT =
  "Wait for the new upload. To grade the earlier attempt, copy it from the earlier download into the class's folder. " +
  'To give other points, override the total.';

/** Returns what the class list claims about the work of a student who has none in the folder, if anything. */
export function evidenceInList(entry: Partial<RosterEntry>): Hold | undefined {
  const { handedIn = '', presence, hasTypedScore } = entry;
  if (/\d{2}/.test(handedIn)) return doubtOnAbsence({ state: 'submitted', text: handedIn });
  const doubt = presence && doubtOnAbsence(presence);
  if (doubt !== undefined) return doubt;
  const name = entry.repository ?? entry.submissionTag;
  if (name !== undefined) {
    const text = msg`The class list names ${show(name)}, but it isn't here. Download it.`;
    return { ...hold('missing', text, FIND_WORK), claims: [claim('upload', 'list', name)] };
  }
  if (hasTypedScore !== true) return undefined;
  const text = 'There is no submission, but a teacher has entered a score.';
  return {
    ...hold('missing', text, 'Override the total with that score.'),
    claims: [claim('points', 'list', '')],
  };
}

function doubtOnAbsence({ state, text }: Presence): Hold | undefined {
  const claims = [claim('presence', 'list', text)];
  switch (state) {
    case 'absent':
      return undefined;
    case 'excused':
      return { ...hold('excused', msg`The class list marks the student as "${text}".`), claims };
    case 'reopened':
      return { ...hold('missing', 'The attempt was reopened, and has no new upload.', FIND_ATTEMPT), claims };
    case 'draft':
    case 'submitted': {
      const claimed = msg`The class list says that work was handed in (${text}), but it isn't here. Download it.`;
      return { ...hold('missing', claimed, FIND_WORK), claims };
    }
  }
}

/**
 * Returns what a gradebook says about a submission of this student. It has a column for each assignment, and only a
 * download whose names start with the title shows which is ours.
 */
export function evidenceInGradebook(
  { columns = [] }: RosterEntry,
  submissions: readonly Submission[],
): Hold | undefined {
  const named = submissions.find(({ platform }) => downloadOf(platform).titlesIn !== undefined);
  const starts =
    named?.exportName === undefined
      ? undefined
      : downloadOf(named.platform).titlesIn?.(named.exportName).map(compactName);
  const column = columns.find(
    ({ state, title }) => state === 'submitted' && (starts?.includes(compactName(title)) ?? true),
  );
  if (column === undefined) return undefined;
  const text = msg`The class list says that work for ${show(column.title)} needs grading, but it isn't here. Download
    it.`;
  return { ...hold('missing', text, FIND_WORK), claims: [claim('presence', 'list', column.text)] };
}

/**
 * Returns what the gradebook's own column says about a student without work.
 *
 * @param isOurs tells whether a column's title means the graded work.
 */
export function evidenceInColumn(
  entries: readonly RosterEntry[],
  isOurs: (title: string) => boolean,
): Hold | undefined {
  const cell = entries.flatMap(({ columns = [] }) => columns).find(({ title }) => isOurs(title));
  return cell && (cell.state === 'draft' ? describeDraft(cell) : doubtOnAbsence(cell));
}

/** Holds work that the student hasn't declared final. Moodle exports such work too. */
export function doubtOnDraft(entries: readonly RosterEntry[]): Hold[] {
  const unfinished = entries
    .flatMap(({ presence }) => presence ?? [])
    .find(({ state }) => state === 'draft' || state === 'absent');
  return unfinished === undefined ? [] : [describeDraft(unfinished)];
}

function describeDraft({ text }: Presence): Hold {
  return { ...hold('draft', msg`The class list says "${text}".`), claims: [claim('presence', 'list', text)] };
}

/**
 * Holds a grade until the student's own deadline has passed.
 *
 * @param policy has the class's deadline.
 */
export function doubtUntil(untilMs: number, policy: LatePolicy, nowMs: number): Hold | undefined {
  if (untilMs + policy.graceMinutes * 60_000 < nowMs) return undefined;
  const until = formatTime(untilMs, policy.zone);
  const text =
    untilMs > policy.dueMs
      ? msg`The student has an extension until ${until}.`
      : msg`The deadline is ${until}.`;
  return { ...hold('not-due', text), claims: [claim('deadline', 'teacher', untilMs)] };
}

/** Holds missing work if the class's deadline or the student's extension hasn't passed yet. */
export function doubtOnDeadline(
  entries: readonly RosterEntry[],
  policy: LatePolicy | undefined,
  nowMs: number,
): Hold | undefined {
  return policy && doubtUntil(deadlineOf(entries, policy), policy, nowMs);
}

/**
 * True if a file or folder name contains the student's id, login, group or full name.
 *
 * @param isTyped true if the student chose the file name. One part of the student's name is then enough.
 */
export function mentions(
  text: string,
  { keys, name = '', group = '' }: RosterEntry,
  isTyped: boolean,
): boolean {
  const words = tokensOf(text);
  const line = ` ${words.map(withoutZeros).join(' ')} `;
  const contains = (key: string): boolean => {
    const parts = tokensOf(key);
    const phrase = ` ${parts.map(withoutZeros).join(' ')} `;
    // A short number counts only at the start of a name. Elsewhere it is probably part of "lab 2".
    return parts.join('').length > 2
      ? line.includes(phrase)
      : parts.length > 0 && isTyped && line.startsWith(phrase);
  };
  const logins = [...keys].map((key) => key.replace(/@.*/, ''));
  if ([...logins, ...group.split(/[,;]/)].some(contains)) return true;
  const squeezed = compactName(text);
  // Müller is often typed as Mueller.
  return [name, name.normalize('NFD').replaceAll('\u0308', 'e')].map(wordsOf).some((own) => {
    const isSpelledOut = own.every((word) => words.includes(word));
    const isRunTogether = [own, own.toReversed()].some((order) => squeezed.includes(order.join('')));
    return own.length > 0 && (isSpelledOut || isRunTogether || (isTyped && own.some(contains)));
  });
}
