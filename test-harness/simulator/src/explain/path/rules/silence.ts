import { firstOfEach, idOf, measuredSince, newsOf, type Clue, type Found, type Story } from '../story.ts';
import { isScalesNote } from '../../../trace/hints.ts';
import { messageOf, type Work } from '../../../trace/works.ts';

/** How many steps we show for a timeout. */
const MAX_SHOWN = 8;

/** The maximum number of crashed nodes to show, and how long before the latest crash we look for other crashes. */
const MAX_DOWN = 4;
const RECENT_US = 60_000_000;

/** How many work items we search, counting from the end of the run. */
const MAX_WORKS = 5_000;

/** Finds the last network fault before the first step, and the last one before the final step. */
export function* network({ works }: Story, found: Found): Iterable<Clue> {
  const sequences = [...found.keys()].map(({ opener }) => opener.sequence);
  for (const at of [Math.min(...sequences), Math.max(...sequences)])
    yield { work: works.lastOf(undefined, 'fault', at) };
}

/**
 * Finds the last message that a node received before its timer fired. Most timers fire because messages have stopped
 * arriving. Before the lab's work, that message usually brought the task or the input.
 */
export function* lastReceived({ works }: Story, found: Found): Iterable<Clue> {
  for (const { node, opener } of found.keys())
    if (opener.kind === 'timer' || opener.phrase?.id === 'trace/worked')
      yield { work: works.lastOf(node, 'deliver', opener.sequence) };
}

/**
 * Shows what the nodes were doing while the test waited. It finds the crashed nodes, the replies to the waiting
 * client, and the last round of any repeating activity.
 */
export function* lastRound(story: Story, found: Found): Iterable<Clue> {
  const { violation, works, groups } = story;
  // If an operation returned, the problem is a wrong answer rather than a missing one.
  const isWrong = [...found.values()].some(({ said }) => said.some((one) => idOf(one) === 'trace/returns'));
  if (isWrong || (violation.node !== undefined && found.size > 0)) return;
  // Look only at the current round, which starts at the last note about sizes. Earlier rounds don't explain this
  // timeout.
  const round = story.trace.findLast(({ phrase }) => isScalesNote(phrase))?.sequence ?? 0;
  const isInRound = ({ opener }: Work): boolean => opener.sequence > round;
  yield* latestCrashes(story)
    .filter(isInRound)
    .map((work) => ({ work }));
  const named = new Set(story.values.flatMap((value) => value.split(/[^\w-]+/)));
  const { areSeveral } = groups;
  const isDelivery = (work: Work): boolean => messageOf(work) !== undefined;
  const isReplyToWaiter = (work: Work): boolean =>
    areSeveral && isDelivery(work) && groups.of(work.node) === undefined && named.has(work.node ?? '');
  const isNews = (work: Work): boolean => newsOf(story, work).length > 0;
  const sinceUs = measuredSince(story) ?? 0;
  const last = works.all
    .filter(({ node, opener }) => node !== undefined && opener.atUs >= sinceUs)
    .filter(isInRound)
    .slice(-MAX_WORKS)
    .toReversed();
  const all = [isReplyToWaiter, isNews, isDelivery].flatMap((matches) => last.filter(matches));
  yield* firstOfEach(all, MAX_SHOWN - found.size).map((work) => ({ work }));
}

/** Returns the most recent crashes of nodes that are still down. */
function latestCrashes({ works }: Story): Work[] {
  const crashes = works.nodes
    .flatMap(
      (node) => works.lastOf(node, ({ opener }) => opener.kind === 'crash' || opener.kind === 'boot') ?? [],
    )
    .filter(({ opener }) => opener.kind === 'crash')
    .sort((a, b) => b.opener.sequence - a.opener.sequence);
  const lastUs = crashes[0]?.opener.atUs ?? 0;
  return crashes.filter(({ opener }) => opener.atUs >= lastUs - RECENT_US).slice(0, MAX_DOWN);
}
