/* Reads whether a list claims that a student has handed in. The platforms share most words. */
import type { ColumnPresence, Presence } from '../formats/claims.ts';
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
