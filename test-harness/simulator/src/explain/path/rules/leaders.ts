import type { NodeId } from '@lockstep/api';
import { readMessage } from '../../../trace/message-event.ts';
import { roleOf } from '../../../trace/roles.ts';
import { say } from '../../../trace/words.ts';
import type { Clue, Found, Story } from '../story.ts';
import { messageOf, textsOf, type Work } from '../../../trace/works.ts';

/** Finds the last role change of each server that acted. */
export function* roles(story: Story, found: Found): Iterable<Clue> {
  const { groups } = story;
  const actors = groups.actorsIn(found.keys());
  const changed = new Set(takeoversIn(story).map(({ work }) => groups.of(work.node)));
  for (const work of lastRoles(story)) {
    const group = groups.of(work.node);
    // Show an election only if the winner did something. If there are several groups, also require that the group's
    // leader changed.
    if (groups.areSeveral && !changed.has(group)) continue;
    if (group !== undefined && !actors.has(work.node)) continue;
    yield { work };
    yield* askedFor(story, work);
  }
}

/** Finds the device call through which a node got its role, and what the device reported about that call. */
function* askedFor({ works }: Story, role: Work): Iterable<Clue> {
  const work = works.causeOf(role);
  const texts = work === undefined || work === role ? [] : textsOf(work, 'device');
  if (work === undefined || texts.length === 0) return;
  yield* texts.map((says) => ({ work, says }));
  const sequences = new Set(work.events.map(({ sequence }) => sequence));
  const isSeen = ({ opener }: Work): boolean =>
    opener.kind === 'observe' && sequences.has(opener.parent ?? 0);
  yield { work: works.ofNode(undefined).find(isSeen) };
}

/**
 * Shows what a new leader knew after a takeover without an election. It finds the last message in each direction
 * between the two leaders, the first lost message, and the old leader's crash.
 */
export function* handover(story: Story): Iterable<Clue> {
  const { trace, works } = story;
  const last = lastRoles(story);
  const { work, from } = takeoversIn(story).find((one) => last.includes(one.work)) ?? {};
  if (work?.node === undefined || from === undefined || messageOf(work) !== undefined) return;
  const { node, opener } = work;
  const lastMessage = (receiver: NodeId, sender: NodeId): Work | undefined =>
    works.lastOf(receiver, (one) => messageOf(one)?.from === sender, opener.sequence);
  const lastUpdate = lastMessage(node, from);
  const lost = trace.find((event) => {
    const isAfter = event.sequence > (lastUpdate?.opener.sequence ?? 0) && event.sequence < opener.sequence;
    const part = isAfter && event.kind === 'lost' ? readMessage(event) : undefined;
    return part?.from === from && part.to === node;
  });
  if (lost !== undefined) yield { work: { node: from, opener: lost, events: [lost], changes: [] } };
  yield* [
    { work: lastUpdate },
    { work: lastMessage(from, node) },
    { work: works.lastOf(from, 'crash', opener.sequence) },
  ];
}

/** A message must take at least this long to count as late, even if the term changed while it was in flight. */
const LATE_US = 100_000;

/** Finds the last message that reached the failing node in its current term but was sent in an earlier term. */
export function* outdated({ violation: { node }, works }: Story): Iterable<Clue> {
  if (node === undefined) return;
  const change = works.lastOf(node, ({ changes }) =>
    changes.some(([, , , name, value]) => name.endsWith('/term') && value !== null),
  );
  if (change === undefined || change.opener.kind === 'boot') return;
  const { sequence, atUs } = change.opener;
  const sentUs = (work: Work): number => works.causeOf(work)?.opener.atUs ?? Infinity;
  const work = works.lastOf(
    node,
    (one) => one.opener.kind === 'deliver' && one.opener.sequence > sequence && sentUs(one) < atUs - LATE_US,
  );
  if (work !== undefined)
    yield { work, says: say('from an earlier term', { node, at: (sentUs(work) / 1000).toFixed(1) }) };
}

/** Returns the role that a work item reported for its node, if any. */
function roleIn({ changes }: Work): string | undefined {
  const change = changes.findLast(([, , , name, , news]) => name.endsWith('/role') && news !== undefined);
  return change?.[4] ?? undefined;
}

/** Returns the work item in which each node reported its last role. */
function lastRoles({ works }: Story): Work[] {
  return works.nodes.flatMap((node) => works.lastOf(node, (work) => roleIn(work) !== undefined) ?? []);
}

/** Returns the work items in which a server took over from another leader. */
function takeoversIn({ works, groups, phrases }: Story): { readonly work: Work; readonly from: NodeId }[] {
  const leaders = new Map<NodeId | undefined, NodeId>();
  return works.all.flatMap((work) => {
    const { node } = work;
    if (node === undefined || !roleOf(phrases.of(roleIn(work) ?? '')).leads) return [];
    const from = leaders.get(groups.of(node));
    leaders.set(groups.of(node), node);
    return from === undefined || from === node ? [] : [{ work, from }];
  });
}
