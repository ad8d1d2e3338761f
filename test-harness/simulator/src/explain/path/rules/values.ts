import { say } from '../../../trace/words.ts';
import type { Clue, Story } from '../story.ts';
import { factsOf, messageOf, type Work } from '../../../trace/works.ts';

/** Finds the first appearance of each state or observation that mentions one of the violation's values. */
export function* values({ tokens, works }: Story): Iterable<Clue> {
  const known = new Set<string>();
  for (const work of works.all) {
    const facts = factsOf(work).filter((fact) => tokens.areIn(fact) && !known.has(fact));
    for (const fact of facts) known.add(fact);
    if (facts.length > 0) yield { work };
  }
}

/**
 * Finds duplicate messages that contain one of the violation's values. A preview may omit the value. In that case,
 * this picks the most delayed duplicate that mentions another part of the violation, such as the key.
 */
export function copies(story: Story): Clue[] {
  const { tokens, works } = story;
  if (!tokens.areUnique) return [];
  const arrivedUs = new Map<string, number>();
  const late: (readonly [byUs: number, work: Work])[] = [];
  for (const work of works.all) {
    const { kind, message, atUs } = work.opener;
    if (kind !== 'deliver' || message === undefined) continue;
    const beforeUs = arrivedUs.get(message);
    if (beforeUs === undefined) arrivedUs.set(message, atUs);
    else late.push([atUs - beforeUs, work]);
  }
  const about = (names: readonly string[]): Clue[] =>
    late.flatMap(([, work]) => {
      const token = names.find((one) => work.opener.text.includes(one));
      return token === undefined ? [] : [{ work, says: say('a second time', { token }) }];
    });
  const clues = about(tokens.all);
  if (clues.length > 0) return clues;
  const names = story.values.filter((text) => /^[\w/.-]+$/.test(text) && !works.nodes.includes(text));
  late.sort(([one], [other]) => other - one);
  return about(names.map((name) => `"${name}"`))
    .filter(({ work }) => work !== undefined && messageOf(work)?.isReply !== true)
    .slice(0, 1);
}
