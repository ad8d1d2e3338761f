/* Finds the earlier messages that a forbidden step contradicts or follows from. */
import type { Sentence } from '@lockstep/sentences';
import type { EntryId } from './log-tree.ts';
import type { Breach, Model, Server, Step } from './model.ts';
import { say } from './words.ts';

/**
 * Explains a step in which a server acted as if its log ended at `shown`, although it must have more.
 *
 * @param summarize describes the step, unless a shorter request came before it.
 */
export function brokenPromise(
  model: Model,
  server: Server,
  shown: EntryId,
  rule: Sentence,
  summarize: (entry: Sentence) => Sentence,
): Pick<Breach, 'summary' | 'rule' | 'steps'> {
  const { id: node, acknowledged, shorter, durable, atLeast } = server;
  const crash = server.crashSince(acknowledged);
  const isConfirmed = server.exactly !== undefined && crash !== undefined;
  if (
    acknowledged === undefined ||
    isConfirmed ||
    model.tree.has(shown, durable) ||
    atLeast.term > durable.term
  )
    return { summary: summarize(model.show(atLeast)), rule };
  const cut = shorter !== undefined && shorter.index <= shown.index ? shorter : undefined;
  const steps = [acknowledged, cut?.at, crash];
  if (cut === undefined) return { summary: summarize(model.show(durable)), rule, steps };
  const indexes = { index: durable.index + model.origin, end: cut.index + model.origin };
  return { summary: say('wrong/cut', { node, ...indexes }), rule: say('rule/cut', {}), steps };
}

/** Returns the replies that the server may just have counted: its latest, and one from an earlier term. */
export function countedReplies({ latestYes, staleYes, term }: Server, isVote: boolean): Step[] {
  return [staleYes?.term === term ? staleYes : undefined, latestYes].flatMap((one) =>
    one?.isVote === isVote ? one.at : [],
  );
}
