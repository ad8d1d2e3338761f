import type { Phrase } from '@lockstep/sentences';
import type { TraceEvent } from '../trace/event.ts';
import { endsOf, describeRpc, type Loss } from '../trace/rpc.ts';

/*
 * The first three releases stored most events as English text only. This file recovers their data, and is the only
 * code that parses a sentence. The patterns match the released wording, so don't update them with `words.ts`.
 */

/**
 * Adds the `phrase` and `property` that an event of an old release lacks.
 *
 * @param known the phrase that the file's own table has for the event's text.
 */
export function upgradeEvent(event: TraceEvent, known?: Phrase): TraceEvent {
  if (event.kind === 'violation') return { property: event.text.split(': ', 1).join(''), ...event };
  const phrase = event.phrase ?? parse(event) ?? known;
  return phrase === undefined ? event : { ...event, phrase };
}

function parse({ kind, text, message }: TraceEvent): Phrase | undefined {
  if (message !== undefined) return parseMessage(kind, text, message);
  if (kind === 'boot' && text === 'boot') return { id: 'trace/boot', values: {} };
  if (kind === 'log' && text.startsWith('warn: '))
    return { id: 'trace/warning', values: { line: text.slice('warn: '.length) } };
  const [, verb, from, to] = (kind === 'fault' && /^(cut|mend) (\S+) → (\S+)$/.exec(text)) || [];
  if (verb === undefined || from === undefined || to === undefined) return undefined;
  return { id: `trace/${verb}`, values: { links: `${from} → ${to}`, from, to } };
}

function parseMessage(kind: TraceEvent['kind'], text: string, message: string): Phrase | undefined {
  const ends = endsOf(message);
  if (ends === undefined) return undefined;
  const arrow =
    kind === 'send' ? ` → ${ends.to}` : kind === 'deliver' ? ` ← ${ends.from}` : ` ✗ ${ends.to}: `;
  const at = text.lastIndexOf(arrow);
  const [content, why] = at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + arrow.length)];
  const [, method = '', reply, error, body = ''] =
    /^([^ ]*)(?:( reply)(?: ([a-z]+(?:-[a-z]+)*):(?= ))?(?= |$))? ?(.*)$/s.exec(content) ?? [];
  const loss: Loss = why === 'cut off' ? why : why.endsWith(' is down') ? 'is down' : 'lost';
  const { id, values } = describeRpc({
    method,
    isReply: reply !== undefined,
    body,
    ...(error === undefined ? {} : { error }),
    ...(kind === 'lost' ? { loss } : {}),
  });
  return { id, values };
}
