/* Figure 2's rules for the receiver of AppendEntries, and Figure 13's for InstallSnapshot. */
import type { Replied } from '@lockstep/test-harness/explain';
import type { Request } from './messages.ts';
import type { Handling, Model, Server } from './model.ts';
import { brokenPromise } from './promises.ts';
import { say } from './words.ts';

/** Widens a server's bounds when a current leader's request arrives. */
export function mayAccept(model: Model, server: Server, { kind, term, commit = 0, last }: Request): void {
  // A follower may drop what this leader lacks, even before a request conflicts with it.
  const leaders = { index: Infinity, term };
  server.atLeast = model.tree.common(server.atLeast, leaders);
  server.durable = model.tree.common(server.durable, leaders);
  server.exactly = undefined;
  server.settled = Math.max(
    server.settled,
    Math.min(kind === 'snapshot' ? Infinity : commit, last?.index ?? 0),
  );
  // Waiting requests may be handled in any order.
  const waiting = [...server.handling.values()].map(({ request }) => request);
  for (const { prev, last: end } of waiting.sort((a, b) => (a.prev?.index ?? 0) - (b.prev?.index ?? 0)))
    if (prev && end && model.mayHave(server, prev)) model.allow(server, end);
}

/** Checks an accepted request, and narrows the server's bounds. */
export function accepts(model: Model, server: Server, handling: Handling, at: Replied): void {
  const { tree } = model;
  const { term, prev, last, isPiece } = handling.request;
  if (prev === undefined || last === undefined || isPiece === true) return;
  if (!model.mayHave(handling, prev) && !model.mayHave(server, prev)) {
    const own = server.atMost.map((log) => model.showInstead(log, prev));
    const summary = say('wrong/accepted', { node: server.id, prev: model.show(prev), own });
    // Some solutions don't check heartbeats, and don't act on them either.
    const isOver = (): boolean => model.mayHave(server, prev);
    return model.report({
      title: 'consistency check skipped',
      at,
      summary,
      rule: say('rule/accepted', {}),
      steps: [server.acknowledged],
      ...(last.index === prev.index && { isOver }),
    });
  }
  // A later leader may have replaced these entries before the reply left.
  if (server.offeredTerm > term) return;
  server.atMost = server.atMost.filter((log) => tree.has(log, last));
  model.allow(server, last);
  if (last.index > server.atLeast.index) server.atLeast = last;
  if (last.index >= server.durable.index) {
    if (last.index > server.durable.index || server.shorter || server.crashSince(server.acknowledged))
      server.acknowledged = at;
    [server.durable, server.shorter] = [last, undefined];
  } else if (last.index < (server.shorter?.index ?? Infinity)) server.shorter = { at, index: last.index };
}

/** Checks a rejected request of the current term. */
export function rejects(model: Model, server: Server, handling: Handling, at: Replied): void {
  const { tree } = model;
  const { kind, term, prev } = handling.request;
  if (kind !== 'append' || prev === undefined || server.offeredTerm > term) return;
  // A leader may call all servers, and ignore its own request.
  if (at.call.node === server.id) return;
  // Some solutions reject a request that a newer one has overtaken.
  if (prev.index < server.settled || (server.accepted?.call.event ?? 0) >= at.call.event) return;
  if (!tree.has(handling.atLeast, prev) || !tree.has(server.atLeast, prev)) return;
  const values = { node: server.id, prev: model.show(prev) };
  const promise =
    prev.index === 0
      ? { summary: say('wrong/rejected the start', values) }
      : brokenPromise(model, server, tree.at(prev, prev.index - 1), say('rule/rejected', {}), (entry) =>
          say('wrong/rejected', { ...values, entry }),
        );
  const isOver = (): boolean => server.shorter === undefined && (server.accepted?.atMs ?? 0) > at.atMs;
  // A rejection does no damage, but after a crash or a shorter request it can reveal some.
  const isLoss =
    prev.index > (server.crashSince(server.acknowledged) ? 0 : (server.shorter?.index ?? Infinity));
  model.report({
    title: isLoss ? 'acknowledged entries lost' : 'matching request rejected',
    at,
    ...promise,
    isOver,
  });
}
