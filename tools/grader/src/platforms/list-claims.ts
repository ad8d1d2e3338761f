/* Reads what the platforms' lists claim about a student's work. No other code knows their words. */
import type { ColumnPresence, ListedLateness, Presence, Range } from '../formats/claims.ts';
import type { TableRow } from '../formats/tables.ts';

/** The first match counts. Any other status, such as a registrar's "Enrolled", claims nothing. */
const STATES: readonly (readonly [Presence['state'], RegExp])[] = [
  ['reopened', /^(?:reopened|erneut geöffnet)/i],
  ['absent', /^(?:no submission|not submitted|keine abgabe|未提交)/i],
  [
    'draft',
    /^(?:draft|in progress|entwurf|brouillon|borrador|rascunho|bozza|esborrany|concept|utkast|草稿)/i,
  ],
  ['excused', /^(?:ex$|excused|exempt|entschuldigt)/i],
  [
    'submitted',
    new RegExp(
      '^(?:(?:yes|y|x|true|1|ja|oui|sí|是|✓)$|submitted|graded|ungraded|needs (?:grading|marking)|late|on time|' +
        'turned in|handed in|zur bewertung|abgegeben|remis|enviado|entregado|tramès|consegnato|ingestuurd|' +
        'ingeleverd|inlämnad|inskickad|已提交|已交)',
      'i',
    ),
  ],
];

/** Reads a status, in every language that we support for rosters. */
export function presenceIn(text: string): Presence | undefined {
  const [state] = STATES.find(([, words]) => words.test(text)) ?? [];
  return state && { state, text };
}

/** Reads the cells under Canvas's headers, such as `Lab 2 (4711)`, and Blackboard's `Lab 2 [Total Pts: 9] |4711`. */
export function presenceInColumns(row: TableRow): ColumnPresence[] {
  return Object.entries(row).flatMap(([header, text]) => {
    // A score such as 1 is no status.
    const presence = /\p{L}{2}/u.test(text) ? presenceIn(text) : undefined;
    const title = presence && /^(.*?) *(?:\(\d+\)|\[[^[]*\] *\|\d+)$/.exec(header)?.[1];
    return presence === undefined || title === undefined ? [] : { ...presence, title };
  });
}

const [SECOND_MS, MINUTE_MS, HOUR_MS, DAY_MS] = [1000, 60_000, 3_600_000, 86_400_000];

/** Reads Gradescope's `73:00:01`. A spreadsheet may drop the first zero and the seconds. */
export function latenessOnGradescope(text: string): ListedLateness | undefined {
  const [, hours, minutes, seconds] = /^(\d+):(\d\d)(?::(\d\d))?$/.exec(text) ?? [];
  if (hours === undefined) return undefined;
  const ms = Number(hours) * HOUR_MS + Number(minutes) * MINUTE_MS + Number(seconds ?? 0) * SECOND_MS;
  const lateBy = ms === 0 ? [] : [roundedDown(ms, seconds === undefined ? MINUTE_MS : SECOND_MS)];
  return { platform: 'Gradescope', text, lateBy };
}

/** Moodle writes the largest unit of a duration, and the next one unless that is 0. */
const MOODLE_UNITS = [
  { word: /\d years?\b/, ms: 365 * DAY_MS, nextMs: DAY_MS },
  { word: /\d days?\b/, ms: DAY_MS, nextMs: HOUR_MS },
  { word: /\d hours?\b/, ms: HOUR_MS, nextMs: MINUTE_MS },
  { word: /\d mins?\b/, ms: MINUTE_MS, nextMs: SECOND_MS },
  { word: /\d secs?\b/, ms: SECOND_MS, nextMs: SECOND_MS },
];

/**
 * Reads the remarks after Moodle's status, such as `21 hours 31 mins late`. Unlike the worksheet's times, this doesn't
 * depend on the time zone of the person who downloads it. In another language, the numbers may have any unit.
 */
export function latenessOnMoodle(remarks: readonly string[], due: string | undefined): ListedLateness {
  // The only other remark with digits is the date of an extension.
  const text = remarks.find((remark) => /\d/.test(remark) && !/\d{4}/.test(remark)) ?? '';
  const [first, second = 0] = (text.match(/\d+/g) ?? []).map(Number);
  const named = MOODLE_UNITS.find(({ word }) => word.test(text));
  const units = named === undefined ? MOODLE_UNITS : [named];
  const lateBy =
    first === undefined
      ? []
      : units.map(({ ms, nextMs }) => roundedDown(first * ms + second * nextMs, nextMs));
  return { platform: 'Moodle', text, lateBy, ...(due !== undefined && { due }) };
}

/** The whole seconds that a platform would round down to this duration. */
function roundedDown(ms: number, unitMs: number): Range {
  return { fromMs: ms, toMs: ms + unitMs - SECOND_MS };
}
