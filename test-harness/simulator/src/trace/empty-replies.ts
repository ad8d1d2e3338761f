import type { Sentence } from '@lockstep/sentences';
import { say } from '../suite/words.ts';
import type { TraceEvent } from './event.ts';
import { readMessage } from './message-event.ts';
import { preview } from './preview.ts';
import type { Rpc } from './rpc.ts';
import type { SourceFile } from './source-lines.ts';
import { visibleText } from './visible-text.ts';

/** A method's signature, such as `ping(args: Args): void;`. */
const RETURNS_NOTHING =
  /\b(\w{1,80})\([^()]{0,300}\): (?:void|undefined|Promise<(?:void|undefined)>)(?:;| \{)/g;

/**
 * After a liveness failure, names the methods that only ever replied `undefined`. Their handlers may be missing a
 * `return`. Returns `undefined` if there are no such methods.
 *
 * Some handlers have nothing to return, so we leave a method out in three cases:
 * - Its caller acted on the empty reply.
 * - A client got the empty reply and then called a different method.
 * - Its handler answered by sending a request to the caller.
 */
export function emptyRepliesSentence(kind: string, events?: readonly TraceEvent[]): string | undefined {
  return emptyReplies(kind, events)?.toString();
}

/** Like {@link emptyRepliesSentence}, but returns a translatable sentence. `files` may declare a method void. */
export function emptyReplies(
  kind: string,
  events: readonly TraceEvent[] | undefined = [],
  files: readonly SourceFile[] = [],
): Sentence | undefined {
  if (kind !== 'liveness') return undefined;
  const declared = new Set(
    files.flatMap(({ text }) => [...text.matchAll(RETURNS_NOTHING)].map(([, name]) => name)),
  );
  const methods = suspectsIn(events)
    .filter((method) => !declared.has(method.split('.').at(-1)))
    .map((method) => visibleText(method));
  return methods.length === 0 ? undefined : say('empty replies', { methods });
}

/**
 * Returns the events that a shortened trace must keep. Without them, {@link emptyReplies} could blame a method that
 * works correctly.
 */
export function clearingEvents(trace: readonly TraceEvent[], selection: readonly TraceEvent[]): TraceEvent[] {
  const suspects = suspectsIn(selection);
  if (suspects.length === 0) return [];
  const cleared = clearedIn(trace);
  return suspects.flatMap((method) => cleared.get(method) ?? []);
}

/** A method, and the events that show that its handler isn't missing a `return`. */
type Cleared = readonly [method: string, proof: readonly TraceEvent[]];

function suspectsIn(events: readonly TraceEvent[]): string[] {
  const cleared = clearedIn(events);
  const methods = events.flatMap((event) => replyIn(event)?.method ?? []);
  return [...new Set(methods).difference(cleared)];
}

function clearedIn(events: readonly TraceEvent[]): ReadonlyMap<string, readonly TraceEvent[]> {
  return new Map([...callsBackIn(events), ...leftByClients(events), ...usedReplies(events)]);
}

/** Returns the reply that an event delivers, unless it reports an error. */
function replyIn(event: TraceEvent): Rpc | undefined {
  const part = event.kind === 'deliver' ? readMessage(event) : undefined;
  return part?.isReply === true && part.error === undefined ? part : undefined;
}

function isEmptyReply({ body, error }: Rpc): boolean {
  return error === undefined && body === preview(undefined);
}

/** Finds the methods that either replied with a value, or gave an empty reply that the caller acted on. */
function usedReplies(events: readonly TraceEvent[]): Cleared[] {
  const effects = new Map(events.map((event) => [event.parent, event]));
  return events.flatMap((event): Cleared[] => {
    const reply = replyIn(event);
    if (reply === undefined) return [];
    if (!isEmptyReply(reply)) return [[reply.method, [event]]];
    const effect = effects.get(event.sequence);
    return effect === undefined ? [] : [[reply.method, [event, effect]]];
  });
}

/** Finds the methods whose empty reply to a client was followed by that client calling a different method. */
function leftByClients(events: readonly TraceEvent[]): Cleared[] {
  const servers = new Set<string>();
  const answered = new Map<string, { readonly method: string; readonly event: TraceEvent }>();
  const left = new Map<string, { readonly client: string; readonly proof: readonly TraceEvent[] }>();
  for (const event of events) {
    const part = event.kind === 'deliver' || event.kind === 'send' ? readMessage(event) : undefined;
    if (part === undefined) continue;
    if (event.kind === 'deliver') {
      if (!part.isReply) servers.add(part.to);
      else if (isEmptyReply(part)) answered.set(part.to, { method: part.method, event });
    } else {
      const before = answered.get(part.from);
      if (before !== undefined && (part.isReply || before.method !== part.method))
        left.set(before.method, { client: part.from, proof: [before.event, event] });
      answered.delete(part.from);
    }
  }
  return [...left].flatMap(([method, { client, proof }]): Cleared[] =>
    servers.has(client) ? [] : [[method, proof]],
  );
}

/** Finds the methods whose handlers called the caller back. */
function callsBackIn(events: readonly TraceEvent[]): Cleared[] {
  const delivered = new Map(
    events.filter(({ kind }) => kind === 'deliver').map((event) => [event.sequence, event]),
  );
  return events.flatMap((event): Cleared[] => {
    const cause = event.kind === 'send' ? delivered.get(event.parent ?? 0) : undefined;
    if (cause === undefined) return [];
    const [asked, sent] = [readMessage(cause), readMessage(event)];
    if (asked === undefined || sent?.to !== asked.from || sent.isReply || asked.isReply) return [];
    return [[asked.method, [cause, event]]];
  });
}
