import type { Sentence } from '@lockstep/linearizability';
import { say } from '../suite/words.ts';
import type { TraceEvent } from './event.ts';
import { readMessage } from './message-event.ts';
import { preview } from './preview.ts';
import type { Rpc } from './rpc.ts';
import { visibleText } from './visible-text.ts';

/**
 * Says which methods have only ever answered nothing, in a run in which something was waited for in vain: a handler may
 * lack its `return`. `undefined` when there is none.
 *
 * A caller that went on after such an answer wanted no value; nor did a client that then asked for something else, or a
 * caller that was answered by a call in the other direction.
 */
export function emptyRepliesSentence(kind: string, events?: readonly TraceEvent[]): string | undefined {
  return emptyReplies(kind, events)?.toString();
}

/** The same, for other languages. */
export function emptyReplies(
  kind: string,
  events: readonly TraceEvent[] | undefined = [],
): Sentence | undefined {
  if (kind !== 'liveness') return undefined;
  const answers = new Map<string, boolean>();
  const wentOn = new Set(events.map(({ parent }) => parent));
  const unneeded = new Set([...callsBackIn(events), ...leftByClients(events)]);
  for (const event of events) {
    const part = event.kind === 'deliver' ? readMessage(event) : undefined;
    if (part?.isReply !== true || part.error !== undefined) continue;
    const { method } = part;
    const isMissed = isEmptyReply(part) && !wentOn.has(event.sequence) && !unneeded.has(method);
    answers.set(method, (answers.get(method) ?? true) && isMissed);
  }
  const methods = [...answers].flatMap(([method, isEmpty]) => (isEmpty ? [visibleText(method)] : []));
  return methods.length === 0 ? undefined : say('empty replies', { methods });
}

function isEmptyReply({ body, error }: Rpc): boolean {
  return error === undefined && body === preview(undefined);
}

/** Methods after whose empty answers a node that serves nothing has called another one. */
function leftByClients(events: readonly TraceEvent[]): ReadonlySet<string> {
  const servers = new Set<string>();
  const answered = new Map<string, string>();
  const left = new Map<string, string>();
  for (const event of events) {
    const part = event.kind === 'deliver' || event.kind === 'send' ? readMessage(event) : undefined;
    if (part === undefined) continue;
    if (event.kind === 'deliver') {
      if (!part.isReply) servers.add(part.to);
      else if (isEmptyReply(part)) answered.set(part.to, part.method);
    } else {
      const before = answered.get(part.from);
      if (before !== undefined && (part.isReply || before !== part.method)) left.set(before, part.from);
      answered.delete(part.from);
    }
  }
  return new Set([...left].flatMap(([method, client]) => (servers.has(client) ? [] : [method])));
}

/** Methods whose handlers have called the caller in their turn. */
function callsBackIn(events: readonly TraceEvent[]): ReadonlySet<string> {
  const asked = new Map(
    events.flatMap((event) =>
      event.kind === 'deliver' ? [[event.sequence, readMessage(event)] as const] : [],
    ),
  );
  const methods = new Set<string>();
  for (const event of events) {
    const cause = event.kind === 'send' ? asked.get(event.parent ?? 0) : undefined;
    const sent = cause === undefined ? undefined : readMessage(event);
    if (cause === undefined || sent?.to !== cause.from || sent.isReply) continue;
    if (!cause.isReply) methods.add(cause.method);
  }
  return methods;
}
