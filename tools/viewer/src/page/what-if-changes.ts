/* The changes that "what if" offers, and their wording. The simulator's `WhatIf` describes their names and values. */
import { readMessage, type TraceEvent } from '@lockstep/simulator/trace';
import type { RunView } from '../run-view.ts';
import type { Cursor } from './cursor.ts';
import { formatTime } from './drawing.ts';
import type { Run } from './run.ts';
import { pendingTimers, placeOfTimer, type Timer } from './timers.ts';
import { say } from './words.ts';

/** One change to the run. */
export interface Change {
  readonly text: string;
  readonly name: string;
  readonly value: number;
}

/** Lists the changes that a run was made with. A shrunk run also overrides other choices, which aren't listed. */
export function changesIn({ overrides = {}, trace }: Pick<RunView, 'overrides' | 'trace'>): Change[] {
  return Object.entries(overrides).flatMap(([name, value]) => {
    const text = describeChange(name, value, trace);
    return text === undefined ? [] : { text, name, value };
  });
}

function describeChange(name: string, value: number, trace: readonly TraceEvent[]): string | undefined {
  const [kind, subject = '', detail = ''] = name.split(':');
  if (kind === 'crash')
    return say('Crash {1} at {2}, for {3} ms', subject, formatTime(Number(detail), 10), value);
  if (kind === 'timer') return say("Fire {1}'s timer {2} at {3}", subject, detail, formatTime(value, 10));
  if (kind !== 'lose' && kind !== 'delay') return undefined;
  // A saved page may lack the message's events.
  const event = trace.find(({ message }) => message === subject);
  const what = (event && nameOfMessage(event)) ?? subject;
  return kind === 'lose' ? say('Lose {1}', what) : say('Delay {1} by {2} ms', what, value);
}

/** Lists the changes available at the cursor: lose or delay a message, crash the node, or fire a pending timer. */
export function changesAt(run: Run, cursor: Cursor, ms: number): Change[] {
  const step = run.steps[cursor.step];
  if (step === undefined) return [];
  const messages = step.events.flatMap((event) => messageChanges(event, ms));
  const at = Math.ceil(cursor.atUs);
  const crash =
    step.node === undefined
      ? []
      : [
          {
            text: say('Crash {1} here, for {2} ms', step.node, ms),
            name: `crash:${step.node}:${at}`,
            value: ms,
          },
        ];
  const timers = pendingTimers(run, step.events.at(-1)?.sequence ?? 0, cursor.atUs).map((timer) => ({
    text: describeFiring(run, timer),
    name: `timer:${timer.node}:${timer.number}`,
    value: at,
  }));
  return [...messages, ...crash, ...timers];
}

function describeFiring(run: Run, timer: Timer): string {
  const { node, number, setAtUs, dueUs } = timer;
  const [length, setAt] = [formatTime(dueUs - setAtUs, 10_000), formatTime(setAtUs, 1_000)];
  const place = placeOfTimer(run, timer);
  return place === undefined
    ? say("Fire {1}'s timer {2} now ({3}, set at {4})", node, number, length, setAt)
    : say("Fire {1}'s timer {2} now ({3}, set at {4} by {5})", node, number, length, setAt, place);
}

function messageChanges(event: TraceEvent, ms: number): Change[] {
  const what = nameOfMessage(event);
  if (what === undefined || event.kind === 'lost') return [];
  return [
    { text: say('Lose {1}', what), name: `lose:${event.message}`, value: 1 },
    { text: say('Delay {1} by {2} ms', what, ms), name: `delay:${event.message}`, value: ms },
  ];
}

function nameOfMessage(event: TraceEvent): string | undefined {
  const message = readMessage(event);
  if (message === undefined) return undefined;
  const name = message.isReply ? say('{1} reply{2}', message.method, '') : message.method;
  return say('{1} from {2} to {3}', name, message.from, message.to);
}
