import type { NodeId } from '@lockstep/api';
import { say } from '../../../trace/words.ts';
import { idOf, type Clue, type Story } from '../story.ts';
import { messageOf, textsOf, type Work } from '../../../trace/works.ts';

/** An entry or a snapshot that a server's log handed to its service. */
interface Applied {
  readonly sequence: number;
  readonly node: NodeId;
  readonly index: number;
  readonly text: string;
  readonly isSnapshot: boolean;
}

/** A reply to a client that the violation refers to. */
interface Answer {
  readonly work: Work;
  readonly server: NodeId;
  /** The sequence number of the send. */
  readonly sent: number;
}

const APPLIED = 'applied/';

/** Matches a text that is truncated or holds binary data, either of which could hide a value. */
const OPAQUE = /…| bytes>| items\]/;

/**
 * Finds the last snapshot that each failing server restored, and checks whether it covers one of the violation's
 * values.
 */
export function* snapshots(story: Story): Iterable<Clue> {
  const { violation, works, tokens, groups } = story;
  const applied = appliedIn(story);
  const failing = [
    ...answersIn(story)
      .sort((a, b) => a.sent - b.sent)
      .slice(-1),
    { server: violation.node, sent: Infinity },
  ];
  const restored = failing.flatMap(
    ({ server, sent }) =>
      applied.findLast(
        ({ node, isSnapshot, sequence }) => node === server && isSnapshot && sequence <= sent,
      ) ?? [],
  );
  for (const { node, index, sequence } of new Set(restored)) {
    const work = works.lastOf(node, () => true, sequence + 1);
    if (work === undefined) continue;
    const boot = works.lastOf(node, 'boot', sequence + 1)?.opener.sequence ?? 0;
    const entries = applied.filter(
      (one) => groups.shareLog(one.node, node) && one.index <= index && tokens.areIn(one.text),
    );
    const isOwn = (entry: Applied): boolean =>
      entries.some((one) => one.node === node && one.index === entry.index && one.sequence >= boot);
    const entry = tokens.areUnique ? entries.findLast((one) => !isOwn(one)) : undefined;
    const token = tokens.all.find((one) => entry?.text.includes(one) === true);
    // The last entry in a snapshot is the most likely to be lost or applied twice.
    const edge = applied.find(
      (one) => groups.shareLog(one.node, node) && one.index === index && !one.isSnapshot,
    );
    const key = story.values.find(
      (value) => /^[\w/.-]+$/.test(value) && edge?.text.includes(`"${value}"`) === true,
    );
    if (entry !== undefined && token !== undefined)
      yield { work, says: say('only in a snapshot', { index, token, place: entry.index }) };
    else if (key !== undefined) yield { work, says: say('snapshot ends with', { index, key }) };
    // A lab that observes snapshots describes them itself.
    else if (textsOf(work, 'observe').length > 0) yield { work, worth: 0.4 };
    else yield { work, says: say('gets a snapshot', { index }), worth: 0.4 };
  }
}

/** Finds the servers that answered a client without having applied one of the violation's values. */
export function* unapplied(story: Story): Iterable<Clue> {
  const { tokens, works, groups, trace } = story;
  const applied = appliedIn(story);
  // If no applied entry contains a token, the service uses an encoding that we can't read, so give up.
  if (!tokens.areUnique || !applied.some(({ text }) => /<[^<>\s]{3,}>/.test(text))) return;
  for (const { work, server, sent } of answersIn(story)) {
    const own = applied.filter(({ node, sequence }) => node === server && sequence <= sent);
    const last = own.at(-1);
    if (last === undefined || last.sequence < (works.lastOf(server, 'boot', sent)?.opener.sequence ?? 0))
      continue;
    const { index } = last;
    for (const token of tokens.all) {
      const call = trace.find(({ kind, text }) => kind === 'observe' && text.includes(token));
      if (call === undefined || call.sequence > sent || works.of(call.sequence) === work) continue;
      const entry = applied.find(({ node, text }) => groups.shareLog(node, server) && text.includes(token));
      const isOwnWrite =
        call.node === work.node && textsOf(work, 'observe').some((text) => text.includes(token));
      if (entry === undefined && !isOwnWrite) continue;
      const mayHoldIt = (one: Applied): boolean =>
        one.isSnapshot ? one.index >= (entry?.index ?? 0) : one.text.includes(token) || OPAQUE.test(one.text);
      if (own.some((one) => one.sequence >= call.sequence && mayHoldIt(one))) continue;
      yield { work, says: say('not applied', { node: server, token, index }) };
      break;
    }
  }
}

function appliedIn({ states, phrases }: Story): Applied[] {
  return states.flatMap(([sequence, , node, name, text]) => {
    if (text === null || !name.startsWith(APPLIED)) return [];
    const isSnapshot = idOf(phrases.of(text)) === 'trace/snapshot';
    return [{ sequence, node, index: Number(name.slice(APPLIED.length)), text, isSnapshot }];
  });
}

function answersIn({ violation, works, groups }: Story): Answer[] {
  return (violation.contradicts ?? []).flatMap(({ node, atUs }) => {
    if (node === undefined || groups.of(node) !== undefined) return [];
    return works.ofNode(node).flatMap((work) => {
      const message = work.opener.atUs === atUs ? messageOf(work) : undefined;
      const sent = work.opener.parent;
      return message?.isReply === true && sent !== undefined ? [{ work, server: message.from, sent }] : [];
    });
  });
}
