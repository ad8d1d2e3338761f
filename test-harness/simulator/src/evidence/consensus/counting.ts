import type { Sentence } from '@lockstep/sentences';
import type { Lead } from '../leads.ts';
import { formatMs } from '../../text/index.ts';
import type { Exchange } from '../call-history.ts';
import type { Finding } from '../disk-history.ts';
import { groupBy } from '../footprint.ts';
import type { Records } from '../records.ts';
import { say } from '../words.ts';
import { explainTrigger, findingOf, joined } from './messages.ts';
import { Roles } from './roles.ts';

type Miscount = Lead & { readonly kind: 'miscounted' };

/** Shows the message that convinced a server that it had a majority, and suggests how it may have miscounted. */
export function explainMiscount(records: Records, lead: Miscount, nowMs: number): Finding | undefined {
  const { exchanges } = records.calls;
  const { node, text } = lead;
  const roles = new Roles(records.roles);
  const role = roles.at(node);
  if (role === undefined) return undefined;
  const trigger = explainTrigger(exchanges, node, nowMs);
  if (text !== undefined && !role.isLeader)
    return joined([trigger, findingOf([say('applied as a follower', { node })])]);
  const last = exchanges.findLast(({ from, returnedMs }) => from === node && returnedMs === nowMs);
  if (lead.isUnwritten !== undefined) {
    // If the request carried the value, the violation has already said everything.
    if (last === undefined || last.request.includes(text ?? '')) return undefined;
    return joined([trigger, findingOf([describeUnrelated(records, last, lead)])]);
  }
  const term = lead.term ?? role.term;
  const own = exchanges.filter(({ from }) => from === node);
  const stale = describeStale(own, roles, term, text === undefined ? nowMs : role.atMs);
  const first = own.findIndex(({ sentMs, request }) =>
    text === undefined ? roles.at(node, sentMs)?.term === term : request.includes(text),
  );
  const repeats = first < 0 ? undefined : describeRepeats(own.slice(first));
  // A correct server also gets old and repeated replies, so neither rules out the other causes.
  return joined([trigger, findingOf([stale, repeats, describeUsual(roles, term, lead)])]);
}

/** Describes the last reply since `sinceMs` to a request from an earlier term. */
function describeStale(
  own: readonly Exchange[],
  roles: Roles,
  term: number,
  sinceMs: number,
): Sentence | undefined {
  for (const { from: node, to: other, sentMs, returnedMs = -1 } of own.toReversed()) {
    const sentIn = roles.at(node, sentMs)?.term ?? term;
    if (returnedMs >= sinceMs && sentIn < term)
      return say('reply from an old term', { node, other, sentIn, term, at: formatMs(returnedMs) });
  }
  return undefined;
}

/** Reports that the last reply can't have acknowledged the value, because its request didn't carry the value. */
function describeUnrelated(
  { disks }: Records,
  last: Exchange,
  { text, isUnwritten }: Miscount,
): Sentence | undefined {
  // The value could be hidden in a custom encoding, in a truncated part of the request, or in binary data.
  const isVisible = text !== undefined && disks.wasStored(text) && !/…| bytes/.test(last.request);
  if (!isVisible) return undefined;
  return isUnwritten === true || disks.copyOn(last.to, Infinity, text) === undefined
    ? say('not carried', {})
    : undefined;
}

function describeRepeats(calls: readonly Exchange[]): Sentence | undefined {
  const answered = calls.filter(({ returnedMs }) => returnedMs !== undefined);
  for (const link of groupBy(answered, ({ to, method }) => `${to} ${method}`)) {
    const count = link.reduce((sum, { arrivalsMs }) => sum + arrivalsMs.length, 0);
    if (count > 1) return say('answered repeatedly', { other: link[0]?.to ?? '', count });
  }
  return undefined;
}

/** Lists the usual causes. Counts from an earlier term are a suspect only if the server has had such a term. */
function describeUsual(roles: Roles, term: number, { node, text }: Miscount): Sentence | undefined {
  const earlier = roles.of(node).filter((role) => role.term < term && role.term > 0);
  const led = earlier.findLast(({ isLeader }) => isLeader);
  const parts = [say(text === undefined ? 'count the votes' : 'count the copies', { node })];
  if (text === undefined && earlier.length > 0) parts.push(say('old votes', { node }));
  if (text !== undefined && led !== undefined) parts.push(say('old progress', { node, term: led.term }));
  return say('sentences', { parts });
}
