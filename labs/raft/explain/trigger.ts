import type { NodeId } from '@lockstep/api';
import {
  deliveriesOf,
  describeCall,
  describeMessage,
  factsOf,
  messageAt,
  observationsOf,
  paragraph,
  quote,
  restartOf,
} from '@lockstep/test-harness/explain';
import type { Finding, Received, Returned } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { show } from '../src/commands.ts';
import type { LogRun } from './leads.ts';
import { say } from './words.ts';

/** Shows the message that made a server break a safety rule. If it applied an entry, shows where that came from. */
export function trigger(run: LogRun): Finding[] {
  const { kind, property, node = '' } = run.violation;
  if (kind !== 'safety' || property === 'contract') return [];
  const message = messageAt(run, node, run.endMs);
  const reply = factsOf(run, 'replied').findLast(({ received }) => received === message);
  const isMiscount = message?.kind === 'returned' && property.endsWith('needs a majority');
  const handling = [
    message && describeMessage(message),
    reply && say('its reply', { reply: quote(reply.value) }),
  ];
  return [...paragraph(handling), ...(isMiscount ? [] : describeOrigin(run, node, message))];
}

/** Shows the snapshot just before a wrongly applied entry, and the last message that brought the entry. */
function describeOrigin(run: LogRun, node: NodeId, message: Received | Returned | undefined): Finding[] {
  const index = run.violation.phrase?.values['index'];
  const applied = observationsOf(run, 'applied').findLast(
    (one) => one.node === node && one.atMs === run.endMs && one.seen.index === index,
  );
  const snapshot = [...observationsOf(run, 'compacted'), ...observationsOf(run, 'restored')].findLast(
    (one) => one.node === node && one.seen.index + 1 === index,
  );
  const { command = '' } = applied?.seen ?? {};
  const sources = applied === undefined ? [] : deliveriesOf(run, command, node);
  const source = sources.at(-1) === message ? undefined : sources.at(-1);
  const id = snapshot?.seen.kind === 'restored' ? 'restored a snapshot' : 'took a snapshot';
  const values = { node, value: show(command), count: sources.length };
  return paragraph(
    [
      snapshot && say(id, { node, index: snapshot.seen.index, at: formatMs(snapshot.atMs) }),
      source && say('source', { ...values, at: formatMs(source.atMs), call: describeCall(source.call) }),
    ],
    [snapshot, source],
  );
}

/** Puts the last snapshot that the failing server restored into the timeline. */
export function lastSnapshot(run: LogRun): Finding[] {
  const last = observationsOf(run, 'restored').findLast(
    ({ node, atMs }) => node === run.violation.node && atMs < run.endMs,
  );
  return last === undefined || run.violation.kind === 'liveness' || restartOf(run, last.node, last.atMs)
    ? []
    : [{ events: [last] }];
}
