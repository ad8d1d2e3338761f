/*
 * Explains a wrong answer of the controller.
 *
 * For example, a clerk retries a join, and both copies reach the log. A controller that doesn't detect the duplicate
 * makes one configuration too many.
 */
import type { NodeId, ShardConfiguration } from '@lockstep/api';
import {
  describeRestore,
  explainAnswer,
  findPart,
  fingerprint,
  noteAt,
  observationsOf,
  quoteBriefly,
  restoresOf,
} from '@lockstep/test-harness/explain';
import type { AppliedFact, FailedRun, Finding, RepliedFact, Stamp } from '@lockstep/test-harness/explain';
import type { ShardObservation } from '../src/seen.ts';
import { say } from './words.ts';
import { configurationsIn, type ShardRun } from './configurations.ts';

/** A configuration in a reply of one of the controller's servers. */
interface SentConfiguration {
  readonly node: NodeId;
  readonly configuration: ShardConfiguration;
}

/** Says where a wrong answer of the controller came from. */
export function* explainController(store: ShardRun, run: FailedRun<ShardObservation>): Iterable<Finding> {
  const { events = [], phrase } = run.violation;
  const results = observationsOf(run, 'told');
  const lastAnswer = store.answerAt(results.at(-1));
  if (lastAnswer === undefined) return;
  yield* explainSenders(store);

  // The violation may compare the last answer with earlier ones, and any of them may be the wrong one.
  const isCited = ({ node, atMs }: Stamp): boolean =>
    events.some((event) => event.node === node && event.atMs === atMs);
  const citedAnswers = results.filter(isCited).flatMap((result) => store.answerAt(result) ?? []);
  for (const answer of new Set([...citedAnswers.slice(-3), lastAnswer])) yield explainAnswer(store, answer);

  const hasExtraConfiguration =
    phrase?.id === 'shardkv/configurations/too many' || phrase?.id === 'shardkv/configurations/made by none';
  if (hasExtraConfiguration) yield* explainDuplicateChange(store, lastAnswer);
}

/** Shows the last change that is in the log twice, and a snapshot that may have lost the clerk's session in between. */
function explainDuplicateChange(store: ShardRun, answer: RepliedFact): Finding[] {
  const changes = store.logOf(answer.node).filter(isChange);
  const duplicate = lastDuplicate(changes);
  if (duplicate === undefined) return [];
  const { first, again } = duplicate;

  const command = quoteBriefly(first.command);
  const copy = say('command', { command, notes: [say('same as', { index: first.index })] });
  const restore = restoresOf(store, answer).find(
    ({ seen }) => first.index <= seen.index && seen.index < again.index,
  );
  const evidence = [
    noteAt(first, say('change logged', { index: first.index, command })),
    noteAt(again, say('change logged', { index: again.index, command: copy })),
    restore && noteAt(restore, describeRestore(store, restore)),
  ];
  return [{ evidence }];
}

/** Commands have the student's format, so the operation's name may be a value or the name of a field. */
function isChange({ command }: AppliedFact): boolean {
  const isVerb = (text: unknown): boolean => typeof text === 'string' && /^(?:join|leave|move)$/i.test(text);
  return findPart(command, (part, name) => isVerb(part) || isVerb(name)) !== undefined;
}

function lastDuplicate(
  entries: readonly AppliedFact[],
): { first: AppliedFact; again: AppliedFact } | undefined {
  const firstByCommand = new Map<string, AppliedFact>();
  let duplicate: { first: AppliedFact; again: AppliedFact } | undefined;
  for (const entry of entries) {
    const command = fingerprint(entry.command);
    const first = firstByCommand.get(command);
    if (first === undefined) firstByCommand.set(command, entry);
    else duplicate = { first, again: entry };
  }
  return duplicate;
}

/** A configuration that looks miscalculated may have changed later, or its predecessor may be another server's. */
function explainSenders(store: ShardRun): Finding[] {
  const { phrase } = store.run.violation;
  if (phrase?.id !== 'shardkv/configurations/wrong') return [];
  const number = Number(phrase.values['number']);
  const [first, ...later] = sentConfigurations(store, number);
  if (first === undefined) return [];
  const { node } = first;

  const differing = later.filter((sent) => contentOf(sent) !== contentOf(first));
  if (differing.some((sent) => sent.node === node)) {
    return [{ summary: say('configuration changed', { node, number }) }];
  }
  const [rival] = differing;
  if (rival !== undefined) return [{ summary: say('servers differ', { node, other: rival.node, number }) }];

  // If rebalancing isn't deterministic, each server's own history is consistent, but a mix of two is not.
  const previous = number - 1;
  if (previous === 0) return [];
  const senders = sentConfigurations(store, previous).map((sent) => sent.node);
  const [other] = senders;
  if (other === undefined || senders.includes(node)) return [];
  return [{ summary: say('two senders', { node, number, other, previous }) }];
}

/** Returns every copy of one configuration that the controller's servers have sent. */
function sentConfigurations(store: ShardRun, number: number): SentConfiguration[] {
  const sent: SentConfiguration[] = [];
  for (const { node, value } of store.replies) {
    if (!store.controllers.includes(node)) continue;
    for (const configuration of configurationsIn(value)) {
      if (configuration.number === number) sent.push({ node, configuration });
    }
  }
  return sent;
}

function contentOf({ configuration: { shards, groups } }: SentConfiguration): string {
  return fingerprint({ shards, groups });
}
