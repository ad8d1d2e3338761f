import { groupBy } from '../../../trace/group-by.ts';
import { idOf, isJudgedCall, newsOf, triggerOf, type Clue, type Found, type Story } from '../story.ts';
import { factsOf, insideOf, messageOf, type Work } from '../../../trace/works.ts';

/** The maximum length of a chain of causes. */
const MAX_CHAIN = 200;

/** Traces each work item back through messages, timers and writes. More distant causes get less weight. */
export function* causes(story: Story, found: Found): Iterable<Clue> {
  for (const moment of found.keys()) {
    const chain = chainTo(story, found, moment);
    // Always show the last message before the failure, even if it had no visible effect.
    const first = [moment, ...chain].find((work) => messageOf(work) !== undefined);
    const relevant = chain.filter((work) => messageOf(work) !== undefined || newsOf(story, work).length > 0);
    for (const [distance, work] of relevant.entries())
      yield { work, worth: (isMinor(story, work, work === first) ? 0.1 : 1) / (1 + distance / 4) };
  }
}

/** Finds messages that arrived during a write. The node may have acted on them before the write finished. */
export function* overlaps({ works }: Story, found: Found): Iterable<Clue> {
  for (const write of [...found.keys()].filter(({ opener }) => opener.kind === 'disk-done')) {
    const begun = works.causeOf(write)?.opener.sequence ?? Infinity;
    const during = works
      .ofNode(write.node)
      .filter(({ opener }) => opener.sequence > begun && opener.sequence < write.opener.sequence);
    for (const [work] of groupBy(during.filter(messageOf), triggerOf).slice(0, 2)) yield { work };
  }
}

/** Finds the first appearance of each state or observation that mentions one of the violation's values. */
export function* values({ tokens, works }: Story): Iterable<Clue> {
  const known = new Set<string>();
  for (const work of works.all) {
    const facts = factsOf(work).filter((fact) => tokens.areIn(fact) && !known.has(fact));
    for (const fact of facts) known.add(fact);
    if (facts.length > 0) yield { work };
  }
}

/** Finds the last role change of each server that did more than copy a log. */
export function roles({ works, scopes, isCopy }: Story, found: Found): Clue[] {
  const acts = [...found.keys()].filter((work) => !isCopy(work));
  const actors = new Set(acts.flatMap((work) => [work.node, messageOf(work)?.from]));
  const hasRole = ({ changes }: Work): boolean =>
    changes.some(
      ([, , , name, value, news]) => name.endsWith('/role') && value !== null && news !== undefined,
    );
  // Under a service, an election before the first step is routine.
  const isNews = (work: Work): boolean =>
    !isCopy(work) || acts.some(({ opener }) => opener.atUs < work.opener.atUs);
  // Without a log, the server that took over matters even if it has done nothing since.
  const last = (scopes.length > 0 ? [...actors] : works.nodes).flatMap(
    (node) => works.lastOf(node, hasRole) ?? [],
  );
  return last.filter(isNews).map((work) => ({ work }));
}

function chainTo(story: Story, found: Found, moment: Work): Work[] {
  const chain: Work[] = [];
  // A wrong output leads back through the lab's work to the input behind it.
  const isOutput = moment.events.some((event) => isJudgedCall(event, story.violation));
  let after = moment;
  let work: Work | undefined = moment;
  while (work !== undefined && chain.length < MAX_CHAIN) {
    // Stop where an operation starts. What the client did before that is unrelated.
    const said = found.get(work)?.said ?? [];
    if (said.length > 0 && said.every((one) => idOf(one) === 'trace/calls')) break;
    const cause: Work | undefined = causeOf(story, work, after, isOutput);
    if (cause !== undefined) chain.push(cause);
    [after, work] = [work, cause];
  }
  return chain;
}

/**
 * Returns the cause of a work item. If a timer resends data, its cause is the work item in which the node first
 * received that data.
 */
function causeOf({ works }: Story, work: Work, after: Work, followsWork: boolean): Work | undefined {
  const { kind, sequence, phrase } = work.opener;
  // The test's own actions have no cause in the run.
  if (['boot', 'control', 'crash', 'fault'].includes(kind)) return undefined;
  if (kind !== 'timer' && (followsWork || phrase?.id !== 'trace/worked')) return works.causeOf(work);
  const facts = new Set(insideOf(work).length > 0 ? [] : factsOf(after));
  return works.lastOf(work.node, (one) => factsOf(one).some((fact) => facts.has(fact)), sequence);
}

/** Reports whether a work item changed nothing that is relevant to the failure. */
function isMinor(story: Story, work: Work, isFirst: boolean): boolean {
  const { tokens, isCopy, phrases } = story;
  const news = newsOf(story, work);
  if (tokens.areUnique && !news.some((text) => tokens.areIn(text))) return true;
  if (news.length === 0) return !isFirst;
  // Don't show followers storing the leader's entries. That is routine in a lab that runs on top of a log.
  return isCopy(work) && insideOf(work).every((text) => idOf(phrases.of(text)) === 'trace/stores');
}
