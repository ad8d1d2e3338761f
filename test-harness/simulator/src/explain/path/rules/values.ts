import type { Clue, Story } from '../story.ts';
import { factsOf } from '../../../trace/works.ts';

/** Finds the first appearance of each state or observation that mentions one of the violation's values. */
export function* values({ tokens, works }: Story): Iterable<Clue> {
  const known = new Set<string>();
  for (const work of works.all) {
    const facts = factsOf(work).filter((fact) => tokens.areIn(fact) && !known.has(fact));
    for (const fact of facts) known.add(fact);
    if (facts.length > 0) yield { work };
  }
}
