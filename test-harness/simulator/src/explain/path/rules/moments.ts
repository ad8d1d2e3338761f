/* Rules for the events that a violation itself names, such as the two elections of a term with two leaders. */
import type { Sentence } from '@lockstep/sentences';
import { say } from '../../../trace/words.ts';
import { measuredSince, type Clue, type Story } from '../story.ts';
import { messageOf, type WorkItem, type WorkItems } from '../../../trace/work-items.ts';

/** A note that an operation starts or returns, and how many of the violation's values that operation has. */
interface OperationNote {
  readonly note: Sentence;
  readonly matches: number;
}

/**
 * Finds the work item in which the violation was detected, and the earlier work items that the violation refers to.
 */
export function* moments(story: Story): Iterable<Clue> {
  const { violation, works } = story;
  const detected = works.of(violation.parent);
  // The test's last call before a measurement has nothing to do with the result.
  const isMeasurement = violation.node === undefined && measuredSince(story) !== undefined;
  // A scheduler's timer without any effect is the test's own deadline.
  const isDeadline = detected?.opener.phrase?.id === 'trace/time passes' && detected.events.length <= 2;
  if (detected?.node !== undefined && !isMeasurement && !isDeadline) yield { work: detected };

  const mentioned = (violation.contradicts ?? []).flatMap(({ node, atUs }) =>
    works.ofNode(node).filter(({ opener }) => opener.atUs === atUs && opener !== violation),
  );
  for (const work of mentioned) yield { work };

  // A client may start or end many operations at once. Keep those that best match the violation's values.
  for (const [work, notes] of operationsIn(story, new Set(mentioned))) {
    const best = Math.max(...notes.map(({ matches }) => matches));
    for (const { note, matches } of notes) {
      if (matches === best) yield { work, note };
    }
  }
}

/** Finds the operations that start or return in these work items, and that have some of the violation's values. */
function operationsIn(story: Story, mentioned: ReadonlySet<WorkItem>): Map<WorkItem, OperationNote[]> {
  const { values, states, works, phrases, violation } = story;
  const started = new Map<string, string>();
  const notesByWork = new Map<WorkItem, OperationNote[]>();
  for (const [sequence, , node, name, value] of states) {
    if (!name.startsWith('operations/')) continue;
    // The state holds an operation's text while it runs, and null once it has ended.
    const hasEnded = value === null;
    const id = `${node} ${name}`;
    if (!hasEnded) started.set(id, value);
    const operation = started.get(id) ?? '';

    const work = works.of(sequence);
    if (work === undefined || !mentioned.has(work)) continue;
    // A crash ends a node's operations, but they don't return.
    if (work.opener.kind === 'crash') continue;
    // After the result that fails the run, the client may still start its next operation.
    if (!hasEnded && work === works.of(violation.parent)) continue;

    const matches = values.filter((text) => operation.includes(text) || text.includes(operation)).length;
    if (matches === 0) continue;
    const note = say(hasEnded ? 'returns' : 'calls', { operation: phrases.of(operation) });
    notesByWork.getOrInsert(work, []).push({ note, matches });
  }
  return notesByWork;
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
export function* acknowledgements(story: Story): Iterable<Clue> {
  const { violation, works } = story;
  for (const { node, atUs, needed } of violation.contradicts ?? []) {
    if (node === undefined || needed === undefined) continue;
    const { from: peer, sinceUs } = needed;
    const request = firstDelivery(works, node, peer, sinceUs, atUs);
    const reply = request && firstDelivery(works, peer, node, request.opener.atUs, atUs);
    const values = { from: peer, at: (sinceUs / 1000).toFixed(1) };
    if (reply === undefined) yield { work: workAt(story, node, atUs), note: say('not acknowledged', values) };
    else yield { work: reply, note: say('acknowledged', values) };
  }
}

/** Finds the first message from `sender` to `receiver` that was sent and delivered within a period. */
function firstDelivery(
  works: WorkItems,
  sender: string,
  receiver: string,
  fromUs: number,
  toUs: number,
): WorkItem | undefined {
  return works.ofNode(receiver).find((work) => {
    if (messageOf(work)?.from !== sender) return false;
    const sentUs = works.causeOf(work)?.opener.atUs ?? 0;
    return fromUs <= sentUs && work.opener.atUs <= toUs;
  });
}

/** Returns a node's last work item up to a time. At the instant of the violation, prefer the one that caused it. */
function workAt({ violation, works }: Story, node: string, atUs: number): WorkItem | undefined {
  const detected = works.of(violation.parent);
  if (atUs === violation.atUs && detected?.node === node) return detected;
  return works.lastOf(node, ({ opener }) => opener.atUs <= atUs && opener !== violation);
}
