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
import type { FailedRun, Finding } from '@lockstep/test-harness/explain';
import type { ShardSeen } from '../src/seen.ts';
import { say } from './words.ts';
import { configurationsIn, type ShardRun } from './configurations.ts';

/** Says where a wrong answer of the controller came from. */
export function* explainController(store: ShardRun, run: FailedRun<ShardSeen>): Iterable<Finding> {
  const { violation } = run;
  const told = observationsOf(run, 'told');
  const answer = store.answerAt(told.at(-1));
  if (answer === undefined) return;
  const named = told.filter(({ node, atMs }) =>
    violation.events?.some((one) => one.node === node && one.atMs === atMs),
  );
  const sources = new Set([...named.flatMap((one) => store.answerAt(one) ?? []).slice(-3), answer]);
  yield* explainSenders(store);
  for (const source of sources) yield explainAnswer(store, source);
  const isVerb = (text: unknown): boolean => typeof text === 'string' && /^(?:join|leave|move)$/i.test(text);
  const changes = store
    .logOf(answer.node)
    .filter(({ command }) => findPart(command, (part, name) => isVerb(part) || isVerb(name)));
  const isAbout = (id: string): boolean => violation.phrase?.id === `shardkv/configurations/${id}`;
  if (!['too many', 'made by none'].some(isAbout)) return;
  const prints = changes.map(({ command }) => fingerprint(command));
  const position = prints.findLastIndex((print, i) => prints.indexOf(print) < i);
  const [first, again] = [changes[prints.indexOf(prints[position] ?? '')], changes[position]];
  if (first === undefined || again === undefined) return;
  const between = restoresOf(store, answer).find(
    ({ seen: { index } }) => first.index <= index && index < again.index,
  );
  const command = quoteBriefly(first.command);
  const copy = say('command', { command, notes: [say('same as', { index: first.index })] });
  const rows = [first, again].map((entry) =>
    noteAt(entry, say('change logged', { index: entry.index, command: entry === first ? command : copy })),
  );
  yield { evidence: [...rows, between && noteAt(between, describeRestore(store, between))] };
}

/** A configuration that looks miscalculated may have changed later, or its predecessor may be another server's. */
function explainSenders(store: ShardRun): Finding[] {
  const { phrase } = store.run.violation;
  if (phrase?.id !== 'shardkv/configurations/wrong') return [];
  const number = Number(phrase.values['number']);
  const sent = store.replies
    .filter(({ node }) => store.controllers.includes(node))
    .flatMap(({ node, value }) => configurationsIn(value).map((configuration) => ({ node, configuration })));
  const [first, ...later] = sent.filter(({ configuration }) => configuration.number === number);
  if (first === undefined) return [];
  const { node } = first;
  const print = ({ configuration: { shards, groups } }: typeof first): string =>
    fingerprint({ shards, groups });
  if (later.some((one) => one.node === node && print(one) !== print(first)))
    return [{ summary: say('configuration changed', { node, number }) }];
  const rival = later.find((one) => print(one) !== print(first));
  if (rival !== undefined) return [{ summary: say('servers differ', { node, other: rival.node, number }) }];
  const previous = number - 1;
  const senders = sent
    .filter(({ configuration }) => configuration.number === previous)
    .map((one) => one.node);
  const [other] = senders;
  if (other === undefined || previous === 0 || senders.includes(node)) return [];
  return [{ summary: say('two senders', { node, number, other, previous }) }];
}
