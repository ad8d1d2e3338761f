import type { PlaygroundNotice } from '@lockstep/simulator/picture';
import { say } from '@lockstep/viewer/page/words';
import type { Move } from './guide.ts';
import type { PlaygroundRun } from './take.ts';

/** Describes a run in the reader's language, in the order of time. The player's moves have the tone `active`. */
export function linesOf({ moves, news, endMs }: PlaygroundRun): PlaygroundNotice[] {
  const made = moves.flatMap((move): PlaygroundNotice[] => {
    const text = describeMove(move);
    return text === undefined ? [] : [{ atMs: move.atMs, text, tone: 'active' }];
  });
  return [...made, ...news.map((one) => ({ ...one, text: say(one.text) }))]
    .filter(({ atMs }) => atMs <= endMs)
    .sort((a, b) => a.atMs - b.atMs);
}

/** Returns the time at which "Next event" stops. */
export function nextEventMs(lines: readonly PlaygroundNotice[], nowMs: number, endMs: number): number {
  return lines.find(({ atMs }) => atMs > nowMs)?.atMs ?? Math.min(nowMs + 100, endMs);
}

function describeMove({ call: [method, ...args], says }: Move): string | undefined {
  const nodes = args as string[];
  const { from = '', to = '' } = (args[0] ?? {}) as { from?: string; to?: string };
  switch (method) {
    case 'crash':
      return say('{1} crashes.', ...nodes);
    case 'restart':
      return say('{1} restarts.', ...nodes);
    case 'cutLink':
      return say('The link between {1} and {2} is cut.', ...nodes);
    case 'mendLink':
      return say('The link between {1} and {2} works again.', ...nodes);
    case 'drop':
      return say('A message from {1} to {2} is lost.', from, to);
    default:
      return says && say(says);
  }
}
