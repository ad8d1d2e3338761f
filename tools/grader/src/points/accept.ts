/* With `accept`, the teacher settles a doubt by giving students the points that they would get. */
import { meantPerhaps, type Identity } from '../class/match.ts';
import type { Acceptance } from '../config/grading.ts';
import { BadGrading } from '../formats/bad-grading.ts';
import type { HoldReason } from '../formats/holds.ts';
import { plainKey } from '../formats/tables.ts';

/** A submission or an absent student, with the name of their row. */
export interface Named {
  readonly name: string;
  readonly identity: Identity;
}

/**
 * Returns the reasons that are accepted for each row, by its name. Throws {@link BadGrading} for a name that doesn't
 * fit exactly one row.
 *
 * @param hasUnknownOthers allows students who aren't part of this grading.
 */
export function acceptedReasons(
  accept: readonly Acceptance[],
  rows: readonly Named[],
  hasUnknownOthers = false,
): (name: string) => ReadonlySet<HoldReason> {
  const lines = accept.map(({ reason, student }) => ({
    reason,
    meant: student === undefined ? rows : rowsMeant(student, rows, hasUnknownOthers),
  }));
  return (name) =>
    new Set(lines.flatMap(({ reason, meant }) => (meant.some((row) => row.name === name) ? reason : [])));
}

function rowsMeant(student: string, rows: readonly Named[], hasUnknownOthers: boolean): readonly Named[] {
  const exact = rows.filter(({ name }) => name === student);
  const meant =
    exact.length > 0 ? exact : rows.filter(({ identity }) => identity.keys.has(plainKey(student)));
  if (meant.length > 1)
    throw new BadGrading(
      `"accept" names "${student}", which matches several students. ` +
        `Use one of ${meant.map(({ name }) => name).join(', ')}.`,
    );
  if (meant.length === 0 && !hasUnknownOthers) {
    const identities = rows.map(({ identity }) => identity);
    throw new BadGrading(
      `"accept" names "${student}", who is not in the class.${meantPerhaps(student, identities)}`,
    );
  }
  return meant;
}
