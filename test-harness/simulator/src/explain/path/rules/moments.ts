import type { Sentence } from '@lockstep/sentences';
import { say } from '../../../trace/words.ts';
import { measuredSince, type Clue, type Story } from '../story.ts';
import { messageOf, type Work } from '../../../trace/works.ts';

/**
 * Finds the work item in which the violation was detected, and the earlier work items that the violation refers to.
 */
export function* moments(story: Story): Iterable<Clue> {
  const { violation, works } = story;
  const shown = works.of(violation.parent);
  // The test's last call before a measurement has nothing to do with the result.
  const isMeasured = violation.node === undefined && measuredSince(story) !== undefined;
  // A scheduler's timer without any effect is the test's own deadline.
  const isDeadline = shown?.opener.phrase?.id === 'trace/time passes' && shown.events.length <= 2;
  if (shown?.node !== undefined && !isMeasured && !isDeadline) yield { work: shown };
  const mentioned = (violation.contradicts ?? []).flatMap(({ node, atUs }) =>
    works.ofNode(node).filter(({ opener }) => opener.atUs === atUs && opener !== violation),
  );
  yield* mentioned.map((work) => ({ work }));
  yield* operationsAt(story, new Set(mentioned));
}

/**
 * Of the operations that start or return in these work items, finds the ones that best match the violation's values.
 */
function* operationsAt(
  { values, states, works, phrases, violation }: Story,
  mentioned: ReadonlySet<Work>,
): Iterable<Clue> {
  const open = new Map<string, string>();
  const clues = new Map<Work, { readonly named: number; readonly says: Sentence }[]>();
  for (const [sequence, , node, name, value] of states) {
    if (!name.startsWith('operations/')) continue;
    const operation = value ?? open.get(`${node} ${name}`) ?? '';
    open.set(`${node} ${name}`, operation);
    const work = works.of(sequence);
    // A crash ends a node's operations, but they don't return.
    if (work === undefined || !mentioned.has(work) || work.opener.kind === 'crash') continue;
    // After the result that fails the run, the client may still start its next operation.
    if (value !== null && work === works.of(violation.parent)) continue;
    const named = values.filter((one) => operation.includes(one) || one.includes(operation)).length;
    const says = say(value === null ? 'returns' : 'calls', { operation: phrases.of(operation) });
    if (named > 0) clues.set(work, [...(clues.get(work) ?? []), { named, says }]);
  }
  for (const [work, all] of clues) {
    const most = Math.max(...all.map(({ named }) => named));
    yield* all.filter(({ named }) => named === most).map(({ says }) => ({ work, says }));
  }
}

/** Finds the work item in which the first internal invariant broke. */
export function invariant({ trace, works, explanation }: Story): Clue[] {
  const note = trace.find(({ kind, text }) => kind === 'note' && text === explanation);
  return [{ work: works.of(note?.sequence) }];
}

/**
 * Finds the acknowledgment that a node needed. If it never arrived, this finds the point at which the node continued
 * without it.
 */
export function* acknowledgements({ violation, works }: Story): Iterable<Clue> {
  for (const { node, atUs, needed } of violation.contradicts ?? []) {
    if (node === undefined || needed === undefined) continue;
    const { from, sinceUs } = needed;
    /** Finds the first message from `sender` to `receiver` that was sent at or after `since` and arrived in time. */
    const firstMessage = (sender: string, receiver: string, since: number): Work | undefined =>
      works.ofNode(receiver).find((work) => {
        const sentUs = works.causeOf(work)?.opener.atUs ?? 0;
        return messageOf(work)?.from === sender && sentUs >= since && work.opener.atUs <= atUs;
      });
    const request = firstMessage(node, from, sinceUs);
    const answer = request && firstMessage(from, node, request.opener.atUs);
    const caller = atUs === violation.atUs ? works.of(violation.parent) : undefined;
    const acted =
      caller?.node === node
        ? caller
        : works.lastOf(node, ({ opener }) => opener.atUs <= atUs && opener !== violation);
    const values = { from, at: (sinceUs / 1000).toFixed(1) };
    yield answer === undefined
      ? { work: acted, says: say('not acknowledged', values) }
      : { work: answer, says: say('acknowledged', values) };
  }
}
