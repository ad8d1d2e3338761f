import { groupBy } from '../../../trace/group-by.ts';
import { idOf, measuredSince, newsOf, triggerOf, type Clue, type Found, type Story } from '../story.ts';
import { isScalesNote } from '../../../trace/hints.ts';
import { messageOf, type Work } from '../../../trace/works.ts';

/** How many steps we show for a timeout. */
const MAX_SHOWN = 8;

/** How many work items we search, counting from the end of the run. */
const MAX_WORKS = 5_000;

/** Finds the last network fault before the first step, and the last one before the final step. */
export function* network({ works }: Story, found: Found): Iterable<Clue> {
  const sequences = [...found.keys()].map(({ opener }) => opener.sequence);
  for (const at of [Math.min(...sequences), Math.max(...sequences)])
    yield { work: works.lastOf(undefined, 'fault', at) };
}

/** Finds the last round of any activity that repeated while the test waited. */
export function* lastRound(story: Story, found: Found): Iterable<Clue> {
  const { violation, works, isCopy } = story;
  // If an operation returned, the problem is a wrong answer rather than a missing one.
  const isWrong = [...found.values()].some(({ said }) => said.some((one) => idOf(one) === 'trace/returns'));
  if (isWrong || (violation.node !== undefined && found.size > 0)) return;
  // Look only at the current round, which starts at the last note about sizes. Earlier rounds don't explain this
  // timeout.
  const round = story.trace.findLast(({ phrase }) => isScalesNote(phrase))?.sequence ?? 0;
  const isDelivery = (work: Work): boolean => messageOf(work) !== undefined && !isCopy(work);
  const isNews = (work: Work): boolean => newsOf(story, work).length > 0;
  const sinceUs = measuredSince(story) ?? 0;
  const last = works.all
    .filter(({ node, opener }) => node !== undefined && opener.atUs >= sinceUs && opener.sequence > round)
    .slice(-MAX_WORKS)
    .toReversed();
  const all = [isNews, isDelivery].flatMap((matches) => last.filter(matches));
  const firsts = groupBy(all, triggerOf).map(([work]) => ({ work }));
  yield* firsts.slice(0, Math.max(0, MAX_SHOWN - found.size));
}
