import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Campaign, Lead } from './leads.ts';
import { formatMs } from '../text/index.ts';
import { detailOf } from '../trace/detail.ts';
import { quote, type Exchange } from './call-history.ts';
import { contains, type Finding } from './disk-history.ts';
import type { Records } from './records.ts';
import { describeTimed } from './stall.ts';
import { say } from './words.ts';

/** A report names this many servers that answered both winners. */
const MOST_VOTERS = 2;

/** A report quotes this many keys from a server's disk. */
const MOST_KEYS = 2;

/** The campaign that a server supported, and when it did so. */
interface Choice {
  readonly campaign: Campaign;
  readonly atMs: number;
}

/** A server's answer to a candidate, and when it gave it. */
interface Answer {
  readonly exchange: Exchange;
  readonly atMs: number;
}

/**
 * Names the servers that answered both winners of an election. Any two majorities overlap. So either one of these
 * servers voted for both, or one winner had no majority.
 */
export function explainRivals(
  records: Records,
  { first, second }: Lead & { readonly kind: 'rivals' },
): Finding | undefined {
  const { exchanges } = records.calls;
  const [early, late] = [answersTo(exchanges, first), answersTo(exchanges, second)];
  const both = [...late].flatMap(([node, two]) => {
    const one = early.get(node);
    return one === undefined ? [] : [{ node, one, two }];
  });
  // If a server gave the two candidates different answers, it probably rejected one of them.
  const alike = both.filter(({ one, two }) => contentOf(one) === contentOf(two));
  const parts = (alike.length > 0 ? alike : both).slice(0, MOST_VOTERS).flatMap(({ node, one, two }) => {
    const answers = [one, two].toSorted((a, b) => a.atMs - b.atMs);
    const values = {
      node,
      first: first.node,
      second: second.node,
      parts: answers.map(({ exchange }) => describeTimed(exchange)),
    };
    return [
      say('answered both', values),
      describeRestart(records, node, [
        { campaign: first, atMs: one.atMs },
        { campaign: second, atMs: two.atMs },
      ]),
    ];
  });
  // A candidate supports itself without a message.
  const own = alike.length > 0 ? undefined : late.get(first.node);
  if (own !== undefined) {
    const values = { node: first.node, other: second.node, call: describeTimed(own.exchange) };
    parts.push(
      say('answered its rival', values),
      describeRestart(records, first.node, [
        { campaign: first, atMs: first.sinceMs },
        { campaign: second, atMs: own.atMs },
      ]),
    );
  }
  if (parts.length === 0 && early.size + late.size > 0)
    parts.push(say('nobody answered both', { parts: [listOf(first, early), listOf(second, late)] }));
  return parts.length === 0 ? undefined : { sentence: say('sentences', { parts }), events: [] };
}

/**
 * Finds the first method that the candidate called, and returns each server's last answer to it. If the replies are
 * empty, we assume that the answers were sent as separate requests.
 */
function answersTo(exchanges: readonly Exchange[], { node, sinceMs, atMs }: Campaign): Map<NodeId, Answer> {
  const during = exchanges.filter(({ sentMs }) => sentMs >= sinceMs && sentMs <= atMs);
  const method = during.find(({ from }) => from === node)?.method;
  const answers = new Map<NodeId, Answer>();
  for (const exchange of during) {
    const { from, to, reply, returnedMs = Infinity } = exchange;
    if (from !== node || exchange.method !== method || returnedMs > atMs) continue;
    if (reply !== undefined && reply.text !== 'undefined') answers.set(to, { exchange, atMs: reply.sentMs });
  }
  if (answers.size > 0) return answers;
  for (const exchange of during) {
    const { from, to, sentMs, arrivalsMs } = exchange;
    if (to === node && (arrivalsMs[0] ?? Infinity) <= atMs) answers.set(from, { exchange, atMs: sentMs });
  }
  return answers;
}

function contentOf({ exchange: { request, reply } }: Answer): string {
  return reply === undefined || reply.text === 'undefined' ? request : reply.text;
}

/**
 * Says whether a node restarted between its two choices. If it did, this also shows what the disk had kept of the
 * first choice.
 */
function describeRestart(
  { boots, disks }: Records,
  node: NodeId,
  choices: readonly [Choice, Choice],
): Sentence {
  const [early, late] = choices[0].atMs <= choices[1].atMs ? choices : [choices[1], choices[0]];
  const boot = boots.find((one) => one.node === node && one.atMs > early.atMs && one.atMs <= late.atMs);
  if (boot === undefined) return say('no restart between answers', { node });
  const at = formatMs(boot.atMs);
  const kept = disks.survivors(node, early.campaign.sinceMs, early.atMs, boot.atMs);
  if (kept.length === 0) return say('restart between answers', { node, at });
  const first = early.campaign.node;
  const naming = kept.filter((entry) => contains(entry, first));
  const parts = (naming.length > 0 ? naming : kept)
    .slice(0, MOST_KEYS)
    .map(([key, value]) => say('key with content', { key, content: quote(detailOf(value)) }));
  const conclusion = say(naming.length > 0 ? 'choice on disk' : 'no name on disk', { node, first });
  return say('restart with a disk', { node, at, parts, conclusion });
}

function listOf({ node }: Campaign, answers: ReadonlyMap<NodeId, Answer>): Sentence {
  const nodes = [...answers.keys()].sort();
  return nodes.length === 0 ? say('won without answers', { node }) : say('won with answers', { node, nodes });
}
