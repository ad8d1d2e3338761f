import type { FailedRun, Finding } from '../suite/explainer.ts';
import { groupBy } from '../trace/group-by.ts';
import type { Caught } from '../trace/record.ts';
import { LineIndex } from '../trace/source-lines.ts';
import { factsOf } from './facts.ts';
import { say } from './words.ts';

/** How many places with a caught error a report names. */
const MAX_PLACES = 2;

/**
 * Reports the programming errors that the code caught, once for each place. The record doesn't show whether the work
 * that an error cut short mattered, so none opens a report.
 */
export function swallowedErrors(run: FailedRun<unknown>): Finding[] {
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
  const places = groupBy(swallowed, (one) => String(originOf(one)));
  return places.slice(-MAX_PLACES).map(([at]): Finding => {
    const line = { id: originOf(at), name: index.nameOf(originOf(at)) };
    const place = line.id === at.line ? '' : say('place', { frame: line.name });
    const sentence = say('caught', { node: at.node, error: at.error, place, catcher: index.nameOf(at.line) });
    // Without a node, the row doesn't draw the timeline to this step.
    return { evidence: [{ at: { atMs: at.atMs }, sentence, line }] };
  });
}
