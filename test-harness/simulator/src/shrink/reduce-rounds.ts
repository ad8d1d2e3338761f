import { reduceList, type FindFirst } from './reduce-list.ts';

/** Returns a plan's short rounds, if it keeps them under the name `shortRounds`. */
export function shortRoundsOf(plan: unknown): readonly unknown[] | undefined {
  const rounds = typeof plan === 'object' && plan !== null && 'shortRounds' in plan && plan.shortRounds;
  return Array.isArray(rounds) ? rounds : undefined;
}

/**
 * Shrinks a long list of short rounds. Removing an early round changes all later ones, so halving the list seldom
 * works. But a failure usually needs only the few rounds before it, if their messages happen to race in the same way.
 *
 * @param findFirst tries lists with the run's own seed.
 * @param findWithAnySeed tries each list with several seeds.
 */
export async function reduceRounds<Round>(
  rounds: readonly Round[],
  findFirst: FindFirst<readonly Round[]>,
  findWithAnySeed: FindFirst<readonly Round[]>,
): Promise<void> {
  let [tooFew, enough] = [-1, rounds.length];
  while (enough - tooFew > 1) {
    const middle = Math.floor((tooFew + enough) / 2);
    if ((await findFirst([rounds.slice(0, middle)])) === 0) enough = middle;
    else tooFew = middle;
  }
  const played = rounds.slice(0, enough);
  const endings: Round[][] = [];
  for (let count = 1; count < enough; count += Math.ceil(count / 8)) endings.push(played.slice(-count));
  await reduceList(endings[await findWithAnySeed(endings)] ?? played, findWithAnySeed);
}
