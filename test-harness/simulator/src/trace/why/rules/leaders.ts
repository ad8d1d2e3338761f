import type { NodeId } from '@lockstep/api';
import { readMessage } from '../../message-event.ts';
import { roleOf } from '../../roles.ts';
import type { Clue, Found, Story } from '../story.ts';
import { messageOf, textsOf, type Work } from '../works.ts';

/** "Who was in charge, and since when?": the last change of role of each server that has acted. */
export function* roles(story: Story, found: Found): Iterable<Clue> {
  const { groups } = story;
  const actors = groups.actorsIn(found.keys());
  const changed = new Set(takeoversIn(story).map(({ work }) => groups.of(work.node)));
  for (const work of lastRoles(story)) {
    const group = groups.of(work.node);
    // An election among many matters where it chose who then acted; of several groups, where that changed.
    if (groups.areSeveral && !changed.has(group)) continue;
    if (group !== undefined && !actors.has(work.node)) continue;
    yield { work };
    yield* askedFor(story, work);
  }
}

/** The request to a device that gave a node its role, and what others saw of it. */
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
 * "What did the next leader know?": without an election, what it had heard of the former one. That is the last message,
 * with its answer and the next one, which was lost; and the crash that ended it.
 */
export function* handover(story: Story): Iterable<Clue> {
  const { trace, works } = story;
  const last = lastRoles(story);
  const { work, from } = takeoversIn(story).find((one) => last.includes(one.work)) ?? {};
  if (work?.node === undefined || from === undefined || messageOf(work) !== undefined) return;
  const { node, opener } = work;
  const heard = (receiver: NodeId, sender: NodeId): Work | undefined =>
    works.lastOf(receiver, (one) => messageOf(one)?.from === sender, opener.sequence);
  const told = heard(node, from);
  const lost = trace.find((event) => {
    const isAfter = event.sequence > (told?.opener.sequence ?? 0) && event.sequence < opener.sequence;
    const part = isAfter && event.kind === 'lost' ? readMessage(event) : undefined;
    return part?.from === from && part.to === node;
  });
  if (lost !== undefined) yield { work: { node: from, opener: lost, events: [lost], changes: [] } };
  yield* [
    { work: told },
    { work: heard(from, node) },
    { work: works.lastOf(from, 'crash', opener.sequence) },
  ];
}

/** The role of its node that a work has told; `undefined` when nothing. */
function roleIn({ changes }: Work): string | undefined {
  const change = changes.findLast(([, , , name, , news]) => name.endsWith('/role') && news !== undefined);
  return change?.[4] ?? undefined;
}

/** The works in which nodes have told their last roles. */
function lastRoles({ works }: Story): Work[] {
  return works.nodes.flatMap((node) => works.lastOf(node, (work) => roleIn(work) !== undefined) ?? []);
}

/** The works in which a server begins to lead where another one did. */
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
