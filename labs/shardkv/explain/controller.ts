import {
  describeAnswer,
  describeRestore,
  findPart,
  fingerprint,
  observationsOf,
  paragraph,
  quote,
  restoresOf,
} from '@lockstep/test-harness/explain';
import type { FailedRun, Finding } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { ShardSeen } from '../src/seen.ts';
import { say } from './words.ts';
import type { ShardRun } from './configurations.ts';

/** Says where a wrong answer of the controller came from. */
export function* explainController(store: ShardRun, run: FailedRun<ShardSeen>): Iterable<Finding> {
  const told = observationsOf(run, 'told');
  const { violation } = run;
  const answer = store.answerAt(told.at(-1));
  if (answer === undefined) return;
  const isWrong = (...ids: string[]): boolean =>
    ids.some((id) => violation.phrase?.id === `shardkv/configurations/${id}`);
  if (isWrong('two contents', 'wrong')) {
    const named = told.filter(({ node, atMs }) =>
      violation.events?.some((one) => one.node === node && one.atMs === atMs),
    );
    const sources = named.flatMap((one) => {
      const [source, { output }] = [store.answerAt(one), one.seen];
      return source === undefined || typeof output === 'number'
        ? []
        : [{ source, number: output.number, bootMs: store.sinceBoot(source)[0]?.atMs ?? 0 }];
    });
    const parts = sources.map(({ source: { node, atMs }, number, bootMs }) =>
      say('source', { node, number, at: formatMs(atMs), boot: formatMs(bootMs) }),
    );
    const areSeveral = new Set(sources.map(({ source, bootMs }) => `${source.node} ${bootMs}`)).size > 1;
    if (areSeveral || (parts.length > 0 && isWrong('two contents')))
      yield* paragraph([say('sources', { parts })]);
    return;
  }
  yield* paragraph(describeAnswer(store, answer), [answer]);
  if (!isWrong('too many', 'made by none')) return;
  const changes = store
    .logOf(answer.node)
    .filter(({ command }) =>
      findPart(command, (part, name) =>
        [part, name].some((text) => typeof text === 'string' && /^(?:join|leave|move)$/i.test(text)),
      ),
    );
  const prints = changes.map(({ command }) => fingerprint(command));
  const position = prints.findLastIndex((print, i) => prints.indexOf(print) < i);
  const [first, again] = [changes[prints.indexOf(prints[position] ?? '')], changes[position]];
  if (first === undefined || again === undefined) return;
  const between = restoresOf(store, answer).filter(
    ({ seen: { index } }) => first.index <= index && index < again.index,
  );
  const twice = say('change twice', {
    first: first.index,
    again: again.index,
    command: quote(first.command),
  });
  yield* paragraph(
    [twice, ...between.slice(0, 1).map((snapshot) => describeRestore(store, snapshot))],
    [first, again],
  );
}
