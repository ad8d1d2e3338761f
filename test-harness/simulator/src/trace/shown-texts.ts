import type { TraceEvent } from './event.ts';
import { readMessage } from './message-event.ts';
import type { StateChange } from './states.ts';

/** Returns the texts of the events, steps and states that a page displays. */
export function shownTexts(
  trace: readonly TraceEvent[],
  states: readonly StateChange[],
  why: readonly { readonly text: string }[],
): string[] {
  return [
    ...[...trace, ...why].map(({ text }) => text),
    ...trace.map((event) => readMessage(event)?.why ?? ''),
    ...trace.flatMap((event) => {
      const message = readMessage(event);
      return message?.reason === undefined ? [] : message.body;
    }),
    ...states.map(([, , , , value]) => value ?? ''),
  ];
}
