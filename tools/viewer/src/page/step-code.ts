import type { Action, SourcePlace, StepLines } from '@lockstep/simulator/trace';
import type { Run } from './run.ts';

/** An editor next to an embedded page. */
export interface Editor {
  /** Called at first and whenever another step is selected, with the step's main line and all lines that ran. */
  readonly onSelect?: (place: SourcePlace | undefined, ran: readonly SourcePlace[]) => void;
  /** Called when the user clicks a place such as `raft.ts:212`. */
  readonly onOpen?: (place: SourcePlace) => void;
}

/** The code behind a step of the page. */
export interface StepCode extends StepLines {
  /** The line to show first. */
  readonly main: number | undefined;
  /** Maps each line that called a device to the method's name. */
  readonly devices?: ReadonlyMap<number | undefined, string>;
}

/** Returns what the student's code did in a step. The lists are empty if none of it ran. */
export function codeOf({ steps, lines, view }: Run, step: number): StepCode {
  const events = steps[step]?.events.filter((event) => lines.stepOf(event.sequence) !== undefined) ?? [];
  const { sequence = 0 } =
    events.find((event) => event.sequence === view.failure?.event) ??
    events.findLast((event) => view.why.some((one) => one.sequence === event.sequence)) ??
    events[0] ??
    steps[step]?.opener ??
    {};
  const hasFailed = steps[step]?.events.some(({ kind }) => kind === 'violation') === true;
  const thrownAt = hasFailed ? topFrame(lines, view.failure?.reported.verdict.stack) : undefined;
  const code = lines.stepOf(sequence) ?? { ran: [], partly: [], actions: [] };
  const waitedAt = [...code.actions.flatMap(({ stack }) => stack), ...code.ran].find(
    (id) => id === view.failure?.waitLine,
  );
  const calls = events.filter(({ kind }) => kind === 'device');
  const devices = new Map(
    calls.map((call) => [lines.actionOf(call.sequence)?.stack[0], deviceMethod(call.text)]),
  );
  // A boot begins with the imports, so where it got to says more.
  const bootedTo = steps[step]?.opener.kind === 'boot' ? code.ran.at(-1) : undefined;
  return { ...code, devices, main: thrownAt ?? waitedAt ?? bootedTo ?? lines.lineOf(sequence) };
}

/** Returns the method with which the text of a device's event starts, such as `network.send`, or else nothing. */
export function deviceMethod(text: string): string {
  return /^\w+\.\w+/.exec(text)?.[0] ?? '';
}

/** Returns the first of the student's lines in a stack trace. */
function topFrame(lines: Run['lines'], stack = ''): number | undefined {
  return [...stack.matchAll(/([^\s():]{1,200}):(\d+)/g)]
    .map(([, file = '', line]) => lines.idOf({ file, line: Number(line) }))
    .find((id) => lines.textOf(id) !== '');
}

/** Returns the steps that ran a line, in order. */
export function stepsOfLine(run: Run, id: number): number[] {
  const isHere = ({ kind, stack }: Action): boolean => kind !== 'fired' && stack.includes(id);
  return [...run.steps.keys()].filter((step) => {
    const { ran, actions } = codeOf(run, step);
    return ran.includes(id) || actions.some(isHere);
  });
}
