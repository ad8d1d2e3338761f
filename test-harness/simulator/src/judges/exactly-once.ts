import type { NodeId } from '@lockstep/api';
import { spanOf } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import type { Judge, Observation } from '../suite/types.ts';
import type { Occurrence, Violation } from '../suite/verdict.ts';
import { broken, say } from '../suite/words.ts';

/** An observation in the form that {@link exactlyOnce} needs. */
export type AppendEvent =
  /** A client is about to append a text to a key. The judge follows it if it's a token that nobody else writes. */
  | {
      readonly kind: 'append';
      readonly id: string;
      readonly client: string;
      readonly key: string;
      readonly token: string;
    }
  /** A key is overwritten, so its tokens may disappear. Give the `value` unless the test chooses all values. */
  | { readonly kind: 'overwrite'; readonly key: string; readonly value?: string }
  | { readonly kind: 'get'; readonly id: string; readonly client: string; readonly key: string }
  | { readonly kind: 'appended'; readonly id: string }
  | { readonly kind: 'read'; readonly id: string; readonly value: string };

interface Get {
  readonly node: NodeId | undefined;
  readonly client: string;
  readonly key: string;
  /** The position of the call among all observations. Times can't order events, because they may be equal. */
  readonly call: number;
  readonly callMs: number;
}

interface Append extends Get {
  readonly token: string;
  ret: number;
  retMs?: number;
}

/** Matches the tokens in a value. */
const TOKEN = /<[^<>]*>/g;
const ONE_TOKEN = /^<[^<>]*>$/;
const BRACKET = /[<>]/;

/** Wraps a text as a token. */
export function tokenOf(text: string): string {
  return `<${text}>`;
}

/**
 * Checks that each append takes effect exactly once:
 * - A token occurs at most once in any value that is read.
 * - Once an append has returned, every later read contains its token, unless the key is overwritten at some point.
 * - A token comes after the tokens of all appends that returned before it was called.
 *
 * Each value is checked on its own, without a search, so this is an independent check on linearizability.
 *
 * Clients may write other texts too, as a solution's lock does. The judge ignores a text without angle brackets. After
 * any other text that isn't one new token, it ignores the key: a client's own repeat would look like the store's.
 */
export function exactlyOnce<Seen extends Observation>(
  read: (seen: Seen) => AppendEvent | readonly AppendEvent[] | undefined,
): Judge<Seen> {
  const appends = new Map<string, Append>();
  const byToken = new Map<string, Append>();
  const byKey = new Map<string, Append[]>();
  const gets = new Map<string, Get>();
  const writes = new Writes();
  let now = 0;
  let nowMs = 0;
  let node: NodeId | undefined;

  function check(get: Get, value: string): Violation | undefined {
    const { client, key, call, callMs } = get;
    const tokens = value.match(TOKEN) ?? [];
    const appended = writes.overwrittenKeys.has(key) ? [] : (byKey.get(key) ?? []);
    const returned = appended.filter(({ ret }) => ret < call);
    const read = { key, client, span: spanOf(callMs, nowMs) };
    const events = [callMs, nowMs].map((atMs) => ({ node: get.node, atMs }));
    return misplaced(read, tokens, byToken, events) ?? lacking(read, tokens, returned, events);
  }

  function observe(event: AppendEvent): Violation | undefined {
    switch (event.kind) {
      case 'append': {
        const { client, key, token } = event;
        if (!writes.note(key, token)) return undefined;
        const append = { node, client, key, token, call: now, callMs: nowMs, ret: Infinity };
        appends.set(event.id, append);
        byToken.set(token, append);
        return void byKey.getOrInsert(key, []).push(append);
      }
      case 'overwrite':
        return writes.overwrite(event.key, event.value);
      case 'get':
        return void gets.set(event.id, {
          node,
          client: event.client,
          key: event.key,
          call: now,
          callMs: nowMs,
        });
      case 'appended': {
        const append = appends.get(event.id);
        if (append !== undefined) Object.assign(append, { ret: now, retMs: nowMs });
        return undefined;
      }
      case 'read': {
        const get = gets.get(event.id);
        return get === undefined || writes.ignoredKeys.has(get.key) ? undefined : check(get, event.value);
      }
    }
  }

  return {
    property: 'exactly once',
    observe(seen, moment): Violation | undefined {
      const found = read(seen) ?? [];
      const events = 'kind' in found ? [found] : found;
      if (events.length === 0) return undefined;
      now++;
      ({ node, atMs: nowMs } = moment);
      for (const event of events) {
        const violation = observe(event);
        if (violation !== undefined) return violation;
      }
      return undefined;
    },
  };
}

/** Tracks what clients have written, and so which checks apply to each key. */
class Writes {
  readonly overwrittenKeys = new Set<string>();
  readonly ignoredKeys = new Set<string>();
  readonly #tokens = new Set<string>();

  /** Notes a write, and returns true if its text is a new token. */
  note(key: string, text: string): boolean {
    if (!BRACKET.test(text)) return false;
    const isNewToken = ONE_TOKEN.test(text) && !this.#tokens.has(text);
    if (isNewToken) this.#tokens.add(text);
    else this.ignoredKeys.add(key);
    return isNewToken;
  }

  overwrite(key: string, value = ''): undefined {
    this.overwrittenKeys.add(key);
    this.note(key, value);
  }
}

/** The values that identify a read in a sentence. */
interface Read {
  readonly key: string;
  readonly client: string;
  readonly span: Sentence;
}

/** Reports a token that occurs twice, or after the token of a later append. */
function misplaced(
  read: Read,
  tokens: readonly string[],
  appends: ReadonlyMap<string, Append>,
  events: readonly Occurrence[],
): Violation | undefined {
  const found = new Set<string>();
  let latest: Append | undefined;
  for (const token of tokens) {
    const append = appends.get(token);
    if (found.has(token)) {
      const named = append === undefined ? say('exactly once/some append', {}) : nameOf(append);
      const own = append === undefined ? [] : momentsOf(append);
      const facts = { events: [...events, ...own] };
      return broken('exactly once/twice', { ...read, token, append: named }, facts);
    }
    found.add(token);
    if (append === undefined) continue;
    if (latest !== undefined && append.ret < latest.call) {
      const order = { later: nameOf(latest, latest.token), earlier: nameOf(append, token) };
      const values = { ...read, token, other: latest.token, ...order };
      const both = [...momentsOf(latest), ...momentsOf(append)];
      return broken('exactly once/order', values, { events: [...events, ...both] });
    }
    if (latest === undefined || append.call > latest.call) latest = append;
  }
  return undefined;
}

/** Reports a missing token whose append had returned before the read began. */
function lacking(
  read: Read,
  tokens: readonly string[],
  returned: readonly Append[],
  events: readonly Occurrence[],
): Violation | undefined {
  const found = new Set(tokens);
  const append = returned.find(({ token }) => !found.has(token));
  if (append === undefined) return undefined;
  const values = { ...read, token: append.token, append: nameOf(append) };
  return broken('exactly once/lacking', values, { events: [...events, ...momentsOf(append)] });
}

/** When an append was called, and when it returned. */
function momentsOf({ node, callMs, retMs }: Append): Occurrence[] {
  return [callMs, retMs].flatMap((atMs) => (atMs === undefined ? [] : [{ node, atMs }]));
}

/** Names an append in a message: `c2's append of it (1140.2 to 1153.0 ms)`. */
function nameOf({ client, callMs, retMs }: Append, token?: string): Sentence {
  const what = token ?? say('exactly once/it', {});
  return say('exactly once/append', { client, what, span: spanOf(callMs, retMs) });
}
