import { compactName, withoutZeros, wordsOf } from '@lockstep/runs';
import { findInRoster, type Roster } from '../read/lists/roster.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import type { Submission } from '../formats/submission.ts';
import { downloadOf } from '../platforms/platforms.ts';

/** Finds the members of the group that a submission is named after. */
export class Groups {
  readonly #roster: Roster;
  readonly #members = new Map<string, RosterEntry[]>();
  readonly #titles: ReadonlySet<string>;

  constructor(submissions: readonly Submission[], roster: Roster) {
    this.#roster = roster;
    this.#titles = new Set(submissions.map(titleOf));
    for (const entry of roster) {
      const title = compactName(entry.group ?? '');
      if (title !== '') this.#members.getOrInsert(title, []).push(entry);
    }
  }

  /** A platform names a group's submission after the group, and may add the id of one member. */
  membersOf(submission: Submission): readonly RosterEntry[] {
    const { platform, students } = submission;
    const { metadata, namesUploader } = downloadOf(platform);
    if (metadata !== undefined || students.length > 1) return [];
    const title = titleOf(submission);
    const members = this.#members.get(title) ?? this.#withoutZeros(title);
    if (!namesUploader || members.length === 0) return members;
    const sender = findInRoster(this.#roster, [students[0]?.id ?? '']);
    if (sender?.name === undefined || members.includes(sender)) return members;
    // A student who has no group submits under their own name, which could also be the name of a group.
    return wordsOf(sender.name).every((word) => title.includes(word)) ? [] : members;
  }

  /** A spreadsheet turns group 0429 into 429. Groups that already have an exact match are skipped. */
  #withoutZeros(title: string): readonly RosterEntry[] {
    const [only, ...others] = [...this.#members].filter(
      ([name]) => !this.#titles.has(name) && withoutZeros(name) === withoutZeros(title),
    );
    return only !== undefined && others.length === 0 ? only[1] : [];
  }
}

function titleOf({ name, platform, students: [person] }: Submission): string {
  const title = person?.name ?? name;
  return compactName(downloadOf(platform).groupIn?.(title) ?? title);
}
