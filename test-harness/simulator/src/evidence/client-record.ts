import { cut } from '../trace/bounded.ts';
import { detailOf } from '../trace/detail.ts';
import type { CallHistory, Exchange } from './call-history.ts';

/** A string or a number that is long enough to be a client's random id. The tests' values are in angle brackets. */
const ID = /(?<=")[\w.:/-]{8,}(?=")|(?<=: )[\d.]{8,}/g;
/** A field with a number, such as `session: 1`. */
const FIELD = /\w+: \d+/g;

/** How much of a record a sentence quotes. */
const QUOTED_CHARACTERS = 160;

/**
 * Finds what a stored state says about the client that sent a request. The client's id is either in the request, or
 * in the earlier request that opened its session. An id counts only if no other client has sent it.
 */
export function findClientRecord(
  { exchanges }: CallHistory,
  { from, scope, request }: Exchange,
  state: unknown,
): { readonly id: string; readonly record: string } | undefined {
  const inScope = exchanges.filter((one) => one.scope === scope);
  const servers = new Set(inScope.map(({ to }) => to));
  const others = inScope.filter((one) => one.from !== from && !servers.has(one.from));
  const fields = new Set(request.match(FIELD));
  const opening = inScope.find(
    (one) => one.from === from && one.reply?.text.match(FIELD)?.some((field) => fields.has(field)) === true,
  );
  for (const id of `${request} ${opening?.request ?? ''}`.match(ID) ?? []) {
    const record = others.some((one) => one.request.includes(id)) ? undefined : recordWith(state, id);
    if (record !== undefined) return { id, record };
  }
  return undefined;
}

/** Formats the innermost array, object or property that has this id. */
function recordWith(value: unknown, id: string): string | undefined {
  if (typeof value === 'string') {
    // The state may be serialized.
    const at = value.indexOf(id);
    return at < 0 ? undefined : cut(`…${value.slice(at, at + QUOTED_CHARACTERS)}`, QUOTED_CHARACTERS);
  }
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return undefined;
  for (const [key, item] of Object.entries(value)) {
    if (key === id) return detailOf({ [key]: item }, QUOTED_CHARACTERS);
    if (item === id || item === Number(id)) return detailOf(value, QUOTED_CHARACTERS);
    const record = recordWith(item, id);
    if (record !== undefined) return record;
  }
  return undefined;
}
