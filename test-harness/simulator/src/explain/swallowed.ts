import type { FailedRun, Finding } from '../suite/explainer.ts';
import { groupBy } from '../trace/group-by.ts';
import type { Caught } from '../trace/record.ts';
import { LineIndex } from '../trace/source-lines.ts';
import { factsOf } from './facts.ts';
import { aside } from './mistakes.ts';
import { say } from './words.ts';

/** How many places with a caught error a report names. */
const MAX_PLACES = 2;

/**
 * Reports the programming errors that the code caught, once for each place. Work that was cut short can explain a
 * stall, so the latest error opens that report, unless another finding has a mistake in another step.
 */
export function swallowedError(run: FailedRun<unknown>, others: readonly Finding[]): Finding[] {
  const { violation, caught = [], endMs } = run;
  if (caught.length === 0) return [];
  const index = new LineIndex(run.lines);
  const originOf = ({ stack, line }: Caught): number => {
    const [, file, number] = /([^\s():]{1,200}):(\d+)/.exec(stack()) ?? [];
    return file === undefined ? line : index.idOf({ file, line: Number(number) });
  };
  // An error that was thrown again has a report of its own.
  const reported = factsOf(run, 'threw').map(({ error }) => error);
  if (violation.kind === 'crash') reported.push(String(violation.message));
  const swallowed = caught.filter(
    (one) =>
      one.atMs <= endMs &&
      !reported.some((text) => text.includes(one.error)) &&
      // The code may throw such an error on purpose.
      !/\b(?:Type|Range|Reference)Error\(/.test(index.textOf(originOf(one))),
  );
  const errors = groupBy(swallowed, (one) => String(originOf(one))).map(([first]) => first);
  // A finding without a node, or at the timeout itself, only restates the stall.
  const mistakes = others.flatMap(({ wrong }) => (wrong?.at.node && wrong.at.atMs < endMs ? wrong.at : []));
  const cause = errors.findLast(
    ({ node, atMs, error }) =>
      violation.kind === 'liveness' &&
      // Correct code may catch the RangeError of `decode` to detect damaged data.
      !error.startsWith('RangeError') &&
      (mistakes.length === 0 || mistakes.some((at) => at.node === node && at.atMs === atMs)),
  );
  const shown = [...new Set([cause ?? [], errors.toReversed()].flat())].slice(0, MAX_PLACES);
  return shown.flatMap((at): Finding[] => {
    const { node, error } = at;
    const place = say('place', { frame: index.nameOf(originOf(at)) });
    const isHere = originOf(at) === at.line;
    const sentence = say('caught', {
      node,
      error,
      place: isHere ? '' : place,
      catcher: index.nameOf(at.line),
    });
    const id = at === cause ? at.line : originOf(at);
    const line = isHere ? undefined : { id, name: index.nameOf(id) };
    if (at !== cause) return [{ evidence: [{ ...aside(sentence, at), line }] }];
    return [
      { summary: say('swallowed', { node, error, place }), wrong: { title: 'swallowed exception', at } },
      // The row is a finding of its own, so it stays if the error makes the work look unbegun.
      { evidence: [{ at, sentence, line }] },
    ];
  });
}
