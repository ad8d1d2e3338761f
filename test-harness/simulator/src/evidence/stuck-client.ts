import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Lead } from './leads.ts';
import { formatMs } from '../text/index.ts';
import type { Exchange } from './call-history.ts';
import type { Finding } from './disk-history.ts';
import { listNodes } from './list-nodes.ts';
import type { Records, Role } from './records.ts';
import { forKey, replicasOf, replyAt } from './service-calls.ts';
import { describeExchange } from './stall.ts';
import { say } from './words.ts';

/** Quotes the reply that ended a client's operation, and says how the server had changed since an earlier time. */
export function explainReply(
  { calls, boots, roles }: Records,
  { returned, sinceMs = Infinity }: Lead & { readonly kind: 'reply' },
): Finding | undefined {
  const call = replyAt(calls, returned);
  if (call?.reply === undefined) return undefined;
  const { to: node, reply } = call;
  const isBetween = (one: Pick<Role, 'node' | 'atMs'>): boolean =>
    one.node === node && one.atMs > sinceMs && one.atMs <= reply.sentMs;
  const [boot, elected] = [
    boots.findLast(isBetween),
    roles.findLast((one) => one.isLeader && isBetween(one)),
  ];
  const parts = [say('last reply', { call: describeExchange(call) })];
  if (boot !== undefined) parts.push(say('restarted in between', { node, at: formatMs(boot.atMs) }));
  else if (elected !== undefined) parts.push(say('elected in between', { node, at: formatMs(elected.atMs) }));
  return { sentence: say('sentences', { parts }), events: [{ node, atMs: reply.sentMs }] };
}

/** Says whether a waiting client was asking the leader, and which disks have the value that it needs. */
export function explainStuckClient(
  records: Records,
  lead: Lead & { readonly kind: 'stall' },
  nowMs: number,
): Finding | undefined {
  const { sinceMs, waiting = [], key, text, ifRejected } = lead;
  const { exchanges } = records.calls;
  const halfwayMs = (sinceMs + nowMs) / 2;
  const late = forKey(
    exchanges.filter(({ from, sentMs }) => waiting.includes(from) && sentMs >= halfwayMs),
    lead,
  );
  const isClient = ({ from }: Exchange): boolean => !exchanges.some(({ to }) => to === from);
  const last = late.at(-1);
  if (last === undefined || !isClient(last)) return undefined;
  if (key !== undefined && isHeldBack(exchanges, waiting, key, sinceMs))
    return { sentence: say('key not sent', { nodes: listNodes(waiting), key }), events: [] };
  const own = late.filter(({ from }) => from === last.from);
  const groups = [...new Set(own.toReversed().map(({ to }) => to))].map((to) =>
    replicasOf(records.calls, to, last.scope),
  );
  const leaders = groups
    .flatMap((group) => leaderAmong(records, group) ?? [])
    .filter(({ atMs }) => atMs <= halfwayMs);
  // If the client tries several groups, a leader that it avoids is the best clue.
  const leader = leaders.find(({ node }) => !own.some(({ to }) => to === node)) ?? leaders[0];
  const advice = text === undefined && ifRejected !== undefined ? [ifRejected] : [];
  const parts = [
    ...(leader === undefined ? [] : describeLeader(leader, own, last.from, advice)),
    ...(text === undefined ? [] : describeHolders(records, text, listNodes(groups.flat()))),
  ];
  return parts.length === 0 ? undefined : { sentence: say('sentences', { parts }), events: [] };
}

/** True if the clients have stopped sending requests for this key, but still send requests for other keys. */
function isHeldBack(
  exchanges: readonly Exchange[],
  clients: readonly NodeId[],
  key: string,
  sinceMs: number,
): boolean {
  const own = exchanges.filter(({ from }) => clients.includes(from));
  const last = own.findLast(({ request }) => request.includes(JSON.stringify(key)));
  if (last === undefined || (last.returnedMs ?? Infinity) >= sinceMs) return false;
  const recent = own.filter(({ sentMs }) => sentMs >= sinceMs);
  // A truncated request may contain the key. We assume that a request with no strings only asks which server to use.
  return (
    recent.some(({ request }) => request.includes('"')) &&
    !recent.some(({ request }) => request.includes('…'))
  );
}

/** Returns the role of the running server that leads the highest term, if there is one. */
function leaderAmong({ roles, crashes }: Records, group: readonly NodeId[]): Role | undefined {
  // A server that is cut off may have a higher term than the leader, so only leaders' terms count.
  const [leader] = roles
    .filter(({ node, isLeader }) => isLeader && group.includes(node))
    .sort((a, b) => b.term - a.term);
  if (leader === undefined || roles.findLast(({ node }) => node === leader.node)?.isLeader !== true)
    return undefined;
  return crashes.some(({ node, atMs }) => node === leader.node && atMs >= leader.atMs) ? undefined : leader;
}

function describeLeader(
  { node, term, atMs }: Role,
  calls: readonly Exchange[],
  client: NodeId,
  ifRejected: readonly Sentence[],
): Sentence[] {
  const values = { node, term, at: formatMs(atMs), client };
  const asked = calls.filter(({ to }) => to === node);
  // A client that is waiting for one reply has no reason to ask another server.
  if (asked.length === 0) return calls.length > 1 ? [say('leader not asked', values)] : [];
  return [say('leader since', values), ...(asked.some(({ reply }) => reply !== undefined) ? ifRejected : [])];
}

/** Says which servers store a value. Returns nothing if a majority of `group` stores it. */
function describeHolders({ calls, disks }: Records, value: string, group: readonly NodeId[]): Sentence[] {
  const servers = [...new Set(calls.exchanges.map(({ to }) => to))].sort();
  const nodes = servers.filter((node) => disks.copyOn(node, Infinity, value) !== undefined);
  const own = nodes.filter((node) => group.includes(node));
  if (2 * own.length > group.length || !disks.wasStored(value)) return [];
  if (own.length > 0) return [say('held by a minority', { value, nodes: own, group })];
  return [nodes.length === 0 ? say('on no disk', { value }) : say('held elsewhere', { value, nodes, group })];
}
