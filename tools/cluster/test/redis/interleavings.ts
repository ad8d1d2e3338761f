import { execute } from '../../src/redis/keyspace.ts';
import { encodeReply } from '../../src/redis/reply.ts';
import type { Reply } from '../../src/redis/reply.ts';
import type { Request } from '../../src/redis/request-reader.ts';
import { STRING_COMMANDS } from '../../src/redis/string-commands.ts';

/** What Redis runs atomically: one command, or a transaction from MULTI to EXEC. */
export type Unit = readonly Request[];

/** A unit with its replies, and the logical times at which its pipeline was sent and answered. */
export interface Answered {
  readonly unit: Unit;
  readonly replies: string;
  readonly sentAt: number;
  readonly answeredAt: number;
}

/** A list is stored as its items with spaces between them. */
type Keys = ReadonlyMap<string, string | undefined>;

/**
 * Searches for one order of all units that explains their replies, and keeps both each connection's order and real
 * time. The model only guides the search: run the order on Redis to confirm it.
 */
export function findOrder(
  connections: readonly (readonly Answered[])[],
  keys: readonly string[],
): readonly Answered[] | undefined {
  const tried = new Set<string>();
  const search = (places: readonly number[], state: Keys): readonly Answered[] | undefined => {
    const heads = connections.map((units, n) => units[places[n] ?? 0]);
    if (heads.every((head) => head === undefined)) return [];
    const name = JSON.stringify([places, [...state]]);
    if (tried.has(name)) return undefined;
    tried.add(name);
    const firstAnswerAt = Math.min(...heads.map((head) => head?.answeredAt ?? Infinity));
    for (const [n, head] of heads.entries()) {
      if (head === undefined || head.sentAt > firstAnswerAt) continue;
      const next = new Map(state);
      if (predict(head.unit, next) !== head.replies) continue;
      const rest = search(places.with(n, (places[n] ?? 0) + 1), next);
      if (rest !== undefined) return [head, ...rest];
    }
    return undefined;
  };
  return search(
    connections.map(() => 0),
    new Map(keys.map((key) => [key, undefined])),
  );
}

function predict(unit: Unit, keys: Map<string, string | undefined>): string {
  if (unit.length === 1) return unit.map((request) => encodeReply(run(request, keys), 2)).join('');
  const replies = unit.slice(1, -1).map((request) => run(request, keys));
  return `+OK\r\n${'+QUEUED\r\n'.repeat(replies.length)}${encodeReply(replies, 2)}`;
}

function run([name = '', ...args]: Request, keys: Map<string, string | undefined>): Reply {
  const command = STRING_COMMANDS[name];
  if (command === undefined) return runOnList(name, args, keys);
  const { replies, written } = execute([{ name, command, args }], keys);
  for (const [key, value] of written) keys.set(key, value);
  return replies[0] ?? null;
}

function runOnList(name: string, [key = '', ...args]: Request, keys: Map<string, string | undefined>): Reply {
  const list = keys.get(key)?.split(' ') ?? [];
  if (name === 'llen') return list.length;
  if (name === 'lindex') return list.at(Number(args[0])) ?? null;
  if (name === 'lrange') return list.slice(Number(args[0]), Number(args[1]) + 1 || undefined);
  keys.set(key, [...list, ...args].join(' '));
  return list.length + args.length;
}
