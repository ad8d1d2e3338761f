import type { Sentence } from '@lockstep/linearizability';
import type { Lead } from '../../suite/verdict.ts';
import type { Exchange } from '../call-history.ts';
import type { Finding } from '../disk-history.ts';
import { groupBy } from '../footprint.ts';
import type { Records } from '../records.ts';
import { say } from '../words.ts';
import { explainTrigger, findingOf, joined } from './messages.ts';
import { Roles } from './roles.ts';

type Miscount = Lead & { readonly kind: 'miscounted' };

/** Shows the message that made a server believe in a majority, and says what may be wrong with its count. */
export function explainMiscount(records: Records, lead: Miscount, nowMs: number): Finding | undefined {
  const { exchanges } = records.calls;
  const { node, text } = lead;
  const roles = new Roles(records.roles);
  const role = roles.at(node);
  if (role === undefined) return undefined;
  const trigger = explainTrigger(exchanges, node, nowMs);
  if (text !== undefined && !role.isLeader)
    return joined([trigger, findingOf([say('applied as a follower', { node })])]);
  const term = lead.term ?? role.term;
  const enteredMs = roles.of(node).findLast((one) => one.term < term)?.atMs ?? 0;
  const own = exchanges.filter(({ from, sentMs }) => from === node && sentMs >= enteredMs);
  const current = own.filter(({ sentMs, request }) =>
    text === undefined ? roles.at(node, sentMs)?.term === term : request.includes(text),
  );
  const last = exchanges.findLast(({ from, returnedMs }) => from === node && returnedMs === nowMs);
  const sentIn = last === undefined ? term : (roles.at(node, last.sentMs)?.term ?? term);
  const hint =
    sentIn < term
      ? say('reply from an old term', { node, sentIn, term })
      : (describeUnrelated(last, lead) ?? describeRepeats(current, lead) ?? describeUsual(roles, term, lead));
  return joined([trigger, findingOf([hint])]);
}

/** Reports that the last reply can't have acknowledged the value, because its request didn't carry the value. */
function describeUnrelated(
  last: Exchange | undefined,
  { text, isUnwritten }: Miscount,
): Sentence | undefined {
  if (last === undefined || text === undefined || isUnwritten !== true) return undefined;
  // The value could be hidden in a truncated part of the request, or in binary data.
  return last.request.includes(text) || /…| bytes/.test(last.request) ? undefined : say('not carried', {});
}

function describeRepeats(calls: readonly Exchange[], { node, isUnwritten }: Miscount): Sentence | undefined {
  if (isUnwritten !== undefined) return undefined;
  const answered = calls.filter(({ returnedMs }) => returnedMs !== undefined);
  for (const link of groupBy(answered, ({ to, method }) => `${to} ${method}`)) {
    const count = link.reduce((sum, { arrivalsMs }) => sum + arrivalsMs.length, 0);
    if (count > 1) return say('answered repeatedly', { node, other: link[0]?.to ?? '', count });
  }
  return undefined;
}

/** Lists the usual causes. Counts from an earlier term are a suspect only if the server has had such a term. */
function describeUsual(
  roles: Roles,
  term: number,
  { node, text, isUnwritten }: Miscount,
): Sentence | undefined {
  if (isUnwritten !== undefined) return undefined;
  const earlier = roles.of(node).filter((role) => role.term < term && role.term > 0);
  const led = earlier.findLast(({ isLeader }) => isLeader);
  const parts = [say('size of a majority', {})];
  if (text === undefined && earlier.length > 0) parts.push(say('old votes', { node }));
  if (text !== undefined && led !== undefined) parts.push(say('old progress', { node, term: led.term }));
  return say('sentences', { parts });
}
