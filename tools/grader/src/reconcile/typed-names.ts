import { wordsOf } from '@lockstep/runs';
import { findInRoster, type Roster } from '../read/lists/roster.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import { plainKey } from '../formats/tables.ts';

/** An id of this length is unlikely to be an ordinary word or number in the middle of a name. */
const DISTINCTIVE = 5;

/**
 * Finds the student in a name that a student chose, such as `jdoe_lab2`, `2100012345_Jane_lab2` or `lab2_ab-1234`. An
 * id at the start wins. If several ids fit there, the longest wins.
 */
export function ownerOfName(name: string, roster: Roster): RosterEntry | undefined {
  const exact = findInRoster(roster, [name]) ?? ownerInParentheses(name, roster);
  if (exact !== undefined) return exact;
  const found = idsIn(name, roster);
  // In `ann_lee_lab2`, `ann` may be the login of one student and the first name of another.
  const isOfOther = (owner: RosterEntry): boolean =>
    !hasName(name, owner) && roster.some((entry) => hasName(name, entry));
  const ids = found.filter(({ entry, key }) => /\d/.test(key) || !isOfOther(entry));
  const [first] = ids.filter(({ at }) => at === 0).sort((a, b) => b.key.length - a.key.length);
  const [only, ...others] = new Set(ids.map(({ entry }) => entry));
  return (
    findInRoster(roster, [...(first === undefined ? [] : [first.key]), ...numbersIn(name)]) ??
    (first === undefined && others.length === 0 ? only : undefined)
  );
}

/** Reads `Doe, Jane(jd1)`. A copy's name also ends in parentheses, so the student's name must agree. */
function ownerInParentheses(text: string, roster: Roster): RosterEntry | undefined {
  const [, name = '', id = ''] = /^([^(].*)\(([^()]+)\)$/.exec(text.normalize('NFKC')) ?? [];
  const entry = findInRoster(roster, [id.trim()]);
  if (entry?.name === undefined) return name.includes(',') && !/^\d$/.test(id) ? entry : undefined;
  return hasName(name, entry) || hasName(entry.name, { name }) ? entry : undefined;
}

/** True if a name that a student chose contains this student's id or full name. */
export function isNamedIn(name: string, entry: RosterEntry): boolean {
  return hasName(name, entry) || idsIn(name, [entry]).some(({ at }) => at > 0);
}

function hasName(text: string, { name = '' }: Pick<RosterEntry, 'name'>): boolean {
  const own = wordsOf(name);
  if (own.length < 2) return false;
  const words = wordsOf(text);
  return own.every((word) => words.includes(word));
}

/** Finds the ids, logins and emails that stand between separators. */
function idsIn(name: string, roster: Roster): { entry: RosterEntry; key: string; at: number }[] {
  const text = plainKey(name);
  const isBoundary = (i: number): boolean => !/[\p{L}\p{N}]/u.test(text[i] ?? '');
  return roster.flatMap((entry) =>
    [...entry.keys].flatMap((key) => {
      const at = text.indexOf(key);
      if (at < 0 || !isBoundary(at - 1) || !isBoundary(at + key.length)) return [];
      const isId = key !== plainKey(entry.name ?? '') || key === plainKey(entry.id);
      const isClear = at === 0 || key.length >= DISTINCTIVE || (/\p{L}\d/u.test(key) && hasName(name, entry));
      return isId && isClear ? [{ entry, key, at }] : [];
    }),
  );
}

/** Extracts a number or email at the start of a name, and any number with six or more digits. */
function numbersIn(name: string): string[] {
  const [address = ''] = /^[^\s@]+@[A-Za-z0-9.-]+/.exec(name) ?? [];
  const [number = ''] = /^[A-Za-z]{0,3}\d+(?![A-Za-z])/.exec(name) ?? [];
  return [address, address.replace(/-[^-.]*$/, ''), number, ...(name.match(/\d{6,}/g) ?? [])].filter(
    (text) => text !== '',
  );
}

/**
 * Finds the student in a platform's name for them, if its ids aren't in any list. Some sites of Brightspace
 * add the username or the student's number. Every word must belong to the student, because any other could be a group.
 */
export function ownerOfWords(name: string, roster: Roster): RosterEntry | undefined {
  const words = wordsOf(name);
  const [only, ...others] = roster.filter((entry) => {
    const keys = [...entry.keys].map(wordsOf);
    const isWhole = keys.some((key) => key.length > 0 && key.every((word) => words.includes(word)));
    return isWhole && words.every((word) => keys.some((key) => key.includes(word)));
  });
  return others.length === 0 ? only : undefined;
}
