import type { NodeId } from '@lockstep/api';
import type { Lead, Occurrence } from './leads.ts';
import type { CallHistory, Exchange } from './call-history.ts';

/** Matches a numeric field, or a string that is long enough to be an id. */
const IDENTIFIER = /\w+: \d+(?=[,}])|"[\w.:/-]{8,}"/g;

/** Returns the call whose reply reached a node at this instant. */
export function replyAt({ exchanges }: CallHistory, { node, atMs }: Occurrence): Exchange | undefined {
  return exchanges.findLast(({ from, returnedMs }) => from === node && returnedMs === atMs);
}

/** Leaves out the waiting nodes' calls for other keys, unless none of their calls shows the key. */
export function forKey(
  calls: readonly Exchange[],
  { key, waiting = [] }: Lead & { readonly kind: 'stall' },
): readonly Exchange[] {
  if (key === undefined) return calls;
  const quoted = JSON.stringify(key);
  const kept = calls.filter(({ from, request }) => !waiting.includes(from) || request.includes(quoted));
  return kept.some(({ from }) => waiting.includes(from)) ? kept : calls;
}

/** Returns a server and its replicas: the nodes that it exchanges calls with outside the service's scope. */
export function replicasOf({ exchanges }: CallHistory, node: NodeId, scope: string): NodeId[] {
  const below = exchanges.filter((one) => one.scope !== scope);
  const near = (nodes: ReadonlySet<NodeId>): Set<NodeId> =>
    new Set([
      ...nodes,
      ...below.flatMap(({ from, to }) => (nodes.has(from) || nodes.has(to) ? [from, to] : [])),
    ]);
  // Two followers may know each other only through their leader.
  return [...near(near(new Set([node])))].sort();
}

/** Returns the calls between the servers of a service in a period, without those whose reply names another server. */
export function callsBetweenServers(
  { exchanges }: CallHistory,
  scope: string,
  sinceMs: number,
  untilMs = Infinity,
): Exchange[] {
  const inScope = exchanges.filter((one) => one.scope === scope);
  const servers = [...new Set(inScope.map(({ to }) => to))];
  return inScope
    .filter(({ from, sentMs }) => servers.includes(from) && sentMs >= sinceMs && sentMs <= untilMs)
    .filter(({ reply }) => !servers.some((server) => reply?.text.includes(`"${server}"`)));
}

/**
 * Returns the calls that carried a value, and the later calls that have the same leading numbers or ids as one of
 * them. Such calls are about the same transfer or transaction.
 *
 * @param texts all occur in a request that carries the value.
 */
export function callsAbout(calls: readonly Exchange[], texts: readonly string[]): Exchange[] {
  const carriers = new Set(calls.filter(({ request }) => texts.every((text) => request.includes(text))));
  const idOf = ({ request }: Exchange): string => request.split('[', 1)[0]?.match(IDENTIFIER)?.join() ?? '';
  const ids = new Set([...carriers].map(idOf).filter((id) => id !== ''));
  const [{ sentMs: firstMs } = { sentMs: Infinity }] = carriers;
  return calls.filter((one) => one.sentMs >= firstMs && (carriers.has(one) || ids.has(idOf(one))));
}
