import { squeeze, tokensOf, withoutZeros, wordsOf } from '@lockstep/runs';
import { show } from '@lockstep/test-harness/load';
import type { RosterEntry } from '../config/roster.ts';
import { deadlineOf, type LatePolicy } from '../time/late.ts';
import { parseExtension } from '../time/moments.ts';
import { DAY_MS } from '../time/zones.ts';

/*
 * A student without a submission gets 0 only if their deadline has passed and there is no sign that they handed
 * something in. The functions here look for such signs and describe each in a sentence.
 */

/** Tells the teacher about such a file next to work that was graded. */
export function noteOnIgnored(file: string): string {
  return `${show(file)} was ignored: it isn't TypeScript, a zip or a tar archive.`;
}

/** Returns what the class list says about a submission of this student, if anything. */
export function evidenceInList({
  handedIn = '',
  status,
  hasTypedScore,
  ...entry
}: RosterEntry): string | undefined {
  if (/\d{2}/.test(handedIn))
    return `The class list says that work was handed in (${handedIn}), but it isn't here. Download it.`;
  const mark = [status, handedIn].find((text) => text !== undefined && SUBMITTED.test(text));
  if (mark !== undefined)
    return `The class list says that work was handed in (${mark}), but it isn't here. Download it.`;
  if (/^(ex$|excused|exempt|entschuldigt)/i.test(status ?? handedIn))
    return `The class list marks the student as "${status ?? handedIn}".`;
  const name = entry.repository ?? entry.submissionTag;
  if (name !== undefined) return `The class list names ${show(name)}, but it isn't here. Download it.`;
  return hasTypedScore === true ? 'There is no submission, but a teacher has entered a score.' : undefined;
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

/** Warns if the class list says that the graded work was never submitted. */
export function noteOnDraft(entries: readonly RosterEntry[]): string[] {
  const status = entries.map((entry) => entry.status ?? '').find((text) => UNFINISHED.test(text));
  if (status === undefined) return [];
  return [
    `The class list says "${status}", but the work was graded. If it shouldn't count, add an override.`,
  ];
}

/** Describes the student's extension if it hasn't ended yet. */
export function runningExtension(
  entries: readonly RosterEntry[],
  policy: LatePolicy | undefined,
  nowMs: number,
): string | undefined {
  const hasDays = entries.some(({ extraDays }) => extraDays !== undefined);
  if (!hasDays && entries.every(({ extendedTo }) => extendedTo === undefined)) return undefined;
  if (policy !== undefined) {
    const untilMs = deadlineOf(entries, policy);
    if (untilMs + policy.graceMinutes * 60_000 < nowMs) return undefined;
    const until = new Date(untilMs).toISOString().slice(0, 16).replace('T', ' ');
    return `The student has an extension until ${until} UTC. Grade again after that.`;
  }
  // Allow two extra days, because without a due date we know neither the time zone nor the time of day.
  const isOver = ({ extendedTo = '' }: RosterEntry): boolean =>
    (parseExtension(extendedTo, { zone: 'Z', dueMs: 0 }) ?? Infinity) + 2 * DAY_MS < nowMs;
  if (!hasDays && entries.every(isOver)) return undefined;
  return 'The student has an extension that may still be running. Set `late` in grading.yaml to check it.';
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
