import type { RosterEntry } from '../../formats/roster-entry.ts';
import type { PlatformList } from '../platform.ts';

/** Classroom 50 adds a row with this tag when a teacher types a score. The row's time isn't a submission time. */
const TYPED_SCORE = 'submit/manual-';

/** Classroom 50's lists of scores. */
export const list: PlatformList = {
  claimsIn(line) {
    const submissionTag = tagIn(line.submissionTag);
    if (submissionTag.startsWith(TYPED_SCORE)) return { hasTypedScore: true };
    return submissionTag === '' ? {} : { submissionTag, ...pushTimeIn(submissionTag) };
  },
};

/** Returns a submission's tag. Classroom 50's "Download scores" has it only in the URL of its release. */
function tagIn(text: string): string {
  return text.replace(/^https?:.*\/releases\/tag\//, '').replace(/%2F/gi, '/');
}

/** Classroom 50 names the tag after the time of the push. Its other time is the commit's, which the student sets. */
function pushTimeIn(tag: string): Pick<RosterEntry, 'pushedAt'> {
  const [, day, time] = /^submit\/(\d{4}-\d\d-\d\d)T(\d\d-\d\d-\d\d)Z/.exec(tag) ?? [];
  return time === undefined ? {} : { pushedAt: `${day}T${time.replaceAll('-', ':')}Z` };
}
