import { firstOfEach, idOf, newsOf, type Clue, type Found, type Story } from '../story.ts';
import { messageOf, type Work } from '../works.ts';

/** Steps that are enough to tell of a wait in vain. */
const ENOUGH = 8;

/** Works at the end of a run that are looked through for them. */
const MAX_WORKS = 5_000;

/** "Could they reach each other?": the last faults of the network before the first and the last step. */
export function* network({ works }: Story, found: Found): Iterable<Clue> {
  const sequences = [...found.keys()].map(({ opener }) => opener.sequence);
  for (const at of [Math.min(...sequences), Math.max(...sequences)])
    yield { work: works.lastOf(undefined, 'fault', at) };
}

/** "Why did a timer fire?": the last message that its node had heard, for timers are there for silence. */
export function* lastHeard({ works }: Story, found: Found): Iterable<Clue> {
  for (const { node, opener } of found.keys())
    if (opener.kind === 'timer') yield { work: works.lastOf(node, 'deliver', opener.sequence) };
}

/**
 * "What did everybody do while nothing came?": who is down does not answer, and what the others did last is what they
 * did again and again. The client that waits has heard why.
 */
export function* lastRound(story: Story, found: Found): Iterable<Clue> {
  const { violation, works, groups } = story;
  // Where an operation has returned, there was an answer, which was wrong.
  const isWrong = [...found.values()].some(({ said }) => said.some((one) => idOf(one) === 'trace/returns'));
  if (isWrong || (violation.node !== undefined && found.size > 0)) return;
  for (const node of works.nodes) {
    const work = works.lastOf(node, ({ opener }) => opener.kind === 'crash' || opener.kind === 'boot');
    if (work?.opener.kind === 'crash') yield { work };
  }
  const named = new Set(story.values.flatMap((value) => value.split(/[^\w-]+/)));
  const { areSeveral } = groups;
  const isTold = (work: Work): boolean => messageOf(work) !== undefined;
  const isHeard = (work: Work): boolean =>
    areSeveral && isTold(work) && groups.of(work.node) === undefined && named.has(work.node ?? '');
  const isNews = (work: Work): boolean => newsOf(story, work).length > 0;
  const last = works.all
    .filter(({ node }) => node !== undefined)
    .slice(-MAX_WORKS)
    .toReversed();
  const all = [isHeard, isNews, isTold].flatMap((isMeant) => last.filter(isMeant));
  yield* firstOfEach(all, ENOUGH - found.size).map((work) => ({ work }));
}
