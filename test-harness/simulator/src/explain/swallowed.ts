/* Finds errors that the code hid from itself. A `catch` around an RPC also catches a `TypeError` on its reply. */
import type { Evidence, FailedRun, Finding } from '../suite/explainer.ts';
import { firstOfEach } from '../trace/groups.ts';
import type { CaughtErrorFact } from '../trace/record.ts';
import { LineIndex } from '../trace/source-lines.ts';
import { factsOf } from './facts.ts';
import { say } from './words.ts';

/** How many places with a caught error a report names. */
const MAX_PLACES = 2;

/** The file and the line of the first frame in a stack trace. */
const FIRST_FRAME = /([^\s():]{1,200}):(\d+)/;

/** Code that creates one of the language's errors, as in `throw new RangeError(…)`. */
const CREATES_ERROR = /\b(?:Type|Range|Reference)Error\(/;

/**
 * Reports the programming errors that the code caught, once for each place. The record doesn't show whether the work
 * that an error cut short mattered, so none opens a report.
 */
export function swallowedErrors(run: FailedRun<unknown>): Finding[] {
  const { violation, caught = [], endMs } = run;
  if (caught.length === 0) return [];
  const index = new LineIndex(run.lines);
  // An error that was thrown again has a report of its own.
  const reported = factsOf(run, 'threw').map(({ error }) => String(error));
  if (violation.kind === 'crash') reported.push(String(violation.message));

  const swallowed = caught.filter((exception) => {
    if (exception.atMs > endMs) return false;
    if (reported.some((text) => text.includes(String(exception.error)))) return false;
    const isOnPurpose = CREATES_ERROR.test(index.textOf(throwingLine(exception, index)));
    return !isOnPurpose;
  });
  const firsts = firstOfEach(swallowed, (exception) => throwingLine(exception, index));
  return firsts.slice(-MAX_PLACES).map((first) => ({ evidence: [describeCaught(first, index)] }));
}

/** Returns the student's line that threw an error. If the stack has none, the line that caught it stands in. */
function throwingLine({ stack, line }: CaughtErrorFact, index: LineIndex): number {
  const [, file, lineNumber] = FIRST_FRAME.exec(stack()) ?? [];
  return file === undefined ? line : index.idOf({ file, line: Number(lineNumber) });
}

function describeCaught(exception: CaughtErrorFact, index: LineIndex): Evidence {
  const { node, atMs, error, reason, line: catchingLine } = exception;
  const id = throwingLine(exception, index);
  const line = { id, name: index.nameOf(id) };
  const place = id === catchingLine ? '' : say('place', { frame: line.name });
  const values = { node, error, place, catcher: index.nameOf(catchingLine) };
  const sentence = reason ? say('caught/explained', { ...values, reason }) : say('caught', values);
  // Without a node, the row doesn't draw the timeline to this step.
  return { at: { atMs }, sentence, line };
}
