import { squeeze, tokensOf, withoutZeros, wordsOf } from '@lockstep/runs';
import { show } from '@lockstep/test-harness/load';
import type { RosterEntry } from '../config/roster.ts';
import { hold, HOLD_REASONS, type Hold } from '../formats/holds.ts';
import type { Submission } from '../formats/submission.ts';
import { deadlineOf, type LatePolicy } from '../time/late.ts';
import { formatTime, parseExtension } from '../time/moments.ts';
import { DAY_MS } from '../time/zones.ts';

/*
 * A student without a submission gets 0 only if their deadline has passed and there is no sign that they handed
 * something in. The functions here look for such signs and describe each in a sentence.
 */

/** What a stage tells the teacher about a student. */
export interface Remarks {
  readonly notes: readonly string[];
  readonly holds: readonly Hold[];
}

/** Describes unreadable files next to work that is graded. JavaScript is the compiler's output, so it holds nothing. */
export function remarksOnIgnored(files: readonly string[]): Remarks {
  const textOf = (file: string): string =>
    `${show(file)} was ignored: it isn't TypeScript, a zip or a tar archive.`;
  const isCompiled = (file: string): boolean => /\.[mc]?js$/i.test(file);
  return {
    notes: files.filter(isCompiled).map(textOf),
    holds: files.filter((file) => !isCompiled(file)).map((file) => hold('unclear-files', textOf(file))),
  };
}

const CHECK_LIST = `Check that the class list is this assignment's. ${HOLD_REASONS['maybe-handed-in'].advice}`;

/** Returns what the class list says about a submission of this student, if anything. */
export function evidenceInList({
  handedIn = '',
  status,
  hasTypedScore,
  ...entry
}: Partial<RosterEntry>): Hold | undefined {
  // Moodle lists the time at which the teacher reopened an attempt as that of a submission.
  if (/^(reopened|erneut geöffnet)/i.test(status ?? ''))
    return hold('draft', `The class list says "${status}".`);
  const mark = /\d{2}/.test(handedIn)
    ? handedIn
    : [status, handedIn].find((text) => text !== undefined && SUBMITTED.test(text));
  if (mark !== undefined)
    return hold(
      'maybe-handed-in',
      `The class list says that work was handed in (${mark}), but it isn't here. Download it.`,
      CHECK_LIST,
    );
  if (/^(ex$|excused|exempt|entschuldigt)/i.test(status ?? handedIn))
    return hold('excused', `The class list marks the student as "${status ?? handedIn}".`);
  const name = entry.repository ?? entry.submissionTag;
  if (name !== undefined)
    return hold(
      'maybe-handed-in',
      `The class list names ${show(name)}, but it isn't here. Download it.`,
      CHECK_LIST,
    );
  if (hasTypedScore !== true) return undefined;
  return hold(
    'maybe-handed-in',
    'There is no submission, but a teacher has entered a score.',
    'Override the total with that score.',
  );
}

/**
 * Returns what Blackboard's gradebook says about a submission of this student. It has a column for each assignment,
 * and only Blackboard's own download shows which is ours: its names start with the title.
 */
export function evidenceInGradebook(
  { ungraded = [] }: RosterEntry,
  submissions: readonly Submission[],
): Hold | undefined {
  const name = submissions.find(({ platform }) => platform === 'Blackboard')?.exportName;
  const starts = name?.split('_').map((_, i, parts) => squeeze(parts.slice(0, i + 1).join('')));
  const title = ungraded.find((one) => starts?.includes(squeeze(one)) ?? true);
  if (title === undefined) return undefined;
  return hold(
    'maybe-handed-in',
    `The class list says that work for ${show(title)} needs grading, but it isn't here. Download it.`,
  );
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
  const { text } = entries.flatMap(({ marks = [] }) => marks).find(({ title }) => isOurs(title)) ?? {};
  if (text === undefined) return undefined;
  return UNFINISHED.test(text)
    ? hold('draft', `The class list says "${text}".`)
    : evidenceInList({ status: text });
}

/** Matches a status that means "submitted", in every language that we support for rosters. */
const SUBMITTED = new RegExp(
  '^(?:(?:yes|y|x|true|1|ja|oui|sí|是|✓)$|submitted|draft|graded|ungraded|needs grading|late|on time|turned in|' +
    'handed in|zur bewertung|abgegeben|entwurf|remis|brouillon|enviado|entregado|borrador|rascunho|tramès|' +
    'consegnato|bozza|ingestuurd|ingeleverd|inlämnad|inskickad|已提交|已交|草稿)',
  'i',
);

/** Matches a status that means that the student hasn't declared their work final. Moodle exports such work too. */
const UNFINISHED = new RegExp(
  '^(?:draft|reopened|no submission|not submitted|in progress|entwurf|erneut geöffnet|keine abgabe|brouillon|' +
    'borrador|rascunho|bozza|esborrany|concept|utkast|草稿|未提交)',
  'i',
);

/** Holds work that the class list says was never submitted. */
export function doubtOnDraft(entries: readonly RosterEntry[]): Hold[] {
  const status = entries.map((entry) => entry.status ?? '').find((text) => UNFINISHED.test(text));
  return status === undefined ? [] : [hold('draft', `The class list says "${status}".`)];
}

/** A few absent students are ordinary in a class of any size. */
const ORDINARY_ABSENCES = 4;

/**
 * Doubts a download that lacks over a third of the class, because platforms can filter it by section. A student
 * with a listed status or an extension doesn't count.
 */
export function doubtOnAbsences(absent: readonly RosterEntry[], classSize: number): Hold | undefined {
  const unexplained = absent.filter(
    (entry) => (entry.status ?? entry.extendedTo ?? entry.extraDays) === undefined,
  ).length;
  if (unexplained <= ORDINARY_ABSENCES || unexplained * 3 <= classSize) return undefined;
  return hold('partial-download', 'Over a third of the students have no work in the download.');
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
    untilMs > policy.dueMs ? `The student has an extension until ${until}.` : `The deadline is ${until}.`;
  return hold('not-due', text);
}

/** Holds missing work if the class's deadline or the student's extension hasn't passed yet. */
export function doubtOnDeadline(
  entries: readonly RosterEntry[],
  policy: LatePolicy | undefined,
  nowMs: number,
): Hold | undefined {
  if (policy !== undefined) return doubtUntil(deadlineOf(entries, policy), policy, nowMs);
  const hasDays = entries.some(({ extraDays }) => extraDays !== undefined);
  if (!hasDays && entries.every(({ extendedTo }) => extendedTo === undefined)) return undefined;
  // Allow two extra days, because without a due date we know neither the time zone nor the time of day.
  const isOver = ({ extendedTo = '' }: RosterEntry): boolean =>
    (parseExtension(extendedTo, { zone: 'Z', dueMs: 0 }) ?? Infinity) + 2 * DAY_MS < nowMs;
  if (!hasDays && entries.every(isOver)) return undefined;
  return hold(
    'not-due',
    'The student has an extension that may still be running.',
    'Set `late` in grading.yaml.',
  );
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
  const squeezed = squeeze(text);
  // Müller is often typed as Mueller.
  return [name, name.normalize('NFD').replaceAll('\u0308', 'e')].map(wordsOf).some((own) => {
    const isSpelledOut = own.every((word) => words.includes(word));
    const isRunTogether = [own, own.toReversed()].some((order) => squeezed.includes(order.join('')));
    return own.length > 0 && (isSpelledOut || isRunTogether || (isTyped && own.some(contains)));
  });
}
