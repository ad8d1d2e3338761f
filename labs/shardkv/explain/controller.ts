import {
  describeRestore,
  explainAnswer,
  findPart,
  fingerprint,
  noteAt,
  observationsOf,
  quote,
  restartOf,
  restoresOf,
} from '@lockstep/test-harness/explain';
import type { FailedRun, Finding } from '@lockstep/test-harness/explain';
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
    const evidence = named.flatMap((one) => {
      const { output } = one.seen;
      const at = store.answerAt(one);
      if (at === undefined || typeof output === 'number') return [];
      const boot = restartOf(run, at.node, 0, at.atMs);
      const reply = { at, sentence: say('returned', { node: at.node, number: output.number }) };
      return [boot && noteAt(boot, say('restarted', { node: at.node })), reply];
    });
    return yield { evidence };
  }
  yield explainAnswer(store, answer);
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
  const between = restoresOf(store, answer).find(
    ({ seen: { index } }) => first.index <= index && index < again.index,
  );
  const command = quote(first.command, 90);
  const rows = [first, again].map((entry) =>
    noteAt(entry, say('change logged', { index: entry.index, command })),
  );
  yield { evidence: [...rows, between && noteAt(between, describeRestore(store, between))] };
}
