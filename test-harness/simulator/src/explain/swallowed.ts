import type { FailedRun, Finding } from '../suite/explainer.ts';
import type { Caught } from '../trace/record.ts';
import { LineIndex } from '../trace/source-lines.ts';
import { factsOf } from './facts.ts';
import { say } from './words.ts';

/**
 * Reports the first programming error that the code caught. Work that was cut short explains a stall, so the error then
 * opens the report. For any other failure it's only a fact.
 */
export function swallowedError(run: FailedRun<unknown>): Finding[] {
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
  const first = caught.find(
    (one) =>
      one.atMs <= endMs &&
      !reported.some((text) => text.includes(one.error)) &&
      // The code may throw such an error on purpose.
      !/\b(?:Type|Range|Reference)Error\(/.test(index.textOf(originOf(one))),
  );
  if (first === undefined) return [];
  const { node, error } = first;
  const place = say('place', { frame: index.nameOf(originOf(first)) });
  const sentence = say('caught', { node, error, place, catcher: index.nameOf(first.line) });
  // Correct code may catch the RangeError of `decode` to detect damaged data.
  const isCause = violation.kind === 'liveness' && !error.startsWith('RangeError');
  const id = isCause ? first.line : originOf(first);
  // The row is a finding of its own, so it stays if the error makes the work look unbegun.
  const row = { evidence: [{ at: first, sentence, line: { id, name: index.nameOf(id) } }] };
  const wrong = { title: 'swallowed exception', at: first };
  return isCause ? [{ summary: say('swallowed', { node, error, place }), wrong }, row] : [row];
}
