/* Code doesn't name its timers, so the page tells them apart by where they came from. */
import { placeOfStack } from '@lockstep/simulator/trace';
import type { Run } from './run.ts';
import { codeOf } from './step-code.ts';

/** A timer that a node has set. */
export interface Timer {
  readonly node: string;
  /** Counts the timers of its node. */
  readonly number: string;
  readonly setAtUs: number;
  readonly dueUs: number;
  /** The step that set it, or -1. */
  readonly step: number;
}

const PREFIX = 'timers/';

const timersOfRuns = new WeakMap<Run, ReadonlyMap<string, Timer>>();

/** Returns a run's timers in the order in which they were set, by their node and their state's name. */
function timersOf(run: Run): ReadonlyMap<string, Timer> {
  return timersOfRuns.getOrInsertComputed(run, () => {
    const timers = new Map<string, Timer>();
    for (const [sequence, setAtUs, node, name, due] of run.view.states) {
      if (!name.startsWith(PREFIX) || due === null) continue;
      const number = name.slice(PREFIX.length);
      timers.set(`${node} ${name}`, {
        node,
        number,
        setAtUs,
        dueUs: Number(due),
        step: run.stepOf(sequence),
      });
    }
    return timers;
  });
}

/** Lists the timers that still wait after the event with this sequence number, at this time. */
export function pendingTimers(run: Run, sequence: number, atUs: number): Timer[] {
  return [...run.history.at(sequence, atUs)]
    .flatMap(([node, values]) =>
      [...values.keys()].flatMap((name) => timersOf(run).get(`${node} ${name}`) ?? []),
    )
    .filter(({ dueUs }) => dueUs > atUs);
}

/** Names the line that set a timer, and its caller, if the record leaves no doubt. */
export function placeOfTimer(run: Run, timer: Timer): string | undefined {
  const siblings = [...timersOf(run).values()].filter(({ step }) => step === timer.step);
  const actions = codeOf(run, timer.step).actions.filter(({ kind }) => kind === 'timer');
  // A step records a repeated action once, and none for a lower layer. Then its timers and actions don't pair up.
  const action = actions.length === siblings.length ? actions[siblings.indexOf(timer)] : undefined;
  return action && placeOfStack(run.lines, action.stack.slice(0, 2));
}
