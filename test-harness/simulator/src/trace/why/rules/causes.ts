import { firstOfEach, idOf, newsOf, type Clue, type Found, type Story } from '../story.ts';
import { factsOf, insideOf, messageOf, type Work } from '../works.ts';

/** How far a chain of causes is followed. */
const MAX_CHAIN = 200;

/** "What led there?": back from each moment through messages, timers and writes; what is far off explains less. */
export function* causes(story: Story, found: Found): Iterable<Clue> {
  for (const moment of found.keys()) {
    const chain = chainTo(story, found, moment);
    // What the message says that set off a moment matters even if nothing came of it that one sees.
    const first = [moment, ...chain].find((work) => messageOf(work) !== undefined);
    const telling = chain.filter((work) => messageOf(work) !== undefined || newsOf(story, work).length > 0);
    for (const [distance, work] of telling.entries())
      yield { work, worth: (isMinor(story, work, work === first) ? 0.1 : 1) / (1 + distance / 4) };
  }
}

/** "What came while a node wrote?": it may have counted what it was told before its own disk was ready. */
export function* overlaps({ works }: Story, found: Found): Iterable<Clue> {
  for (const moment of found.keys()) {
    const begun = moment.opener.kind === 'disk-done' ? works.causeOf(moment)?.opener.sequence : undefined;
    if (begun === undefined) continue;
    const isBetween = ({ opener }: Work): boolean =>
      opener.sequence > begun && opener.sequence < moment.opener.sequence;
    const heard = works
      .ofNode(moment.node)
      .filter((work) => isBetween(work) && messageOf(work) !== undefined);
    for (const work of firstOfEach(heard, 2)) yield { work };
  }
}

function chainTo(story: Story, found: Found, moment: Work): Work[] {
  const chain: Work[] = [];
  let after = moment;
  let work: Work | undefined = moment;
  while (work !== undefined && chain.length < MAX_CHAIN) {
    // Where an operation is called, and none returns, begins a story: what its client did before is another one.
    const said = found.get(work)?.said ?? [];
    if (said.length > 0 && said.every((one) => idOf(one) === 'trace/calls')) break;
    const cause: Work | undefined = causeOf(story, work, after);
    if (cause !== undefined) chain.push(cause);
    [after, work] = [work, cause];
  }
  return chain;
}

/** The cause of a work, behind a timer: where the node got what it then repeats in the work after it. */
function causeOf({ works }: Story, work: Work, after: Work): Work | undefined {
  const { kind, sequence } = work.opener;
  // What the test does to a node has no cause in the run.
  if (['boot', 'control', 'crash', 'fault'].includes(kind)) return undefined;
  if (kind !== 'timer') return works.causeOf(work);
  const facts = new Set(insideOf(work).length > 0 ? [] : factsOf(after));
  return works.lastOf(work.node, (one) => factsOf(one).some((fact) => facts.has(fact)), sequence);
}

/** True if a work has changed nothing, or nothing that the failure is about. */
function isMinor(story: Story, work: Work, isFirst: boolean): boolean {
  const { tokens, groups, phrases } = story;
  const news = newsOf(story, work);
  if (tokens.areUnique && !news.some((text) => tokens.areIn(text))) return true;
  if (news.length === 0) return !isFirst;
  // Below a service, followers only store what their leader has.
  const isCopy = groups.isCopy(messageOf(work));
  return isCopy && insideOf(work).every((text) => idOf(phrases.of(text)) === 'trace/stores');
}
