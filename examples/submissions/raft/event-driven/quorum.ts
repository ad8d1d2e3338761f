import assert from 'node:assert/strict';

export function majorityOf(servers: number): number {
  return Math.floor(servers / 2) + 1;
}

/** Takes one value per server, and returns the highest value that a majority has reached. */
export function reachedByMajority(values: readonly number[]): number {
  const descending = values.toSorted((a, b) => b - a);
  return descending[majorityOf(values.length) - 1] ?? assert.fail('a cluster has at least one server');
}

/** Takes one vote per server. Resolves as soon as a majority has granted theirs, or all votes are in. */
export function winsMajority(votes: readonly Promise<boolean>[]): Promise<boolean> {
  const { promise, resolve, reject } = Promise.withResolvers<boolean>();
  let granted = 0;
  const counted = votes.map(async (vote) => {
    if (await vote) granted += 1;
    if (granted >= majorityOf(votes.length)) resolve(true);
  });
  Promise.all(counted).then(() => resolve(false), reject);
  return promise;
}
