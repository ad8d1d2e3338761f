/*
 * Finds the earlier messages that a forbidden step contradicts or follows from. An acknowledgement is a promise to keep
 * the entries. If n2 acknowledges index 5, accepts a late request that ends at index 3, and then claims that its log
 * ends there, the mistake isn't the claim: n2 cut its log.
 */
import type { Sentence } from '@lockstep/sentences';
import type { EntryId } from './log-tree.ts';
import type { RuleViolation, Model, Server, Step } from './model.ts';
import { say } from './words.ts';

/** The part of a breach that says why the step was wrong. */
export type Explanation = Pick<RuleViolation, 'summary' | 'rule' | 'steps'>;

/**
 * Explains a step in which a server acted as if its log ended at `apparentEnd`, although it must have more.
 *
 * @param summarize describes the step, given the entry that the server must have. It isn't used if the log was cut.
 */
export function brokenPromise(
  model: Model,
  server: Server,
  apparentEnd: EntryId,
  rule: Sentence,
  summarize: (entry: Sentence) => Sentence,
): Explanation {
  if (!contradictsAcknowledgement(model, server, apparentEnd)) {
    return { summary: summarize(model.show(server.atLeast)), rule };
  }
  const { id: node, acknowledged, shorter, durable } = server;
  const crash = server.crashSince(acknowledged);
  const wasCut = shorter !== undefined && shorter.index <= apparentEnd.index;
  if (!wasCut)
    return { summary: summarize(model.show(durable)), rule, steps: [acknowledged, undefined, crash] };
  return {
    summary: say('wrong/cut', {
      node,
      index: durable.index + model.origin,
      end: shorter.index + model.origin,
    }),
    rule: say('rule/cut', {}),
    steps: [acknowledged, shorter.at, crash],
  };
}

/** Reports whether the server's last acknowledgement is the best proof that its log goes beyond `apparentEnd`. */
function contradictsAcknowledgement(model: Model, server: Server, apparentEnd: EntryId): boolean {
  const { acknowledged, durable, atLeast, exactly } = server;
  if (acknowledged === undefined || model.tree.has(apparentEnd, durable)) return false;
  // The server has described its log since it restarted, so the crash lost nothing, and showing it would mislead.
  if (exactly !== undefined && server.crashSince(acknowledged) !== undefined) return false;
  // Entries that it has appended as a leader are newer than any that it has acknowledged.
  return atLeast.term <= durable.term;
}

/** Returns the replies that the server may just have counted: one from an earlier term, and its latest. */
export function countedReplies(server: Server, kind: 'votes' | 'acknowledgements'): Step[] {
  const { latestYes, staleYes } = server;
  const isVote = kind === 'votes';
  const replies: Step[] = [];
  if (staleYes?.term === server.term && staleYes.isVote === isVote) replies.push(staleYes.at);
  if (latestYes?.isVote === isVote) replies.push(latestYes.at);
  return replies;
}
