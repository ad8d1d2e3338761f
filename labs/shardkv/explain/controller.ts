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
import type { ShardRun } from './configurations.ts';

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
  for (const source of sources) yield explainAnswer(store, source);
  if (!['too many', 'made by none'].some((id) => violation.phrase?.id === `shardkv/configurations/${id}`))
    return;
  const isVerb = (text: unknown): boolean => typeof text === 'string' && /^(?:join|leave|move)$/i.test(text);
  const changes = store
    .logOf(answer.node)
    .filter(({ command }) => findPart(command, (part, name) => isVerb(part) || isVerb(name)));
  const prints = changes.map(({ command }) => fingerprint(command));
  const position = prints.findLastIndex((print, i) => prints.indexOf(print) < i);
  const [first, again] = [changes[prints.indexOf(prints[position] ?? '')], changes[position]];
  if (first === undefined || again === undefined) return;
  const between = restoresOf(store, answer).find(
    ({ seen: { index } }) => first.index <= index && index < again.index,
  );
  const command = quoteBriefly(first.command);
  const rows = [first, again].map((entry) =>
    noteAt(entry, say('change logged', { index: entry.index, command })),
  );
  yield { evidence: [...rows, between && noteAt(between, describeRestore(store, between))] };
}
