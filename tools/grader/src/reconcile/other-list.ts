/*
 * A line of a platform's list describes a submission only if no id contradicts that. Moodle numbers the participants
 * anew for each assignment, Gradescope and Canvas number each upload, and each assignment has its own repositories.
 */
import { msg, type Text } from '@lockstep/sentences';
import { claim } from '../formats/claims.ts';
import { hold, type Hold } from '../formats/holds.ts';
import type { ListedId, RosterEntry } from '../formats/roster-entry.ts';
import type { Submission } from '../formats/submission.ts';
import { listOf } from '../platforms/platforms.ts';

const ADVICE = 'Download the submissions and the class list again, both from this assignment.';

/** A list's id for a submission, and the id that the download has. */
export interface ComparedId extends Pick<ListedId, 'id' | 'place'> {
  readonly downloaded: string;
}

/** Finds the id in a line that contradicts the download, or else one that confirms it. */
export function compareIds(
  { platformId }: Submission,
  entries: readonly RosterEntry[],
): ComparedId | undefined {
  if (platformId === undefined) return undefined;
  if (listOf(platformId.platform).listsEachFile) {
    const files = entries.flatMap(({ uploads = [], place = '' }) =>
      uploads.map((id) => ({ id, place, downloaded: platformId.id })),
    );
    return files.find((one) => !differs(one)) ?? files[0];
  }
  const all = entries.flatMap(({ listedId }) =>
    listedId?.platform === platformId.platform ? { ...listedId, downloaded: platformId.id } : [],
  );
  return all.find(differs) ?? all[0];
}

/** Compares a clone's name with the repository that its students' time is listed for. */
export function compareRepository(
  { handin }: Submission,
  entries: readonly RosterEntry[],
): ComparedId | undefined {
  const name = handin.name.toLowerCase();
  const all = entries.flatMap(({ repository, handedIn, place = '' }) => {
    if (repository === undefined || handedIn === undefined) return [];
    const id = repository.toLowerCase();
    // A clone's name may have the classroom's in front, or lack it.
    const isSame = id.endsWith(name) || name.endsWith(id);
    return { id, place, downloaded: isSame ? id : name };
  });
  return all.find((one) => !differs(one)) ?? all[0];
}

/** Holds a submission whose line in the class list describes another one. */
export function doubtOnLine(compared: ComparedId | undefined): Hold[] {
  if (compared === undefined || !differs(compared)) return [];
  const { place, id, downloaded } = compared;
  const text = msg`${place}: this line is for submission ${id}, but the download has submission ${downloaded}.`;
  const claims = [claim('upload', 'list', id), claim('upload', 'download', downloaded)];
  return [{ ...hold('class-list', text, ADVICE), claims }];
}

/** Checks for a list that contradicts most submissions. Its other lines can't be trusted either. */
export function doubtOnOtherList(identities: Iterable<{ readonly comparedId?: ComparedId }>): Text[] {
  const all = [...identities].flatMap(({ comparedId }) => comparedId ?? []);
  const others = all.filter(differs);
  const [first] = others;
  if (first === undefined || others.length < 2 || others.length * 2 <= all.length) return [];
  return [
    msg`${others.length} of ${all.length} submissions have other ids in the class list than in the download
        (${first.place} has ${first.id}, not ${first.downloaded}). ${ADVICE}`,
  ];
}

function differs({ id, downloaded }: ComparedId): boolean {
  return id !== downloaded;
}
