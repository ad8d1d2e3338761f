import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../../text/index.ts';
import { cut } from '../../trace/bounded.ts';
import type { Exchange } from '../call-history.ts';
import type { Finding } from '../disk-history.ts';
import { describeExchange } from '../stall.ts';
import { say } from '../words.ts';

/** A message counts as delayed if it took longer than this, in ms. */
export const DELAYED_MS = 100;

/** How much of a request a sentence quotes if any of its fields may matter. */
const FULL_CHARACTERS = 240;

/** Describes the message that a node handled at `atMs`, and how long it had been on its way. */
export function explainTrigger(
  exchanges: readonly Exchange[],
  node: NodeId,
  atMs: number,
): Finding | undefined {
  const request = exchanges.findLast(({ to, arrivalsMs }) => to === node && arrivalsMs.includes(atMs));
  const call = request ?? exchanges.findLast(({ from, returnedMs }) => from === node && returnedMs === atMs);
  if (call === undefined) return undefined;
  const { from, method, sentMs, preview = '' } = call;
  const at = formatMs(atMs);
  // The preview leaves out nested data, so it has room for the fields that follow a list.
  const text = call.request.length <= FULL_CHARACTERS ? call.request : cut(preview, FULL_CHARACTERS);
  const parts = [
    request === undefined
      ? say('handled a reply', { node, at, call: describeExchange(call) })
      : say('handled a request', { node, at, from, method, request: text }),
  ];
  if (atMs - sentMs > DELAYED_MS)
    parts.push(
      say(request === undefined ? 'slow reply' : 'sent long before', { age: formatMs(atMs - sentMs) }),
    );
  return { sentence: say('sentences', { parts }), events: [{ node, atMs }] };
}

/** Joins sentences into a finding that adds no events to the timeline. */
export function findingOf(parts: readonly (Sentence | undefined)[]): Finding | undefined {
  const all = parts.filter((part) => part !== undefined);
  return all.length === 0 ? undefined : { sentence: say('sentences', { parts: all }), events: [] };
}

/** Joins findings into one, in order. */
export function joined(findings: readonly (Finding | undefined)[]): Finding | undefined {
  const all = findings.filter((finding) => finding !== undefined);
  if (all.length < 2) return all[0];
  const parts = all.map(({ sentence }) => sentence);
  return { sentence: say('sentences', { parts }), events: all.flatMap(({ events }) => events) };
}
