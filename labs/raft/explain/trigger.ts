import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import {
  deliveriesOf,
  describeCall,
  describeMessage,
  factsOf,
  messageAt,
  observationsOf,
  paragraph,
  quote,
  roleAt,
} from '@lockstep/test-harness/explain';
import type { Finding, Received, Returned } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { show } from '../src/commands.ts';
import { timesLed } from './campaigns.ts';
import type { LogRun } from './leads.ts';
import { say } from './words.ts';

/** Virtual times are whole microseconds. */
const JUST_BEFORE_MS = 0.0005;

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
    message && describeTerms(run, message),
    ...(isMiscount ? describeCounting(run, message) : []),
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

/** Points out that a message belongs to an earlier term than the server that handles it. */
export function describeTerms(run: LogRun, { node, atMs, call }: Received | Returned): Sentence | undefined {
  const [then, now] = [roleAt(run, call.node, call.atMs), roleAt(run, node, atMs - JUST_BEFORE_MS)];
  if (then === undefined || now === undefined || then.term >= now.term) return undefined;
  return say('earlier term', { from: call.node, term: then.term, node, later: now.term });
}

/** Lists the replies that a server may have counted, although they can't add to its majority. */
function describeCounting(run: LogRun, { node, atMs, call }: Returned): (Sentence | undefined)[] {
  const replies = factsOf(run, 'returned').filter(
    (one) => one.node === node && one.isInTime && one.call.method === call.method,
  );
  const count = replies.length - 1 - replies.findLastIndex((one) => one.call.to !== call.to);
  const sinceMs = roleAt(run, node, atMs - JUST_BEFORE_MS)?.atMs ?? 0;
  const old = replies.findLast(
    (one) => one.atMs >= sinceMs && one.atMs < atMs && describeTerms(run, one) !== undefined,
  );
  const times = timesLed(run, node);
  return [
    count > 1 && run.servers.length > 3 ? say('same peer', { node, count, from: call.to }) : undefined,
    old && say('old reply', { node, from: old.call.to, at: formatMs(old.atMs) }),
    times > 1 ? say('led often', { node, times }) : undefined,
  ];
}
