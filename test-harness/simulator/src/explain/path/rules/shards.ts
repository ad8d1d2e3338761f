import type { Value } from '@lockstep/sentences';
import { isPhrase } from '../../../trace/bounded.ts';
import { valuesNamed } from '../../../trace/hints.ts';
import { textsIn } from '../../../trace/news.ts';
import { firstOfEach, type Clue, type Found, type Story } from '../story.ts';
import { insideOf, messageOf, type Work } from '../../../trace/works.ts';

/** How many messages about a missing shard we show. */
const MAX_SHOWN = 4;

/** A numeric field in the preview of a value: `shard: 3`, or `shard 3` in an operation. */
const FIELD = /\b(\w+):? (\d+)/g;

/**
 * Shows which group owned a shard. It finds the changes that one group made at the request of another group, such as
 * transfers and transaction steps. It also finds the last reassignment that an administrator saw.
 */
export function* ownership(story: Story, found: Found): Iterable<Clue> {
  const { works, groups, hints } = story;
  const { sharding } = hints;
  if (sharding === undefined || !groups.areSeveral) return;
  const known = [...found.keys()];
  const last = Math.max(...known.map(({ opener }) => opener.sequence));
  const shards = new Set(known.flatMap((work) => shardsOf(story, work)));
  const involved = new Set(known.flatMap((work) => [groups.of(work.node), groups.of(messageOf(work)?.from)]));
  const isAbout = (work: Work): boolean => {
    const named = shardsOf(story, work);
    return named.length === 0 || shards.size === 0 || named.some((shard) => shards.has(shard));
  };
  const isReassignment = (work: Work): boolean =>
    work.events.some(({ kind, phrase }) => {
      const answer = phrase?.values['answer'];
      return kind === 'observe' && isPhrase(answer) && answer.id === sharding.reassigned;
    });
  const isChange = (work: Work): boolean =>
    groups.isBetween(work) && involved.has(groups.of(work.node)) && insideOf(work).length > 0;
  const earlier = works.all.filter(({ opener }) => opener.sequence <= last).toReversed();
  yield {
    work: earlier.find((work) => groups.of(work.node) === undefined && isReassignment(work) && isAbout(work)),
  };
  for (const work of earlier) if (isChange(work) && isAbout(work)) yield { work };
}

/** Finds the last messages between groups about the shard that a client is waiting for. */
export function missingShards(story: Story): Clue[] {
  const { violation, works, groups } = story;
  const shards = new Set(shardsIn(story, [violation.phrase ?? violation.text]));
  if (shards.size === 0) return [];
  const matches = (work: Work): boolean =>
    groups.isBetween(work) && shardsOf(story, work).some((shard) => shards.has(shard));
  return firstOfEach(works.all.toReversed(), MAX_SHOWN, matches).map((work) => ({ work }));
}

function shardsOf(story: Story, work: Work): string[] {
  const inside = insideOf(work).map((text) => story.phrases.of(text));
  return shardsIn(story, [...work.events.map(({ phrase, text }) => phrase ?? text), ...inside]);
}

/** Finds shard numbers in a sentence's own values, and in the previews of messages, commands and operations. */
function shardsIn({ hints: { sharding } }: Story, value: Value): string[] {
  if (sharding === undefined) return [];
  const own = valuesNamed(sharding.field, value).filter((shard) => typeof shard === 'number');
  const previewed = textsIn(value).flatMap((text) => [...text.matchAll(FIELD)]);
  return [
    ...own.map(String),
    ...previewed.flatMap(([, name, shard = '']) => (name === sharding.field ? [shard] : [])),
  ];
}
