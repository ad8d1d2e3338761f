/**
 * The released wording of the sentences in `words.ts` that can reach a trace hash.
 * Never edit these: stored failures would no longer replay with their hashes.
 */
export const HASHED_WORDS = {
  job: '{job}: {app}, {maps} map tasks, {reduces} reduce tasks',
  'job is': 'says that the job is {state}',
  finished: 'is finished',
  'shape of progress': 'progress(): {what}',
} as const;
