import { findInRoster, type Roster } from '../read/lists/roster.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import type { Submission } from '../formats/submission.ts';

/**
 * Matches repository clones, which are named `assignment-account`. Accounts can contain hyphens, so we choose the
 * assignment prefix that fits the most clones.
 */
export function matchClones(
  submissions: readonly Submission[],
  roster: Roster,
): ReadonlyMap<Submission, readonly RosterEntry[]> {
  const folders = submissions.filter(
    ({ platform, students, handin }) =>
      // If the whole folder name already matches a student, don't also treat its suffix as an account name.
      platform === undefined && students.length === 0 && findInRoster(roster, [handin.name]) === undefined,
  );
  /** Returns the student and their teammates. */
  const withMates = (entry: RosterEntry): RosterEntry[] => [
    entry,
    ...roster.filter(
      (one) =>
        one !== entry && entry.submissionTag !== undefined && one.submissionTag === entry.submissionTag,
    ),
  ];
  const byRepository = new Map<Submission, readonly RosterEntry[]>();
  const rest: Submission[] = [];
  for (const submission of folders) {
    const name = submission.handin.name.toLowerCase();
    const members = roster.filter(({ repository }) => repository?.toLowerCase() === name);
    if (members.length > 0) byRepository.set(submission, members);
    else rest.push(submission);
  }
  const accounts = roster.filter((entry) => entry.github !== undefined);
  const fits = rest.flatMap((submission) =>
    accounts.flatMap((entry) => {
      const prefix = prefixBefore(submission.handin.name.toLowerCase(), entry.github ?? '');
      return prefix === undefined ? [] : [{ submission, entry, prefix }];
    }),
  );
  const counts = new Map<string, number>();
  for (const { prefix } of fits) counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
  // On a tie, the shorter prefix wins, which leaves the longer account name.
  const [best] = [...counts].sort(([a, n], [b, m]) => m - n || a.length - b.length)[0] ?? [];
  const own = fits
    .filter(({ prefix }) => prefix === best)
    .map((fit) => [fit.submission, withMates(fit.entry)] as const);
  return new Map([...byRepository, ...own]);
}

/** Returns the part of a clone's name before the account. GitHub appends a number if the name was taken. */
function prefixBefore(name: string, account: string): string | undefined {
  for (const own of [name, name.replace(/-\d+$/, '')])
    if (account !== '' && own.endsWith(`-${account}`)) return own.slice(0, -account.length);
  return undefined;
}
