import type { Sentence } from '@lockstep/sentences';
import {
  contains,
  deliveriesOf,
  describeCall,
  describeMessage,
  factsOf,
  messageAt,
  observationsOf,
  paragraph,
  roleAt,
} from '@lockstep/test-harness/explain';
import type { Finding, Received, Returned } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { timesLed } from './campaigns.ts';
import type { LogRun } from './leads.ts';
import { say } from './words.ts';

/** Virtual times are whole microseconds. */
const JUST_BEFORE_MS = 0.0005;

/** Shows the message that made a server break a safety rule. If it applied an entry, shows where that came from. */
export function trigger(run: LogRun): Finding[] {
  const { kind, property, node = '' } = run.violation;
  if (kind !== 'safety' || property === 'contract') return [];
  const snapshot = observationsOf(run, 'compacted').findLast((one) => one.node === node);
  const message = messageAt(run, node, run.endMs);
  const applied = observationsOf(run, 'applied').filter((one) => one.node === node && one.atMs === run.endMs);
  // If one event applies several entries, we don't know which one the judge meant.
  const { command, index = 0 } = applied.length === 1 ? (applied[0]?.seen ?? {}) : {};
  const source =
    command === undefined || contains(message?.call.value, command)
      ? undefined
      : deliveriesOf(run, command, node).at(-1);
  return paragraph(
    [
      snapshot !== undefined &&
        (snapshot.atMs === run.endMs || applied.some(({ seen }) => seen.index === snapshot.seen.index + 1)) &&
        say('took a snapshot', { node, index: snapshot.seen.index, at: formatMs(snapshot.atMs) }),
      message && describeMessage(message),
      message && describeTerms(run, message),
      ...(message?.kind === 'returned' && property.endsWith('needs a majority')
        ? describeCounting(run, message)
        : []),
      source && say('last received', { node, index, call: describeCall(source.call) }),
    ],
    [source],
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
