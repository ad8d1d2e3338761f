import type { Sentence } from '@lockstep/linearizability';
import { say } from '../suite/words.ts';
import type { TraceEvent } from './event.ts';
import { readMessage } from './message-event.ts';
import { preview } from './preview.ts';
import type { Rpc } from './rpc.ts';
import { visibleText } from './visible-text.ts';

/**
 * After a liveness failure, names the methods that only ever replied `undefined`. Their handlers may be missing a
 * `return`. Returns `undefined` if there are no such methods.
 *
 * We assume that no value was needed if the caller acted on the reply, if a client then called another method, or if
 * the handler called the caller back.
 */
export function emptyRepliesSentence(kind: string, events?: readonly TraceEvent[]): string | undefined {
  return emptyReplies(kind, events)?.toString();
}

/** Like {@link emptyRepliesSentence}, but returns a sentence that can be translated. */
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

/** Finds the methods after whose empty reply a client called a different method. */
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

/** Finds the methods whose handlers called the caller back. */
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
