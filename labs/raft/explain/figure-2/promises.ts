/* Describes the earlier messages that a forbidden step contradicts or follows from. */
import type { Value } from '@lockstep/sentences';
import type { Stamp } from '@lockstep/test-harness/explain';
import type { EntryId } from './log-tree.ts';
import { msOf, type Model, type Server } from './model.ts';
import { say } from './words.ts';

interface Description {
  readonly sentence: Value;
  readonly events: readonly (Stamp | undefined)[];
}

/** Says why a server must have more than the log `shown`, and what has happened to it since. */
export function describePromise(model: Model, server: Server, shown: EntryId): Description {
  const { id: node, acknowledged, shorter, durable, atLeast } = server;
  const isConfirmed = server.exactly !== undefined && server.crashSince(acknowledged) !== '';
  if (
    acknowledged === undefined ||
    isConfirmed ||
    model.tree.has(shown, durable) ||
    atLeast.term > durable.term
  )
    return { sentence: say('has had', { node, entry: model.show(atLeast) }), events: [] };
  const crash = server.crashSince(acknowledged);
  const cut = shorter !== undefined && shorter.index <= shown.index ? shorter : undefined;
  const sentence = say('acknowledged', {
    node,
    entry: model.show(durable),
    ms: msOf(acknowledged),
    shorter: cut === undefined ? '' : say('shorter', { ms: msOf(cut.at), index: cut.index + model.origin }),
    crash,
  });
  return { sentence, events: [acknowledged, cut?.at, crash === '' ? undefined : server.crash] };
}

/** Describes the replies that the server may just have counted: its latest, and one from an earlier term. */
export function describeReplies(model: Model, server: Server, isVote: boolean): Description {
  const { latestYes, staleYes, term } = server;
  const stale = staleYes?.term === term && staleYes.at !== latestYes?.at ? staleYes : undefined;
  const replies = [stale, latestYes].flatMap((one) =>
    one && (one.request.kind === 'vote') === isVote ? [one] : [],
  );
  const parts = replies.map(({ at, from, request }) => {
    const values = { from, ms: msOf(at), term: request.term };
    const index = (request.last?.index ?? 0) + model.origin;
    return isVote ? say('got a vote', values) : say('got an acknowledgement', { ...values, index });
  });
  return { sentence: parts, events: replies.map(({ at }) => at) };
}
